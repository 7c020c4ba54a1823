import { invariant } from "../../../support/errors.ts"
import { pack, type RowLayout, unpack } from "./row-layout.ts"
import { newReturnableWords } from "./shared-words.ts"

/** Memory is allocated for this many states at a time. */
const chunkBits = 14
const chunkStates = 2 ** chunkBits
const chunkMask = chunkStates - 1
/** The hash table doubles when more than this part of it is in use. */
const fullAt = 0.7

/** How states are compared: by their rows, or by 64 bits of hash. */
export type StateIdentity = "rows" | "fingerprints"

/** Words of an entry in the hash table. */
const entryWords = 2

/**
 * The states that one thread owns, in the order in which they were found. A hash table with open addressing finds them
 * by 32 bits of hash, then compares the rows, so two different states are never confused. When memory runs out,
 * `forgetRows` keeps only 64 bits of hash for each state, and the rows of states that are not expanded.
 */
export class StateStore {
  layout: RowLayout
  count = 0
  identity: StateIdentity = "rows"
  #rows: (Int32Array | null)[] = []
  #parents: Int32Array[] = []
  #ordinals: Uint16Array[] = []
  /**
   * An entry has the lower half of the hash, and then the state's index plus 1 or, with fingerprints, the upper half. A
   * second word of 0 marks an empty entry.
   */
  #table = newReturnableWords(1_024 * entryWords)
  #firstRow = 0

  constructor(layout: RowLayout) {
    this.layout = layout
  }

  /** Adds the state whose packed row begins at `at`. Returns false where it is known already. */
  add(words: Int32Array, at: number, low: number, high: number, parent: number, ordinal: number): boolean {
    const found = this.#find(words, at, low, high)
    if (found >= 0) return false
    const entry = ~found
    const index = this.count
    this.#table[entry] = low
    this.#table[entry + 1] = this.identity === "rows" ? index + 1 : high || 1
    const chunk = index >> chunkBits
    if (chunk === this.#parents.length) this.#newChunk()
    const offset = index & chunkMask
    const width = this.layout.words
    const rows = this.#rows[chunk] as Int32Array
    for (let word = 0, to = offset * width; word < width; word += 1) rows[to + word] = words[at + word] as number
    ;(this.#parents[chunk] as Int32Array)[offset] = parent
    ;(this.#ordinals[chunk] as Uint16Array)[offset] = ordinal
    this.count = index + 1
    if (this.count > (this.#table.length / entryWords) * fullAt) this.#grow()
    return true
  }

  /** The index of a known state, or -1. */
  indexOf(words: Int32Array, at: number, low: number): number {
    invariant(this.identity === "rows", "only rows can be looked up")
    const found = this.#find(words, at, low, 0)
    return found < 0 ? -1 : (this.#table[found + 1] as number) - 1
  }

  /** The table entry of a state, or the complement of the empty entry where it belongs. */
  #find(words: Int32Array, at: number, low: number, high: number): number {
    const table = this.#table
    const mask = table.length - 1
    const isExact = this.identity === "rows"
    let entry = (low * entryWords) & mask
    for (;;) {
      const second = table[entry + 1] as number
      if (second === 0) return ~entry
      if (table[entry] === low && (isExact ? this.#isAt(second - 1, words, at) : second === (high || 1))) return entry
      entry = (entry + entryWords) & mask
    }
  }

  #isAt(index: number, words: Int32Array, at: number): boolean {
    const rows = this.#rows[index >> chunkBits] as Int32Array
    const width = this.layout.words
    const from = (index & chunkMask) * width
    for (let word = 0; word < width; word += 1) if (rows[from + word] !== words[at + word]) return false
    return true
  }

  #newChunk(): void {
    this.#rows.push(newReturnableWords(chunkStates * this.layout.words))
    this.#parents.push(new Int32Array(chunkStates))
    this.#ordinals.push(new Uint16Array(chunkStates))
  }

  #grow(): void {
    const old = this.#table
    this.#table = newReturnableWords(old.length * 2)
    for (let entry = 0; entry < old.length; entry += entryWords)
      if (old[entry + 1] !== 0) this.#put(old[entry] as number, old[entry + 1] as number)
  }

  #put(low: number, second: number): void {
    const table = this.#table
    const mask = table.length - 1
    let entry = (low * entryWords) & mask
    while (table[entry + 1] !== 0) entry = (entry + entryWords) & mask
    table[entry] = low
    table[entry + 1] = second
  }

  unpack(index: number, row: Int32Array): void {
    const rows = this.#rows[index >> chunkBits]
    invariant(rows, `the row of state ${index} is gone`)
    unpack(this.layout, rows, (index & chunkMask) * this.layout.words, row)
  }

  copyRow(index: number, words: Int32Array, at: number): void {
    const rows = this.#rows[index >> chunkBits] as Int32Array
    const width = this.layout.words
    const from = (index & chunkMask) * width
    for (let word = 0; word < width; word += 1) words[at + word] = rows[from + word] as number
  }

  parentOf(index: number): number {
    return (this.#parents[index >> chunkBits] as Int32Array)[index & chunkMask] as number
  }

  /** The index of the transition that led to a state, among the transitions of its parent. */
  ordinalOf(index: number): number {
    return (this.#ordinals[index >> chunkBits] as Uint16Array)[index & chunkMask] as number
  }

  /** Converts every row to another layout. */
  relayout(layout: RowLayout): void {
    const row = new Int32Array(layout.word.length)
    const old = this.layout
    for (const [chunk, rows] of this.#rows.entries()) {
      if (rows === null) continue
      const states = Math.min(chunkStates, this.count - chunk * chunkStates)
      const packed = newReturnableWords(chunkStates * layout.words)
      for (let i = 0; i < states; i += 1) {
        unpack(old, rows, i * old.words, row)
        pack(layout, row, packed, i * layout.words)
      }
      this.#rows[chunk] = packed
    }
    this.layout = layout
  }

  /**
   * From now on compares states by 64 bits of hash, which `hashesOf` computes for a row, and drops the rows before
   * `first`.
   */
  forgetRows(first: number, slots: number, hashesOf: (row: Int32Array) => readonly [low: number, high: number]): void {
    if (this.identity === "rows") {
      const row = new Int32Array(slots)
      this.#table.fill(0)
      this.identity = "fingerprints"
      for (let index = 0; index < this.count; index += 1) {
        this.unpack(index, row)
        const [low, high] = hashesOf(row)
        this.#put(low, high || 1)
      }
    }
    this.dropRows(first)
  }

  /** Frees the memory of the rows before `first`. */
  dropRows(first: number): void {
    const chunks = first >> chunkBits
    for (let chunk = this.#firstRow >> chunkBits; chunk < chunks; chunk += 1) this.#rows[chunk] = null
    this.#firstRow = Math.max(this.#firstRow, chunks << chunkBits)
  }

  /** Bytes in use. Besides its row, a state has 6: four for its parent, and two for the ordinal. */
  bytes(): number {
    const rows = this.#rows.reduce((sum, chunk) => sum + (chunk?.byteLength ?? 0), 0)
    return rows + this.#parents.length * chunkStates * 6 + this.#table.byteLength
  }

  bytesToGrow(more: number): number {
    const chunks = Math.ceil(more / chunkStates) * chunkStates * (this.layout.words * 4 + 6)
    const isFull = this.count + more > (this.#table.length / entryWords) * fullAt
    return chunks + (isFull ? this.#table.byteLength * 2 : 0)
  }
}
