// Used by the TypeScript loops, where each thread stores only the states that it owns. If thread 0 has new states from
// the parents 4 and 9, and thread 1 has one from parent 7, then thread 0's get the first and the third free number.

import { reportFields, type SharedBoard } from "./shared-board.ts"
import { refreshWords } from "./shared-words.ts"
import type { StateStore } from "./store.ts"
import { isBefore } from "./thread-report.ts"

/**
 * Converts between a state's index in its thread and its number in the whole search. States are numbered in the order
 * in which a single thread would find them.
 */
export class StateNumbers {
  readonly #board: SharedBoard
  readonly #me: number
  readonly #store: StateStore
  /**
   * By index in this thread: the number in the search, in increasing order. Null where there is only one thread and
   * both are the same.
   */
  readonly #globals: number[] | null

  constructor(board: SharedBoard, me: number, store: StateStore) {
    this.#board = board
    this.#me = me
    this.#store = store
    this.#globals = board.threads === 1 ? null : []
  }

  globalOf(index: number): number {
    return this.#globals === null ? index : (this.#globals[index] as number)
  }

  /** The index of a state, or -1 where another thread owns it. */
  indexOf(global: number): number {
    const index = this.from(global)
    return index < this.#store.count && this.globalOf(index) === global ? index : -1
  }

  /** The index of the first state that has at least this number. */
  from(global: number): number {
    let from = 0
    let to = this.#store.count
    while (from < to) {
      const middle = (from + to) >>> 1
      if (this.globalOf(middle) < global) from = middle + 1
      else to = middle
    }
    return from
  }

  /** Adds the number of the newest state where it is known already. */
  add(global: number): void {
    this.#globals?.push(global)
  }

  /**
   * Numbers the states that were new in this round. `base` is the number of states that were known before it. Each
   * thread computes its own numbers by merging the sorted lists of all threads.
   */
  numberFresh(base: number): void {
    if (this.#globals === null) return
    const { threads, fresh, reports } = this.#board
    for (const [thread, words] of fresh.entries()) fresh[thread] = refreshWords(words)
    const keys = fresh[this.#me] as Int32Array
    const countOf = (thread: number) => reports[thread * reportFields.words + reportFields.newStates] as number
    const at = new Int32Array(threads)
    const count = countOf(this.#me)
    for (let i = 0; i < count; i += 1) {
      const parent = keys[i * 2] as number
      const ordinal = keys[i * 2 + 1] as number
      let global = base + i
      for (let thread = 0; thread < threads; thread += 1) {
        if (thread === this.#me) continue
        const others = fresh[thread] as Int32Array
        let position = at[thread] as number
        while (
          position < countOf(thread) &&
          isBefore(others[position * 2] as number, others[position * 2 + 1] as number, parent, ordinal)
        )
          position += 1
        at[thread] = position
        global += position
      }
      this.#globals.push(global)
    }
  }
}
