// The kernel's implementation of `SearchLoops`. It puts the phases of a round (round.ts) in order, with a barrier
// between them:
// 1. Expand: the threads write the successors of the round's states to their own buffers.
// 2. Insert: they enter the successors into the shared hash table, where the earliest of equal ones wins.
// 3. Commit: they number the winners, store their rows, and check the invariants.
//
// A thread that works alone does the last two in one pass.

import { hasCapacity, withCapacity } from "../../memo/row-capacity.ts"
import type { EdgeLog } from "../parts/edge-log.ts"
import type { SearchLoops, ThreadParts } from "../parts/loops.ts"
import { checkDeadlock } from "../parts/loops.ts"
import { growLayout, pack, type RowLayout, unpack } from "../parts/row-layout.ts"
import { noState, workingThreads } from "../parts/shared-board.ts"
import { successor } from "./batches.ts"
import { Kernel } from "./kernel.ts"
import { PagedMemory } from "./memory.ts"
import { KernelRound, tally } from "./round.ts"
import type { SharedKernel } from "./shared-kernel.ts"
import { pageBytes } from "./sizes.ts"
import { StateTable } from "./state-table.ts"

/** Edges may take this share of the memory of the states. A model with short rows and many steps is cheaper to search again. */
const edgeShareMax = 1 / 4

/** The loops of a search in WebAssembly. All threads share one table of states, which the first one can read and fill alone. */
export class KernelLoops<S extends object> implements SearchLoops {
  readonly store: StateTable<S>
  /** If it is set before the first round, the first thread records edges there, as long as they are worth their memory. */
  edgeLog: EdgeLog | undefined
  readonly #parts: ThreadParts<S>
  readonly #kernel: Kernel<S>
  readonly #round: KernelRound<S>
  /** Room for one successor and its tally, for `add`. */
  readonly #single: { readonly successor: number; readonly tally: number }
  /** Most of the memory that is taken before the first state is never touched. */
  readonly #bytesAtStart: number
  #row: Int32Array = new Int32Array(0)
  #expanded = 0
  #endsOfRound: readonly number[] = []

  constructor(parts: ThreadParts<S>, shared: SharedKernel) {
    const memory = new PagedMemory(shared.memory)
    this.#parts = parts
    this.#kernel = new Kernel(memory, parts.rowModel, parts.canon, parts.report)
    this.store = new StateTable(this.#kernel, shared)
    this.#round = new KernelRound(parts, shared, this.#kernel, this.store)
    this.#single = { successor: memory.take(2 * pageBytes), tally: this.#kernel.lasting.take(tally.actions + 1) }
    this.#bytesAtStart = memory.bytes()
  }

  begin(row: Int32Array): boolean {
    this.relayout()
    if (this.#parts.me === 0) this.add(noState, 0, row)
    return this.#parts.me === 0
  }

  /** In the first thread, between rounds: adds a state unless it is known. It is not checked. */
  add(parent: number, ordinal: number, row: Int32Array): void {
    const { memory, exports, components, layout } = this.#kernel
    const { rowModel, report } = this.#parts
    const { store } = this
    const from = this.#single.successor
    const to = from + (successor.words + layout.words) * 4
    // Makes room for one successor, as thread 0 of 1, which has nobody to wait for.
    store.grow(1, 0, 1, () => {})
    store.reserve(1)
    rowModel.hash(row)
    memory.write(from, [rowModel.hashes.low, rowModel.hashes.high, parent, ordinal])
    pack(layout, row, memory.words, from / 4 + successor.words)
    const end = exports.addInOrder(store.address, components.layout, from, to, this.#single.tally, to, store.count)
    // The kernel lists the new states from the address `to` on. An empty list means that the state was known.
    if (end >>> 0 === to) return
    store.count += 1
    report.set("states", store.count)
  }

  round(end: number, known: number): void {
    const { board, me, verifier, sharedFacts, report } = this.#parts
    const { store } = this
    const round = this.#round
    store.count = known
    this.#kernel.memory.refresh()
    round.expand(this.#expanded, end, verifier && ((state) => verifier.verify(this.rowOf(state))))
    this.#wait()
    this.#expanded = round.batches.settle()
    const successors = round.successors()
    const threads = workingThreads(board)
    store.grow(successors, me, threads, this.#wait)
    if (me === 0) store.reserve(successors)
    if (threads === 1) round.addInOrder()
    else round.insert()
    this.#wait()
    sharedFacts?.catchUp()
    if (me === 0) this.#closeRound()
    if (threads > 1) round.commit()
    report.set("expandedTo", this.#expanded)
    this.#reportTotals()
    this.#wait()
    this.#recordEdges()
  }

  #recordEdges(): void {
    if (this.edgeLog === undefined) return
    this.#round.recordEdges(this.edgeLog)
    this.edgeLog.completeBefore(this.#expanded)
    if (this.edgeLog.bytes() > edgeShareMax * this.bytes()) this.edgeLog = undefined
  }

  readonly #wait = (): void => {
    this.#parts.board.waitForAll()
    this.#kernel.memory.refresh()
  }

  /**
   * Runs in the first thread only. Resets the batches, counts and checks the ends, and frees rows that are not needed.
   */
  #closeRound(): void {
    const { rowModel, report } = this.#parts
    this.#round.batches.reopen()
    rowModel.transitions.memo.counts.lookUps += this.#expanded - this.#round.batches.first
    this.#endsOfRound = this.#round.endsBefore(this.#expanded)
    report.addToSum("ends", this.#endsOfRound.length)
    if (rowModel.deadlock !== undefined)
      for (const state of this.#endsOfRound) checkDeadlock(rowModel, report, this.rowOf(state), state)
    if (this.store.identity === "fingerprints") this.store.dropRows(this.#expanded)
  }

  #reportTotals(): void {
    const { rowModel, report, me, heap } = this.#parts
    report.setTotals(rowModel, me === 0 ? this.store.count : 0, me === 0 ? this.bytes() : 0)
    report.set("isHeapFull", heap?.isNearlyFull() ? 1 : 0)
  }

  cutAfter(parent: number, ordinal: number): void {
    const { report } = this.#parts
    report.addToSum("ends", -this.#endsOfRound.filter((state) => state > parent).length)
    report.set("states", report.get("states") - this.#round.cutAfter(parent, ordinal))
  }

  canGoOn(): boolean {
    const { rowModel, me } = this.#parts
    for (let state = this.#expanded; me === 0 && state < this.store.count; state += 1)
      if (rowModel.transitions.find(this.rowOf(state)) > 0) return true
    return false
  }

  /** The layout after `relayout`. */
  nextLayout(): RowLayout {
    const old = this.store.layout
    const layout = growLayout(
      old,
      this.#parts.rowModel.catalogue.slots.map(({ list }) => list.length),
    )
    return { ...layout, words: Math.max(old.words, layout.words) }
  }

  relayout(): void {
    if (this.#parts.me === 0) this.store.relayout(this.nextLayout())
    else this.#kernel.setLayout(this.nextLayout())
  }

  /** Brings all threads to where the first one has come alone: so many states are expanded, and a row has so many words. */
  join(expanded: number, words: number): void {
    this.#expanded = expanded
    this.#kernel.layout = { ...this.#kernel.layout, words }
    this.relayout()
  }

  forgetRows(): void {
    if (this.#parts.me !== 0) return
    this.edgeLog = undefined
    this.store.useFingerprints()
    this.store.dropRows(this.#expanded)
  }

  resumeAt(expanded: number): void {
    this.#expanded = expanded
    this.#reportTotals()
  }

  /** The memory that the states and the tables of all threads have in the kernel. */
  bytes(): number {
    return this.#kernel.memory.bytes() - this.#bytesAtStart
  }

  bytesToGrow(statesPerThread: number): number {
    return this.store.bytesToGrow(statesPerThread * this.#parts.board.threads)
  }

  /** Whether the kernel's memory is enough for another round, even if all its successors are new. */
  hasRoom(layout: RowLayout = this.store.layout): boolean {
    const { threads, mailboxWords } = this.#parts.board
    return this.store.hasRoomFor(Math.ceil((2 * threads * mailboxWords) / (successor.words + layout.words)), layout)
  }

  /** Valid until the next call. */
  rowOf(state: number): Int32Array {
    const slots = this.#parts.rowModel.catalogue.slots.length
    if (!hasCapacity(this.#row, slots)) this.#row = withCapacity(this.#row, slots)
    const { words, at } = this.store.stateAt(state)
    unpack(this.store.layout, words, at, this.#row)
    return this.#row
  }
}
