import { type DecodeBudget, DecodeError } from "../../decode-error.ts"

/** Snappy and LZ4 put the lowest byte of a number first. */
export function littleEndian(value: number, size: number): Buffer {
  const bytes = Buffer.alloc(size)
  bytes.writeUIntLE(value, 0, size)
  return bytes
}

const blockBytes = 2 ** 15

/** Cuts bytes into pieces that fit into a block of each format. */
export function splitIntoBlocks(bytes: Buffer): readonly Buffer[] {
  const length = Math.ceil(bytes.length / blockBytes)
  return Array.from({ length }, (_, index) => bytes.subarray(index * blockBytes, (index + 1) * blockBytes))
}

/**
 * The output of snappy or LZ4, which consists of literal bytes and of copies of earlier output. We unpack both ourselves, because
 * `snappyjs` and `lz4js` trust the lengths in their input.
 */
export class DecompressionBuffer {
  readonly #budget: DecodeBudget
  #bytes = Buffer.alloc(0)
  length = 0

  constructor(budget: DecodeBudget) {
    this.#budget = budget
  }

  add(literal: Buffer): void {
    this.#makeRoom(literal.length)
    this.length += literal.copy(this.#bytes, this.length)
  }

  /** A copy may be longer than its distance, and then repeats itself. */
  copy(distance: number, count: number): void {
    if (distance < 1 || distance > this.length)
      throw new DecodeError(`a back-reference goes ${distance} back from byte ${this.length}`)
    this.#makeRoom(count)
    for (const end = this.length + count; this.length < end; this.length += 1)
      this.#bytes[this.length] = Number(this.#bytes[this.length - distance])
  }

  done(): Buffer {
    return this.#bytes.subarray(0, this.length)
  }

  #makeRoom(count: number): void {
    this.#budget.take(count)
    if (this.length + count > this.#bytes.length) this.#bytes = Buffer.concat([this.#bytes], 2 * this.length + count)
  }
}
