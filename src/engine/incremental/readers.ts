import { doubleCapacity } from "../memo/int-list.ts"

/**
 * Remembers which reader has read which component, and marks readers that have to run again. A reader is a guard with
 * one of its choices, a property, or a derived value. Its answer depends only on what it reads. A read counts until that component
 * changes, so a reader may run more often than necessary, but never too seldom.
 */
export class ReadTracker {
  /** A set of readers has one bit for each, in this many words. */
  private readonly words: number
  /** The set of readers that have to run, because something that they have read has changed. At first all have to run. */
  private readonly stale: Int32Array
  /** The sets of readers of all components, one after another. */
  private readersOf: Int32Array
  private used = 0
  /** The position of the running reader in a set. */
  private word = 0
  private bit = 1
  private listed: number[] | undefined

  constructor(count: number) {
    this.words = (count >> 5) + 1
    this.stale = new Int32Array(this.words).fill(-1)
    this.readersOf = new Int32Array(this.words)
  }

  /** Adds a component without readers, and returns the number that identifies it. */
  addComponent(): number {
    const component = this.used
    this.used += this.words
    if (this.used > this.readersOf.length) this.readersOf = doubleCapacity(this.readersOf)
    return component
  }

  /**
   * Returns the first reader from `from` and below `end` that has to run, or -1. The caller must run it now: all reads
   * count for it until another one starts.
   */
  startNext(from: number, end: number): number {
    // A word has the bits of 32 readers, and `at | 31` is the last reader in the word of `at`.
    for (let at = from; at < end; at = (at | 31) + 1) {
      const word = at >> 5
      const stale = this.stale[word] as number
      const left = stale & (-1 << (at & 31))
      if (left === 0) continue
      // This isolates the lowest bit that is set, which belongs to the first stale reader from `at` on.
      const lowest = left & (~left + 1)
      const reader = (at | 31) - Math.clz32(lowest)
      if (reader >= end) break
      this.stale[word] = stale ^ lowest
      this.word = word
      this.bit = lowest
      return reader
    }
    return -1
  }

  /** From now on reads count for this reader. Returns the one that was running. */
  start(reader: number): number {
    const interrupted = this.word * 32 + 31 - Math.clz32(this.bit)
    this.word = reader >> 5
    this.bit = 1 << (reader & 31)
    return interrupted
  }

  /** Records that the running reader has read a component. */
  recordRead(component: number): void {
    const at = component + this.word
    this.readersOf[at] = (this.readersOf[at] as number) | this.bit
    this.listed?.push(component)
  }

  /** Calls a function, and adds the components that it reads to a list. */
  listReads<T>(components: number[], read: () => T): T {
    this.listed = components
    try {
      return read()
    } finally {
      this.listed = undefined
    }
  }

  /** A change of this component no longer marks the running reader. */
  forgetRead(component: number): void {
    const at = component + this.word
    this.readersOf[at] = (this.readersOf[at] as number) & ~this.bit
  }

  /** Marks the readers of a component that has changed. When they run again, they record whether they still read it. */
  markChanged(component: number): void {
    const stale = this.stale
    const readersOf = this.readersOf
    for (let word = 0; word < stale.length; word += 1) {
      stale[word] = (stale[word] as number) | (readersOf[component + word] as number)
      readersOf[component + word] = 0
    }
  }
}
