/** The results of an operation, by two numbers. A new result replaces an old one, so the memory is fixed. */
export class OperationCache {
  #words = new Int32Array(0)
  #shift = 32

  get bits(): number {
    return 32 - this.#shift
  }

  constructor(bits: number) {
    this.resize(bits)
  }

  /** -1 if it is not known. `first` is never 0. */
  get(first: number, second: number): number {
    const words = this.#words
    const at = this.#find(first, second)
    return words[at] === first && words[at + 1] === second ? (words[at + 2] as number) : -1
  }

  set(first: number, second: number, result: number): number {
    const words = this.#words
    const at = this.#find(first, second)
    words[at] = first
    words[at + 1] = second
    words[at + 2] = result
    return result
  }

  /** Makes room for 2 to the power of `bits` results, and keeps those that it has. */
  resize(bits: number): void {
    if (32 - bits === this.#shift) return
    const old = this.#words
    this.#words = new Int32Array(3 << bits)
    this.#shift = 32 - bits
    for (let at = 0; at < old.length; at += 3)
      if (old[at] !== 0) this.set(old[at] as number, old[at + 1] as number, old[at + 2] as number)
  }

  clear(): void {
    this.#words.fill(0)
  }

  bytes(): number {
    return this.#words.byteLength
  }

  #find(first: number, second: number): number {
    // The highest `bits` bits of the hash choose an entry, which has three words: both numbers, and the result.
    return (Math.imul(Math.imul(first, 0x9e3779b1) ^ second, 0x85ebca6b) >>> this.#shift) * 3
  }
}
