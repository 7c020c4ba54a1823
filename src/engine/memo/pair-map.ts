/** A hash map from pairs of integers to integers. */
export interface PairMap {
  /** Returns 0 where there is no entry. */
  get(first: number, second: number): number
  /** `value` must not be 0. */
  set(first: number, second: number, value: number): void
  clear(): void
  bytes(): number
}

/** The table doubles at this load factor, because linear probing slows down as it fills. */
const fullAt = 0.6
/** An entry holds both keys and the value. */
const words = 3

export function newPairMap(): PairMap {
  let table = new Int32Array(64 * words)
  let mask = 63
  let count = 0

  const placeOf = (first: number, second: number): number =>
    (Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca6b)) >>> 7

  /** The index of the entry for a pair, or of the empty entry where it belongs. */
  function find(first: number, second: number): number {
    let place = placeOf(first, second) & mask
    for (;;) {
      const at = place * words
      if (table[at + 2] === 0 || (table[at] === first && table[at + 1] === second)) return at
      place = (place + 1) & mask
    }
  }

  function set(first: number, second: number, value: number): void {
    const at = find(first, second)
    if (table[at + 2] === 0) count += 1
    table[at] = first
    table[at + 1] = second
    table[at + 2] = value
    if (count > (mask + 1) * fullAt) grow()
  }

  function grow(): void {
    const old = table
    table = new Int32Array(old.length * 2)
    mask = mask * 2 + 1
    count = 0
    for (let at = 0; at < old.length; at += words)
      if (old[at + 2] !== 0) set(old[at] as number, old[at + 1] as number, old[at + 2] as number)
  }

  return {
    get: (first, second) => table[find(first, second) + 2] as number,
    set,
    clear() {
      table = new Int32Array(64 * words)
      mask = 63
      count = 0
    },
    bytes: () => table.byteLength,
  }
}
