// The inner loops of the search in TypeScript. Each state belongs to one thread, which is chosen by its hash.
//
// A round has three phases, with a barrier between them:
// 1. Each thread expands its own states, and writes every successor to a mailbox for the owner (expand.ts).
// 2. Each thread reads its mailboxes, and stores and checks the new states (receive.ts).
// 3. Each thread gives its new states their numbers in the whole search (parts/state-numbers.ts).
//
// Within a phase, every place on the board has only one writer, so the board needs no lock.

import { Expander } from "./expand.ts"
import { Outbox, ownerOf } from "./outbox.ts"
import { type SearchLoops, stopCheckInterval, type ThreadParts } from "./parts/loops.ts"
import { growLayout, newLayout, pack } from "./parts/row-layout.ts"
import { minReported, noState } from "./parts/shared-board.ts"
import { StateNumbers } from "./parts/state-numbers.ts"
import { sendStates } from "./parts/state-transfer.ts"
import { StateStore } from "./parts/store.ts"
import { StateReceiver } from "./receive.ts"

/**
 * The loops of a search in TypeScript. Each thread stores the states that it owns, and sends the others to their owners. Tests
 * compare the kernel with these loops, and they take over where it cannot run or its memory is full.
 */
export class MailboxLoops<S extends object> implements SearchLoops {
  readonly store: StateStore
  readonly stateNumbers: StateNumbers
  readonly #parts: ThreadParts<S>
  readonly #outbox: Outbox
  readonly #expander: Expander<S>
  readonly #receiver: StateReceiver<S>
  /** The index of the first state that is not expanded. */
  #next = 0
  /** All threads have expanded their states before this number. */
  #expanded = 0

  constructor(parts: ThreadParts<S>) {
    const { rowModel, board, me, report, canon, verifier } = parts
    this.#parts = parts
    this.store = new StateStore(newLayout(new Int32Array(rowModel.catalogue.slots.length)))
    this.stateNumbers = new StateNumbers(board, me, this.store)
    this.#outbox = new Outbox(board, me)
    const { store } = this
    this.#expander = new Expander({ rowModel, store, outbox: this.#outbox, report, canon, verifier })
    this.#receiver = new StateReceiver(rowModel, board, me, store, report)
  }

  begin(row: Int32Array): boolean {
    const { rowModel, board, me } = this.#parts
    rowModel.hash(row)
    const { low, high } = rowModel.hashes
    this.relayout()
    if (ownerOf(high, board.threads) !== me) return false
    const words = new Int32Array(Math.max(1, this.store.layout.words))
    pack(this.store.layout, row, words, 0)
    // The initial state has no parent, for which `noState` stands.
    this.store.add(words, 0, low, high, noState, 0)
    this.stateNumbers.add(0)
    return true
  }

  round(end: number, known: number): void {
    this.#expand(end)
    this.#parts.board.waitForAll()
    this.#receive()
    this.#parts.board.waitForAll()
    this.stateNumbers.numberFresh(known)
  }

  /** Expands the states before the number `end`, as far as the mailboxes have room, unless the search should stop. */
  #expand(end: number): void {
    this.#outbox.compact()
    this.#expander.begin(this.#expanded)
    const { isStopping } = this.#parts.board
    let done = end
    for (; this.#next < this.store.count; this.#next += 1) {
      const global = this.stateNumbers.globalOf(this.#next)
      if (global >= end) break
      // Only the last state of each interval asks whether the search should stop.
      const goesOn = this.#next % stopCheckInterval < stopCheckInterval - 1 || !isStopping()
      if (goesOn && this.#expander.expand(this.#next, global)) continue
      done = global
      break
    }
    this.#parts.report.set("expandedTo", done)
    if (this.store.identity === "fingerprints") this.store.dropRows(this.#next)
  }

  /** Reads the states that were sent to this thread. */
  #receive(): void {
    this.#parts.sharedFacts?.catchUp()
    this.#receiver.receive()
    this.#expanded = minReported(this.#parts.board, "expandedTo")
    this.#parts.report.set("isHeapFull", this.#parts.heap?.isNearlyFull() ? 1 : 0)
  }

  bytesToGrow(statesPerThread: number): number {
    return this.#parts.board.threads * this.store.bytesToGrow(statesPerThread)
  }

  cutAfter(parent: number, ordinal: number): void {
    this.#expander.cutAfter(parent)
    this.#receiver.cutAfter(parent, ordinal, this.#parts.canon)
  }

  canGoOn(): boolean {
    for (let index = this.#next; index < this.store.count; index += 1) if (this.#expander.canMove(index)) return true
    return false
  }

  relayout(): void {
    const { slots } = this.#parts.rowModel.catalogue
    const old = this.store.layout
    const layout = growLayout(
      old,
      slots.map(({ list }) => list.length),
    )
    this.#outbox.relayout(old, layout)
    this.store.relayout(layout)
  }

  /** Sends the states with numbers from `first` to `end` to the first thread. */
  sendStates(first: number, end: number): void {
    this.#outbox.compact()
    sendStates(this.#parts.board, this.#parts.me, this.store, this.stateNumbers, first, end)
  }

  forgetRows(): void {
    const { rowModel } = this.#parts
    this.store.forgetRows(this.#next, rowModel.catalogue.slots.length, (row) => {
      rowModel.hash(row)
      return [rowModel.hashes.low, rowModel.hashes.high]
    })
  }

  /** Sends a saved state to the thread that owns it. Returns false where the mailbox is full. */
  sendLoaded(global: number, parent: number, ordinal: number, row: Int32Array): boolean {
    const { rowModel } = this.#parts
    const { layout } = this.store
    if (!this.#outbox.hasRoomFor(1, layout)) return false
    rowModel.hash(row)
    const { low, high } = rowModel.hashes
    // A saved state has no action, so the word for the action carries its number.
    this.#outbox.begin(parent, ordinal, global, low, high, layout.words)
    pack(layout, row, this.#outbox.mailbox, this.#outbox.at)
    return true
  }

  /** Adds the saved states that were sent to this thread. */
  load(): void {
    this.#receiver.load(this.stateNumbers)
  }

  /** Frees the part of this thread's mailboxes that was read. */
  makeRoom(): void {
    this.#outbox.compact()
  }

  resumeAt(expanded: number): void {
    this.#outbox.compact()
    this.#next = this.stateNumbers.from(expanded)
  }
}
