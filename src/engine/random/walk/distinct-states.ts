/** Counts distinct states by their 64-bit hashes, up to a limit. */
export interface DistinctStates {
  add(low: number, high: number): void
  /** Adds the `hashes` of another count with the same limit. */
  addAll(hashes: BigUint64Array | null): void
  /** All hashes, sorted. Null if the limit was reached, because every count that includes this one reaches it too. */
  hashes(): BigUint64Array | null
  count(): number
  isFull(): boolean
}

/** The table grows when more than this part of it is in use. */
const fullAt = 0.6

export function newDistinctStates(most: number): DistinctStates {
  let table = new Int32Array(2 ** 12)
  let count = 0

  /**
   * Returns whether the hash is new. The table uses linear probing over pairs of words. A second word of 0 marks an
   * empty entry, so `add` stores 1 in place of 0.
   */
  function put(low: number, high: number): boolean {
    const mask = table.length - 1
    let at = (low * 2) & mask
    for (;;) {
      const second = table[at + 1] as number
      if (second === 0) {
        table[at] = low
        table[at + 1] = high
        return true
      }
      if (second === high && table[at] === low) return false
      at = (at + 2) & mask
    }
  }

  function grow(): void {
    const old = table
    table = new Int32Array(old.length * 2)
    for (let at = 0; at < old.length; at += 2) if (old[at + 1] !== 0) put(old[at] as number, old[at + 1] as number)
  }

  function add(low: number, high: number): void {
    if (count >= most || !put(low, high || 1)) return
    count += 1
    if (count * 2 > table.length * fullAt) grow()
  }

  return {
    add,
    addAll(hashes) {
      if (hashes === null) count = most
      else {
        const words = new Int32Array(hashes.buffer, hashes.byteOffset, hashes.length * 2)
        for (let at = 0; at < words.length; at += 2) add(words[at] as number, words[at + 1] as number)
      }
    },
    hashes() {
      if (count >= most) return null
      const words = new Int32Array(count * 2)
      for (let at = 0, to = 0; at < table.length; at += 2) {
        if (table[at + 1] === 0) continue
        words[to++] = table[at] as number
        words[to++] = table[at + 1] as number
      }
      return new BigUint64Array(words.buffer).sort()
    },
    count: () => count,
    isFull: () => count >= most,
  }
}
