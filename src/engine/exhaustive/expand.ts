// The first half of a round in the TypeScript loops: computes the successors of stored states, and writes them to the
// mailboxes. receive.ts is the second half, and kernel/assembly/expand.ts does the same job in WebAssembly.
//
// This is a hot loop, so it reuses its rows and reads the memo's flat lists directly. Transition `t` writes the pairs
// of slot and value number in `written`, from index `from[t]` up to `from[t + 1]`.

import { afterAt, beforeAt, stepAt } from "../memo/checkers.ts"
import { hasCapacity, withCapacity } from "../memo/row-capacity.ts"
import type { RowModel } from "../memo/row-model.ts"
import { transitionsMax } from "./kernel/sizes.ts"
import type { Outbox } from "./outbox.ts"
import type { Canonicaliser } from "./parts/canon.ts"
import { checkDeadlock, type TransitionVerifier, tooManyTransitions } from "./parts/loops.ts"
import { applyTransition } from "./parts/path.ts"
import { pack } from "./parts/row-layout.ts"
import { ordinalBits } from "./parts/shared-board.ts"
import type { StateStore } from "./parts/store.ts"
import type { ThreadReport } from "./parts/thread-report.ts"

export interface ExpanderParts<S extends object> {
  readonly rowModel: RowModel<S>
  readonly store: StateStore
  readonly outbox: Outbox
  readonly report: ThreadReport
  readonly canon: Canonicaliser | undefined
  readonly verifier: TransitionVerifier | undefined
}

/** Finds the transitions of a state, checks each step, and sends each new state to the thread that owns it. */
export class Expander<S extends object> {
  readonly #parts: ExpanderParts<S>
  #row: Int32Array = new Int32Array(0)
  #after: Int32Array = new Int32Array(0)
  /** The row that step properties read: the number of the step, and each component before and after it. */
  #both: Int32Array = new Int32Array(0)
  /** The ends that `cutAfter` may still have to remove from the count. */
  #endsOfRound: number[] = []

  constructor(parts: ExpanderParts<S>) {
    this.#parts = parts
    this.#widen()
  }

  /** Begins a round. All states before the number `expanded` were expanded in earlier ones, and cannot be cut off any more. */
  begin(expanded: number): void {
    this.#widen()
    this.#endsOfRound = this.#endsOfRound.filter((global) => global >= expanded)
  }

  /** Removes the states after this one from the count of ends in this round. */
  cutAfter(parent: number): void {
    for (const global of this.#endsOfRound) if (global > parent) this.#parts.report.addToSum("ends", -1)
  }

  /** Whether a state has a transition. */
  canMove(index: number): boolean {
    const { store, rowModel } = this.#parts
    this.#widen()
    store.unpack(index, this.#row)
    return rowModel.transitions.find(this.#row) > 0
  }

  /**
   * Expands a state. Returns false, and sends nothing, where a mailbox has no room or a number does not fit into its
   * bits.
   */
  expand(index: number, global: number): boolean {
    const { rowModel, store, outbox, report, canon, verifier } = this.#parts
    const row = this.#row
    store.unpack(index, row)
    verifier?.verify(row)
    const count = rowModel.transitions.findOnce(row)
    // This adds the images of new components.
    canon?.order()
    this.#widen()
    if (count > transitionsMax) throw tooManyTransitions(count)
    if (!outbox.hasRoomFor(count, store.layout)) return false
    if (canon === undefined) rowModel.hash(row)
    const { low, high } = rowModel.hashes
    if (count === 0 || this.#changesNothing(row, count)) this.#end(row, global)
    const isJudged = rowModel.stepProperties.length > 0
    if (isJudged) this.#showBefore(row)
    for (let ordinal = 0; ordinal < count; ordinal += 1) {
      const transition = rowModel.transitions.found.all[ordinal] as number
      if (isJudged) this.#judge(transition, row, global, ordinal)
      const isSent =
        canon === undefined
          ? this.#send(transition, row, index, global, ordinal, low, high)
          : this.#sendCanonical(canon, transition, row, global, ordinal)
      if (isSent) continue
      outbox.takeBack()
      report.set("needsBits", 1)
      return false
    }
    return true
  }

  /** Makes the rows longer when there are new components. */
  #widen(): void {
    const slots = this.#parts.rowModel.catalogue.slots.length
    if (hasCapacity(this.#row, slots)) return
    this.#row = withCapacity(this.#row, slots)
    this.#after = withCapacity(this.#after, slots)
    this.#both = withCapacity(this.#both, this.#row.length * beforeAt.times + 1)
  }

  /**
   * Sends the state after a transition. Only what the transition writes differs from the parent, so the packed row and
   * the hashes of the parent are copied and adjusted. Returns false if a new number does not fit into its bits.
   */
  #send(
    transition: number,
    row: Int32Array,
    index: number,
    global: number,
    ordinal: number,
    rowLow: number,
    rowHigh: number,
  ): boolean {
    const { rowModel, store, outbox } = this.#parts
    const { slots } = rowModel.catalogue
    const { from, written, actionNumbers } = rowModel.transitions
    const { words, word, shift, most } = store.layout
    const begin = from.all[transition] as number
    const end = from.all[transition + 1] as number
    const writes = written.all
    let low = rowLow
    let high = rowHigh
    for (let at = begin; at < end; at += 2) {
      const slot = writes[at] as number
      const number = writes[at + 1] as number
      const old = row[slot] as number
      if (number === old) continue
      // A new component is not in the layout yet, and `most[slot]` is undefined for it. The negated test catches that too.
      if (!(number <= (most[slot] as number))) return false
      const values = slots[slot] as (typeof slots)[number]
      low ^= (values.low[old] as number) ^ (values.low[number] as number)
      high ^= (values.high[old] as number) ^ (values.high[number] as number)
    }
    const action = actionNumbers.all[transition] as number
    // The bits above the ordinal hold the orbit, which is 1 without symmetry.
    outbox.begin(global, ordinal | (1 << ordinalBits), action, low, high, words)
    const { mailbox, at: packed } = outbox
    store.copyRow(index, mailbox, packed)
    for (let at = begin; at < end; at += 2) {
      const slot = writes[at] as number
      const where = packed + (word[slot] as number)
      const by = shift[slot] as number
      mailbox[where] =
        ((mailbox[where] as number) & ~((most[slot] as number) << by)) | ((writes[at + 1] as number) << by)
    }
    return true
  }

  /** With symmetry: sends the row that represents the state after a transition. */
  #sendCanonical(canon: Canonicaliser, transition: number, row: Int32Array, global: number, ordinal: number): boolean {
    const { rowModel, store, outbox } = this.#parts
    const { actionNumbers } = rowModel.transitions
    const { layout } = store
    const after = this.#after
    const known = rowModel.catalogue.slots.length
    for (let slot = 0; slot < known; slot += 1) after[slot] = row[slot] as number
    applyTransition(rowModel.transitions, transition, after)
    const orbit = canon.canonise(after)
    const slots = rowModel.catalogue.slots.length
    for (let slot = 0; slot < slots; slot += 1) if (!((after[slot] as number) <= (layout.most[slot] ?? 0))) return false
    rowModel.hash(after)
    const { low, high } = rowModel.hashes
    const action = actionNumbers.all[transition] as number
    outbox.begin(global, ordinal | (orbit << ordinalBits), action, low, high, layout.words)
    pack(layout, after, outbox.mailbox, outbox.at)
    return true
  }

  /** Whether no transition changes the state. */
  #changesNothing(row: Int32Array, count: number): boolean {
    const { found, from, written } = this.#parts.rowModel.transitions
    for (let i = 0; i < count; i += 1) {
      const transition = found.all[i] as number
      for (let at = from.all[transition] as number; at < (from.all[transition + 1] as number); at += 2)
        if (row[written.all[at] as number] !== written.all[at + 1]) return false
    }
    return true
  }

  /** Counts a state in which no step changes anything, and checks it where deadlocks are checked. */
  #end(row: Int32Array, global: number): void {
    const { rowModel, report } = this.#parts
    report.addToSum("ends", 1)
    this.#endsOfRound.push(global)
    checkDeadlock(rowModel, report, row, global)
  }

  /** Prepares `#both` for the steps from a state, by copying the state to both its "before" and its "after" slots. */
  #showBefore(row: Int32Array): void {
    const both = this.#both
    const slots = this.#parts.rowModel.catalogue.slots.length
    for (let slot = 0; slot < slots; slot += 1) {
      const at = slot * beforeAt.times
      both[at + beforeAt.plus] = row[slot] as number
      both[at + afterAt.plus] = row[slot] as number
    }
  }

  /** Checks the step properties on one transition, and then restores `#both` for the next. */
  #judge(transition: number, row: Int32Array, global: number, ordinal: number): void {
    const { rowModel, report } = this.#parts
    const { from, written, stepNumbers } = rowModel.transitions
    const { memo } = rowModel.stepChecker
    const both = this.#both
    const begin = from.all[transition] as number
    const end = from.all[transition + 1] as number
    both[stepAt] = stepNumbers.all[transition] as number
    for (let at = begin; at < end; at += 2)
      both[(written.all[at] as number) * afterAt.times + afterAt.plus] = written.all[at + 1] as number
    const count = (memo.bypass ?? memo).lookUp(both)
    for (let i = 0; i < count; i += 1)
      report.reportFinding(rowModel.invariants.length + (memo.answers[i] as number) - 1, global, ordinal)
    for (let at = begin; at < end; at += 2) {
      const slot = written.all[at] as number
      both[slot * afterAt.times + afterAt.plus] = row[slot] as number
    }
  }
}
