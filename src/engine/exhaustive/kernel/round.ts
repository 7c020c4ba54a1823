// The TypeScript side of a kernel round: it takes batches, provides buffers, calls the WebAssembly functions, and
// copies their counts to the board. kernel-loops.ts calls the phases in order.
//
// A round ends early if a value needs more bits, if a thread has no room for successors, or if the search should stop.
// It also ends after many cache misses, so that the search can check its memory.

import type { EdgeLog } from "../parts/edge-log.ts"
import { sliceEvaluations, stopCheckInterval, type ThreadParts, tooManyTransitions } from "../parts/loops.ts"
import { ordinalBits, ordinalMask, workingThreads } from "../parts/shared-board.ts"
import { isBefore } from "../parts/thread-report.ts"
import { phases, RoundBatches, successor } from "./batches.ts"
import { type Kernel, workspace } from "./kernel.ts"
import type { SharedKernel } from "./shared-kernel.ts"
import { lacksBits, pageBytes, transitionsMax } from "./sizes.ts"
import type { StateTable } from "./state-table.ts"

/** The fields of `Tally` in assembly/insert.ts. */
export const tally = { maxOutDegree: 0, actions: 2 } as const

/** One thread's part in the three phases of a round. The caller lets all threads wait for each other between them. */
export class KernelRound<S extends object> {
  readonly batches: RoundBatches
  readonly #parts: ThreadParts<S>
  readonly #kernel: Kernel<S>
  readonly #table: StateTable<S>
  readonly #ends: number
  readonly #tally: Int32Array
  /** The memory for this thread's successors, and where its free part begins. */
  #buffer = { address: 0, bytes: 0 }
  #written = 0
  /** Room for the addresses of the new states of a batch. */
  #fresh = { address: 0, words: 0 }
  #maxOutDegreeBefore = 0

  constructor(parts: ThreadParts<S>, shared: SharedKernel, kernel: Kernel<S>, table: StateTable<S>) {
    const words = tally.actions + parts.rowModel.model.actions.length
    this.batches = new RoundBatches(kernel.memory, shared, parts.me, parts.board.threads)
    this.#parts = parts
    this.#kernel = kernel
    this.#table = table
    this.#ends = shared.ends
    this.#tally = kernel.memory.view(kernel.lasting.take(words), words)
  }

  /** Writes the successors of the states from `first` to `end`, as far as there is room, unless the search should stop. */
  expand(first: number, end: number, inspect: ((state: number) => void) | undefined): void {
    const { batches } = this
    const { board, rowModel } = this.#parts
    const { counts } = rowModel.transitions.memo
    const evaluationsMax = counts.evaluations + sliceEvaluations
    batches.begin(first, end, workingThreads(board))
    this.#written = this.#buffer.address
    let unasked = 0
    for (let batch = batches.take(); batch >= 0; batch = batches.take()) {
      if (inspect !== undefined)
        for (let state = batches.startOf(batch); state < batches.startOf(batch + 1); state += 1) inspect(state)
      this.#expandBatch(batch)
      if (this.#written - this.#buffer.address >= board.mailboxWords * 4) batches.close()
      if (counts.evaluations >= evaluationsMax) batches.close()
      unasked += batches.size
      if (unasked < stopCheckInterval) continue
      unasked = 0
      if (board.isStopping()) batches.close()
    }
  }

  /**
   * Expands one batch. If its successors do not fit, it begins again in a larger buffer, unless the buffer has reached
   * its full size. Then the batch ends early. `reached` is the first state that was not expanded.
   */
  #expandBatch(batch: number): void {
    const { memory, exports, space } = this.#kernel
    const { board, report } = this.#parts
    const first = this.batches.startOf(batch)
    const end = this.batches.startOf(batch + 1)
    const ends = this.#ends + first - this.batches.first
    for (;;) {
      const from = this.#written
      const { address, bytes } = this.#buffer
      const reached = this.#kernel.call(() =>
        exports.expand(space, this.#table.address, first, end, from, address + bytes, ends),
      )
      const outDegree = memory.get(space, workspace.outDegree)
      if (outDegree > transitionsMax) throw tooManyTransitions(outDegree)
      const needsBits = reached < end && memory.get(space, workspace.obstacle) === lacksBits
      if (needsBits) report.set("needsBits", 1)
      this.#written = memory.get(space, workspace.written)
      if (reached === end || needsBits || (bytes >= board.mailboxWords * 4 && this.#written > address)) {
        this.batches.finish(batch, from, this.#written, reached)
        return
      }
      const larger = Math.max(pageBytes, bytes * 4)
      this.#buffer = { address: memory.take(larger), bytes: larger }
      this.#written = this.#buffer.address
    }
  }

  /** How many successors the batches that count have. */
  successors(): number {
    let bytes = 0
    for (let batch = 0; batch < this.batches.count; batch += 1)
      bytes += this.batches.get(batch, "to") - this.batches.get(batch, "from")
    return bytes / this.#successorBytes()
  }

  /** Finds out which successors are new states, and counts the transitions. */
  insert(): void {
    const { batches } = this
    const { exports, components } = this.#kernel
    const { address, first, size } = batches
    this.#counting((counts) =>
      batches.share(phases.insert, (batch, from, to) => {
        const fresh = exports.insert(this.#table.address, components.layout, from, to, counts, address, first, size)
        batches.addFresh(batch, fresh)
      }),
    )
  }

  /** Numbers the new states in the order of the batches, stores them and checks them. */
  commit(): void {
    const { exports, components } = this.#kernel
    const firsts: number[] = []
    for (let batch = 0; batch < this.batches.count; batch += 1) {
      firsts.push(this.#table.count)
      this.#table.count += this.batches.get(batch, "fresh")
    }
    this.batches.share(phases.commit, (batch, from, to) => {
      const list = this.#listFor(from, to)
      const end = exports.listFresh(components.layout, from, to, list)
      exports.commit(this.#table.address, components.layout, list, end, firsts[batch] as number)
      this.#judge(list, end)
    })
  }

  /** Does the work of `insert` and `commit` in one pass, for a thread that works alone. */
  addInOrder(): void {
    const { exports, components } = this.#kernel
    const table = this.#table
    this.#counting((counts) => {
      for (let batch = 0; batch < this.batches.count; batch += 1) {
        const from = this.batches.get(batch, "from")
        const to = this.batches.get(batch, "to")
        const list = this.#listFor(from, to)
        const end = exports.addInOrder(table.address, components.layout, from, to, counts, list, table.count) >>> 0
        table.count += (end - list) / 4
        this.#judge(list, end)
      }
    })
  }

  /** Passes the address of an empty tally, and then reports what the kernel has counted there. */
  #counting(work: (counts: number) => void): void {
    const { report } = this.#parts
    const counts = this.#tally.fill(0)
    work(counts.byteOffset)
    for (let at = tally.actions; at < counts.length; at += 1)
      report.countAction(at - tally.actions, counts[at] as number)
    this.#maxOutDegreeBefore = report.get("maxOutDegree")
    report.set("maxOutDegree", Math.max(this.#maxOutDegreeBefore, counts[tally.maxOutDegree] as number))
  }

  /** Room for the addresses of these successors, and one more. */
  #listFor(from: number, to: number): number {
    const words = (to - from) / this.#successorBytes() + 1
    if (words > this.#fresh.words) this.#fresh = { address: this.#kernel.lasting.take(words * 2), words: words * 2 }
    return this.#fresh.address
  }

  /** Counts the states that a list of new states represents, and checks the invariants on them. */
  #judge(list: number, end: number): void {
    const { exports, space } = this.#kernel
    const { report, rowModel } = this.#parts
    report.addToSum("represented", exports.represented(list, end))
    if (rowModel.invariants.length > 0) this.#kernel.call(() => exports.judge(space, list, end))
  }

  /** Call this in one thread, after all have stored the new states. */
  recordEdges(log: EdgeLog): void {
    const { exports, components, memory } = this.#kernel
    const size = this.#successorBytes()
    for (let batch = 0; batch < this.batches.count; batch += 1) {
      const from = this.batches.get(batch, "from")
      const to = this.batches.get(batch, "to")
      exports.numberSuccessors(this.#table.address, components.layout, from, to)
      for (let at = from; at < to; at += size)
        // `numberSuccessors` has replaced the hash of each successor by the number of its state.
        log.add(memory.get(at, successor.parent), memory.get(at, successor.action), memory.get(at, successor.low))
    }
  }

  /** The states of the round before `end` in which no step changes anything. */
  endsBefore(end: number): readonly number[] {
    const { first } = this.batches
    const marks = new Uint8Array(this.#kernel.memory.words.buffer, this.#ends, end - first)
    const ends: number[] = []
    for (let at = marks.indexOf(1); at >= 0; at = marks.indexOf(1, at + 1)) ends.push(first + at)
    return ends
  }

  /** Removes the transitions after this one from the counts. Returns how many new states they had led to. */
  cutAfter(parent: number, ordinal: number): number {
    const { report, me } = this.#parts
    const { memory } = this.#kernel
    let maxOutDegree = this.#maxOutDegreeBefore
    let removed = 0
    for (let batch = 0; me === 0 && batch < this.batches.count; batch += 1)
      for (let at = this.batches.get(batch, "from"); at < this.batches.get(batch, "to"); at += this.#successorBytes()) {
        const word = memory.get(at, successor.ordinal)
        if (!isBefore(parent, ordinal, memory.get(at, successor.parent), word & ordinalMask)) {
          maxOutDegree = Math.max(maxOutDegree, (word & ordinalMask) + 1)
          continue
        }
        report.countAction(memory.get(at, successor.action), -1)
        // A successor without a table entry was a known state.
        if (memory.get(at, successor.entry) === 0) continue
        report.addToSum("represented", -(word >>> ordinalBits))
        removed += 1
      }
    report.set("maxOutDegree", maxOutDegree)
    return removed
  }

  #successorBytes(): number {
    return (successor.words + this.#kernel.layout.words) * 4
  }
}
