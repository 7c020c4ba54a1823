// The second half of a round in the TypeScript loops, after expand.ts. Each sender has filled its mailbox in the order
// of parent and ordinal, so merging the mailboxes gives the order in which a single thread would find the successors.

import { hasCapacity, withCapacity } from "../memo/row-capacity.ts"
import type { RowModel } from "../memo/row-model.ts"
import type { Canonicaliser } from "./parts/canon.ts"
import {
  enlarge,
  head,
  minReported,
  noState,
  ordinalBits,
  ordinalMask,
  type SharedBoard,
  updateMailboxes,
} from "./parts/shared-board.ts"
import type { StateNumbers } from "./parts/state-numbers.ts"
import type { StateStore } from "./parts/store.ts"
import { isBefore, type ThreadReport } from "./parts/thread-report.ts"

/** Reads the states that were sent to this thread, stores those that are new, and checks them. */
export class StateReceiver<S extends object> {
  readonly #rowModel: RowModel<S>
  readonly #board: SharedBoard
  readonly #me: number
  readonly #store: StateStore
  readonly #report: ThreadReport
  #row: Int32Array = new Int32Array(0)
  /** The value of `maxOutDegree` before the last round. */
  #maxOutDegreeBefore = 0

  constructor(rowModel: RowModel<S>, board: SharedBoard, me: number, store: StateStore, report: ThreadReport) {
    this.#rowModel = rowModel
    this.#board = board
    this.#me = me
    this.#store = store
    this.#report = report
  }

  /**
   * Reads states by their parent's number and the ordinal, up to the first parent that some thread has not expanded
   * yet. So of two equal states, the one is kept that a single thread would have found first.
   */
  receive(): void {
    const { mailboxes, threads, fresh } = this.#board
    const taken = this.#board.taken[this.#me] as Int32Array
    const size = head.words + this.#store.layout.words
    const limit = minReported(this.#board, "expandedTo")
    updateMailboxes(this.#board, this.#me)
    // The parent and ordinal of each new state, from which the threads then compute its number in the whole search.
    const keys = threads === 1 ? undefined : enlarge(fresh, this.#me, (this.#unreadWords() / size) * 2)
    let freshCount = 0
    let maxOutDegree = this.#report.get("maxOutDegree")
    this.#maxOutDegreeBefore = maxOutDegree
    for (let sender = this.#nextSender(limit); sender >= 0; sender = this.#nextSender(limit)) {
      const mailbox = mailboxes[sender * threads + this.#me] as Int32Array
      const at = taken[sender] as number
      taken[sender] = at + size
      const parent = mailbox[at] as number
      const ordinal = (mailbox[at + 1] as number) & ordinalMask
      this.#report.countAction(mailbox[at + head.action] as number, 1)
      if (ordinal >= maxOutDegree) maxOutDegree = ordinal + 1
      const low = mailbox[at + head.low] as number
      const high = mailbox[at + head.high] as number
      if (!this.#store.add(mailbox, at + head.words, low, high, parent, ordinal)) continue
      this.#report.addToSum("represented", (mailbox[at + 1] as number) >>> ordinalBits)
      if (keys !== undefined) {
        keys[freshCount * 2] = parent
        keys[freshCount * 2 + 1] = ordinal
      }
      freshCount += 1
      if (this.#rowModel.invariants.length === 0) continue
      this.#unpack(this.#store.count - 1)
      this.#report.checkState(this.#rowModel, this.#row, parent, ordinal)
    }
    this.#report.set("newStates", freshCount)
    this.#report.set("maxOutDegree", maxOutDegree)
    this.#reportTotals()
  }

  #unreadWords(): number {
    const taken = this.#board.taken[this.#me] as Int32Array
    return this.#board.filled.reduce((sum, to, sender) => sum + (to[this.#me] as number) - (taken[sender] as number), 0)
  }

  /** The sender whose next state comes first, or -1 where none is left before the limit. */
  #nextSender(limit: number): number {
    const { threads, mailboxes, filled } = this.#board
    const taken = this.#board.taken[this.#me] as Int32Array
    let best = -1
    // A state wins if it does not come after the best one so far. No ordinal is -1, so at first only parents below the limit win.
    let parent = limit
    let ordinal = -1
    for (let sender = 0; sender < threads; sender += 1) {
      const at = taken[sender] as number
      if (at >= ((filled[sender] as Int32Array)[this.#me] as number)) continue
      const mailbox = mailboxes[sender * threads + this.#me] as Int32Array
      const otherParent = mailbox[at] as number
      const otherOrdinal = (mailbox[at + 1] as number) & ordinalMask
      if (isBefore(parent, ordinal, otherParent, otherOrdinal)) continue
      best = sender
      parent = otherParent
      ordinal = otherOrdinal
    }
    return best
  }

  /** Adds states of a saved search. They are all different, and were checked when they were found. */
  load(stateNumbers: StateNumbers): void {
    updateMailboxes(this.#board, this.#me)
    const { mailboxes, filled, taken } = this.#board
    // Only the first thread sends saved states, so this reads the mailbox from sender 0.
    const mailbox = mailboxes[this.#me] as Int32Array
    const end = (filled[0] as Int32Array)[this.#me] as number
    const size = head.words + this.#store.layout.words
    for (let at = 0; at < end; at += size) {
      const low = mailbox[at + head.low] as number
      const high = mailbox[at + head.high] as number
      const parent = mailbox[at] as number
      const ordinal = mailbox[at + 1] as number
      // For a saved state, the word of the action holds the state's number.
      if (this.#store.add(mailbox, at + head.words, low, high, parent, ordinal))
        stateNumbers.add(mailbox[at + head.action] as number)
    }
    ;(taken[this.#me] as Int32Array)[0] = end
    this.#reportTotals()
  }

  #reportTotals(): void {
    this.#report.setTotals(this.#rowModel, this.#store.count, this.#store.bytes())
  }

  #unpack(index: number): void {
    const slots = this.#rowModel.catalogue.slots.length
    if (!hasCapacity(this.#row, slots)) this.#row = withCapacity(this.#row, slots)
    this.#store.unpack(index, this.#row)
  }

  /** Removes from the counts what came after a transition in the last round, as if the search had ended there. */
  cutAfter(parent: number, ordinal: number, canon: Canonicaliser | undefined): void {
    const { threads, mailboxes } = this.#board
    const taken = this.#board.taken[this.#me] as Int32Array
    const size = head.words + this.#store.layout.words
    let maxOutDegree = this.#maxOutDegreeBefore
    let isCut = false
    for (let sender = 0; sender < threads; sender += 1) {
      const mailbox = mailboxes[sender * threads + this.#me] as Int32Array
      for (let at = 0; at < (taken[sender] as number); at += size) {
        const its = (mailbox[at + 1] as number) & ordinalMask
        if (isBefore(parent, ordinal, mailbox[at] as number, its)) {
          this.#report.countAction(mailbox[at + head.action] as number, -1)
          isCut = true
        } else maxOutDegree = Math.max(maxOutDegree, its + 1)
      }
    }
    let { count } = this.#store
    for (; count > 0; count -= 1) {
      const from = this.#store.parentOf(count - 1)
      if (from === noState || !isBefore(parent, ordinal, from, this.#store.ordinalOf(count - 1))) break
      this.#report.addToSum("represented", -this.#orbitOf(count - 1, canon))
    }
    this.#report.set("states", count)
    if (isCut) this.#report.set("maxOutDegree", maxOutDegree)
  }

  /** How many states a row represents. */
  #orbitOf(index: number, canon: Canonicaliser | undefined): number {
    if (canon === undefined) return 1
    this.#unpack(index)
    return canon.canonise(this.#row)
  }
}
