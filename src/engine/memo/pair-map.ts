/** The table doubles at this load factor, because linear probing slows down as it fills. */
const fullAt = 0.6
/** An entry holds both keys and the value. */
const words = 3
/** V8 allocates an array of this size quickly, in its own heap. Most maps stay small. */
const firstEntries = 4

/** A hash map from pairs of integers to integers. */
export class PairMap {
  #table = new Int32Array(firstEntries * words)
  #mask = firstEntries - 1
  #count = 0

  /** Returns 0 where there is no entry. */
  get(first: number, second: number): number {
    return this.#table[this.#find(first, second) + 2] as number
  }

  /** `value` must not be 0. */
  set(first: number, second: number, value: number): void {
    const table = this.#table
    const at = this.#find(first, second)
    if (table[at + 2] === 0) this.#count += 1
    table[at] = first
    table[at + 1] = second
    table[at + 2] = value
    if (this.#count <= (this.#mask + 1) * fullAt) return
    this.clear(2 * (this.#mask + 1))
    for (let old = 0; old < table.length; old += words)
      if (table[old + 2] !== 0) this.set(table[old] as number, table[old + 1] as number, table[old + 2] as number)
  }

  clear(entries = firstEntries): void {
    this.#table = new Int32Array(entries * words)
    this.#mask = entries - 1
    this.#count = 0
  }

  bytes(): number {
    return this.#table.byteLength
  }

  /** The index of the entry for a pair, or of the empty entry where it belongs. */
  #find(first: number, second: number): number {
    const table = this.#table
    // The lowest bits of a product depend only on the lowest bits of its factors, so the hash leaves them out.
    let place = (Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca6b)) >>> 7
    for (; ; place += 1) {
      const at = (place & this.#mask) * words
      if (table[at + 2] === 0 || (table[at] === first && table[at + 1] === second)) return at
    }
  }
}
