import { isRoot } from "../initial-states.ts"
import { KernelLoops } from "./kernel/kernel-loops.ts"
import type { SharedKernel } from "./kernel/shared-kernel.ts"
import { MailboxLoops } from "./mailbox-loops.ts"
import type { SearchLoops, ThreadParts } from "./parts/loops.ts"
import { unpack } from "./parts/row-layout.ts"
import { minReported } from "./parts/shared-board.ts"
import type { SentState } from "./parts/state-transfer.ts"

/**
 * One thread of a search, on which the commands of commands.ts act. It uses the kernel as long as there is one, and the
 * TypeScript loops otherwise.
 *
 * Invariants:
 * - Once the threads have joined, all run the same commands in the same order, so they reach each barrier together.
 * - All threads leave the kernel by one command, and never return to it.
 * - Before a thread reads a row that another has written, `catchUp` has given it the values behind those numbers.
 */
export class SearchThread<S extends object> {
  kernel: KernelLoops<S> | undefined
  readonly mailboxes: MailboxLoops<S>
  readonly #parts: ThreadParts<S>
  /** All threads have expanded their states before this number. */
  #expanded = 0

  constructor(parts: ThreadParts<S>, shared: SharedKernel | undefined) {
    this.#parts = parts
    this.mailboxes = new MailboxLoops(parts)
    this.kernel = shared && new KernelLoops(parts, shared)
  }

  get loops(): SearchLoops {
    return this.kernel ?? this.mailboxes
  }

  get store(): SearchLoops["store"] {
    return this.loops.store
  }

  /** Adds the initial state, and checks it. */
  begin(): void {
    const { rowModel, canon, report } = this.#parts
    canon?.order()
    const row = new Int32Array(rowModel.catalogue.slots.length)
    const orbit = canon?.canonise(row) ?? 1
    if (!this.loops.begin(row)) return
    if (!isRoot(rowModel.model.initial)) report.addToSum("represented", orbit)
    report.set("states", 1)
    // A finding in the initial state has the parent -1.
    report.checkState(rowModel, row, -1, 0)
  }

  /** A thread that works alone need not publish its answers. It calls this before it works with others. */
  shareAnswers(): void {
    this.#parts.sharedFacts?.open()
  }

  /** Reads what other threads have numbered and memoized, and stops checking goals that an expanded state has reached. */
  catchUp(): void {
    const { sharedFacts, rowModel, report } = this.#parts
    sharedFacts?.catchUp()
    for (const [index, { kind }] of rowModel.stepProperties.entries())
      if (kind === "sometimes" && report.isFoundBefore(rowModel.invariants.length + index, this.#expanded))
        rowModel.stepChecker.retire(index)
  }

  round(end: number, known: number): void {
    this.loops.round(end, known)
    this.#expanded = minReported(this.#parts.board, "expandedTo")
  }

  collectGarbage(): void {
    this.#parts.report.set("isHeapFull", this.#parts.heap?.collectGarbage() ? 1 : 0)
  }

  /** Reports whether any state that is not expanded has a transition. */
  probe(): void {
    this.#parts.report.set("canGoOn", this.loops.canGoOn() ? 1 : 0)
  }

  relayout(): void {
    this.loops.relayout()
    this.#parts.report.set("needsBits", 0)
  }

  /**
   * Unpacks into a new row, or into one that it has returned since the layout last changed. `words` has the packed row
   * at the index `at`.
   */
  rowOf({ words, at }: SentState, reused?: Int32Array): Int32Array {
    const row = reused ?? new Int32Array(this.#parts.rowModel.catalogue.slots.length)
    unpack(this.store.layout, words, at, row)
    return row
  }
}
