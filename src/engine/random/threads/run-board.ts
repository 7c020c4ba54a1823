import type { RunRange } from "../../report.ts"

/**
 * The words of the shared memory. `next` is the first run that nobody has claimed, and `limit` the end of the offer.
 * `changes` counts the updates, so that a waiting thread misses none.
 */
const field = { next: 0, limit: 1, size: 2, isFull: 3, isOver: 4, changes: 5 } as const

/** The runs that threads may claim, in blocks of `size`. */
interface Offer extends RunRange {
  readonly size: number
  /** Whether the limit on distinct states was reached, so that no more hashes are needed. */
  readonly isFull: boolean
}

/** The shared memory through which the first thread gives out the numbers of runs. */
export class RunBoard {
  readonly memory: SharedArrayBuffer
  readonly #words: BigInt64Array

  constructor(memory = new SharedArrayBuffer(Object.keys(field).length * 8)) {
    this.memory = memory
    this.#words = new BigInt64Array(memory)
  }

  get isFull(): boolean {
    return this.#read("isFull") === 1
  }

  get isOver(): boolean {
    return this.#read("isOver") === 1
  }

  /**
   * Publishes an offer, and wakes the waiting threads. Returns true if nobody had claimed the run `from`. The caller
   * must then make that run itself, and the other threads begin after it.
   */
  offer({ from, to, size, isFull }: Offer): boolean {
    let next = this.#read("next")
    while (next <= from && !this.#advance(next, from + 1)) next = this.#read("next")
    this.#write("size", size)
    this.#write("isFull", Number(isFull))
    this.#write("limit", to)
    this.#wake()
    return next <= from
  }

  end(): void {
    this.#write("isOver", 1)
    this.#wake()
  }

  /** The next block, if there is one now. */
  claim(): RunRange | undefined {
    for (;;) {
      const from = this.#read("next")
      const to = Math.min(this.#read("limit"), from + this.#read("size"))
      if (to <= from) return undefined
      if (this.#advance(from, to)) return { from, to }
    }
  }

  /** Waits for the next block. Returns undefined when the runs are over. */
  awaitClaim(): RunRange | undefined {
    for (;;) {
      const changes = Atomics.load(this.#words, field.changes)
      if (this.isOver) return undefined
      const range = this.claim()
      if (range !== undefined) return range
      Atomics.wait(this.#words, field.changes, changes)
    }
  }

  /** Claims the runs from `from` up to `to`. Returns false if another thread has moved `next` first. */
  #advance(from: number, to: number): boolean {
    return Atomics.compareExchange(this.#words, field.next, BigInt(from), BigInt(to)) === BigInt(from)
  }

  #wake(): void {
    Atomics.add(this.#words, field.changes, 1n)
    Atomics.notify(this.#words, field.changes)
  }

  #read(name: keyof typeof field): number {
    return Number(Atomics.load(this.#words, field[name]))
  }

  #write(name: keyof typeof field, value: number): void {
    Atomics.store(this.#words, field[name], BigInt(value))
  }
}
