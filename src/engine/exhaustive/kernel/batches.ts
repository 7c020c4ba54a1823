// Shares the work of a kernel round among the threads. The states of a round are divided into batches of consecutive
// numbers, and each thread takes the next free batch from an atomic counter. A record in shared memory says where the
// successors of each batch are, so that any thread can insert or commit them later.
//
// A batch may end early, for lack of room or of bits. Then all later batches are discarded, because the expanded states
// must be a range without gaps. The next round expands them again.

import type { PagedMemory } from "./memory.ts"
import { batchesPerThread, type SharedKernel } from "./shared-kernel.ts"
import { batchWords, blockStates } from "./sizes.ts"

/** The fields of `Successor` in assembly/successor.ts. The word of the ordinal has the orbit in its upper half. */
export const successor = { low: 0, high: 1, parent: 2, ordinal: 3, action: 4, entry: 5, words: 6 } as const

const field = {
  /** How many of its successors are new states. */
  fresh: 0,
  /** The addresses between which its successors are. */
  from: 1,
  to: 2,
  /** The first state that was not expanded. */
  reached: 3,
  /** The thread that expanded it. */
  owner: 4,
  /** The last phase for which a thread has claimed it. */
  phase: 5,
} as const

/** The words before the first batch. */
const control = { taken: 0, isClosed: 1 } as const

export const phases = { insert: 1, commit: 2 } as const

/** Smaller batches would cost more in TypeScript than their states cost in the kernel. */
const batchStatesMin = 16
/** Larger batches consist of whole blocks. */
const batchStep = 2 * blockStates
/** After so many states, little is left to learn, so even large batches end soon. */
const large = { from: 400_000, states: 4 * blockStates } as const

/** Divides the states of a round into batches, which the threads take one after another. */
export class RoundBatches {
  readonly address: number
  /** The first state of the round, and the states in a batch. */
  first = 0
  size = 1
  /** After `settle`: the batches that count. */
  count = 0
  #end = 0
  readonly #words: Int32Array
  readonly #me: number

  constructor(memory: PagedMemory, { batches }: SharedKernel, me: number, threads: number) {
    this.address = batches + batchWords * 4
    this.#words = memory.view(batches, (threads * batchesPerThread + 1) * batchWords)
    this.#me = me
  }

  begin(first: number, end: number, threads: number): void {
    this.first = first
    this.size = Math.max(batchStatesMin, Math.ceil((end - first) / (threads * batchesPerThread)))
    if (this.size > batchStatesMin) this.size = Math.ceil(this.size / batchStep) * batchStep
    if (first >= large.from) this.size = Math.max(this.size, large.states)
    this.#end = end
  }

  /** The first state of a batch, or the end of the round. */
  startOf(batch: number): number {
    return Math.min(this.#end, this.first + batch * this.size)
  }

  /** The next batch that nobody has expanded, or -1. The caller must `finish` it. */
  take(): number {
    if (Atomics.load(this.#words, control.isClosed) !== 0) return -1
    const batch = Atomics.add(this.#words, control.taken, 1)
    return this.startOf(batch) < this.#end ? batch : -1
  }

  finish(batch: number, from: number, to: number, reached: number): void {
    // The words of a batch, in the order of `field`. The first record holds the `control` words, so batch n has record n + 1.
    this.#words.set([0, from, to, reached, this.#me, 0], (batch + 1) * batchWords)
    if (reached < this.startOf(batch + 1)) this.close()
  }

  /** Ends the round after the batches that were taken. */
  close(): void {
    Atomics.store(this.#words, control.isClosed, 1)
  }

  /** When all threads have expanded: returns the first state that none of them has. Later batches do not count. */
  settle(): number {
    const taken = this.#words[control.taken] as number
    let reached = this.first
    this.count = 0
    while (this.count < taken && reached < this.#end && reached === this.startOf(this.count)) {
      reached = this.get(this.count, "reached")
      this.count += 1
    }
    return reached
  }

  /** Prepares the next round, once all threads have settled this one. */
  reopen(): void {
    this.#words.fill(0, 0, batchWords)
  }

  /** Gives each batch to one thread. A thread begins with its own, which are in its cache, and then helps the others. */
  share(phase: number, work: (batch: number, from: number, to: number) => void): void {
    const claim = (batch: number): void => {
      if (this.get(batch, "phase") === phase) return
      if (Atomics.exchange(this.#words, (batch + 1) * batchWords + field.phase, phase) !== phase)
        work(batch, this.get(batch, "from"), this.get(batch, "to"))
    }
    for (let batch = 0; batch < this.count; batch += 1) if (this.get(batch, "owner") === this.#me) claim(batch)
    // The owners go through their batches from the first, so a thread that helps them begins with the last.
    for (let batch = this.count - 1; batch >= 0; batch -= 1) claim(batch)
  }

  addFresh(batch: number, count: number): void {
    Atomics.add(this.#words, (batch + 1) * batchWords + field.fresh, count)
  }

  get(batch: number, what: keyof typeof field): number {
    return (this.#words[(batch + 1) * batchWords + field[what]] as number) >>> 0
  }
}
