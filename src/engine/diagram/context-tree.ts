// The children of each context, by a small number. A loop over the edges of a node asks for children of one context, so each
// context has a hash table of its own, which then stays in the processor's cache.

import { doubleCapacity, IntList } from "../memo/int-list.ts"

/** A table has its mask, its number of children, and then pairs of a key and a child. */
const head = 2
const firstEntries = 2

export class ContextTree {
  /** By context: the index of its table. The table at 0 stays empty. */
  readonly #tableOf = new IntList()
  #words: Int32Array = new Int32Array(1_024)
  #used = head + 2

  addContext(): void {
    this.#tableOf.add(0)
  }

  /** 0 if there is none. */
  childOf(context: number, key: number): number {
    return this.#words[this.#find(this.#tableOf.all[context] as number, key) + 1] as number
  }

  setChild(context: number, key: number, child: number): void {
    let table = this.#tableOf.all[context] as number
    const entries = (this.#words[table] as number) + 1
    // A table doubles before it would be more than three quarters full.
    if (table === 0 || 4 * ((this.#words[table + 1] as number) + 1) > 3 * entries) {
      table = this.#move(table, Math.max(firstEntries, 2 * entries))
      this.#tableOf.all[context] = table
    }
    this.#put(table, key, child)
  }

  #find(table: number, key: number): number {
    const words = this.#words
    const mask = words[table] as number
    for (let place = key; ; place += 1) {
      const at = table + head + 2 * (place & mask)
      if (words[at] === key || words[at + 1] === 0) return at
    }
  }

  #put(table: number, key: number, child: number): void {
    const words = this.#words
    const at = this.#find(table, key)
    words[at] = key
    words[at + 1] = child
    words[table + 1] = (words[table + 1] as number) + 1
  }

  #move(old: number, entries: number): number {
    const table = this.#used
    this.#used += head + 2 * entries
    while (this.#used > this.#words.length) this.#words = doubleCapacity(this.#words)
    const words = this.#words
    words[table] = entries - 1
    for (let at = old + head, end = at + 2 * (words[old] as number); at <= end; at += 2)
      if (words[at + 1] !== 0) this.#put(table, words[at] as number, words[at + 1] as number)
    return table
  }

  bytes(): number {
    return this.#tableOf.all.byteLength + 4 * this.#used
  }
}
