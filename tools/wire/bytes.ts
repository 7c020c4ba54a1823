/** Writes and reads the primitive values of Kafka's and ZooKeeper's wire formats. Numbers are big-endian. */
import { DecodeError } from "./decode-error.ts"

/** The numbers in Kafka's and ZooKeeper's messages. Those above 2^53 lose digits, and no offset or zxid is so large. */
export type NumberType = "int8" | "int16" | "uint16" | "int32" | "uint32" | "int64" | "float64"

/** Comparisons are several times as fast as a table here. */
function sizeOf(type: NumberType): number {
  if (type === "int32" || type === "uint32") return 4
  if (type === "int16" || type === "uint16") return 2
  return type === "int8" ? 1 : 8
}

const shortText = 32

export class ByteWriter {
  #bytes = Buffer.allocUnsafe(256)
  #length = 0

  number(type: NumberType, value: number): this {
    const at = this.#advance(sizeOf(type))
    if (type === "int32") this.#bytes.writeInt32BE(value, at)
    else if (type === "int16") this.#bytes.writeInt16BE(value, at)
    else if (type === "int64") {
      // The largest long was rounded up to 2^63 when it was read. Both halves are capped, so that it is written as it came.
      const high = Math.min(Math.floor(value / 2 ** 32), 2 ** 31 - 1)
      const low = Math.min(value - high * 2 ** 32, 2 ** 32 - 1)
      this.#bytes.writeInt32BE(high, at)
      this.#bytes.writeUInt32BE(low, at + 4)
    } else if (type === "float64") this.#bytes.writeDoubleBE(value, at)
    else if (type === "uint16" || type === "uint32") this.#bytes.writeUIntBE(value, at, this.#length - at)
    else this.#bytes.writeIntBE(value, at, this.#length - at)
    return this
  }

  /** All 64 bits of an `int64`. */
  bigint(value: bigint): this {
    const at = this.#advance(8)
    this.#bytes.writeBigInt64BE(value, at)
    return this
  }

  /** Writes seven bits in each byte, the lowest first. The highest bit says that another byte follows. */
  varint(value: number): this {
    const at = this.#advance(1)
    this.#bytes[at] = value > 127 ? (value % 128) + 128 : value
    return value > 127 ? this.varint(Math.floor(value / 128)) : this
  }

  /** A varint for a number that may be negative: 0, −1, 1, −2 … are written as 0, 1, 2, 3 … */
  zigzag(value: number): this {
    return this.varint(value < 0 ? -value * 2 - 1 : value * 2)
  }

  bytes(bytes: Uint8Array): this {
    const at = this.#advance(bytes.length)
    this.#bytes.set(bytes, at)
    return this
  }

  /** `size` is the number of bytes of the text in UTF-8. */
  utf8(text: string, size: number): this {
    const at = this.#advance(size)
    // Node's encoder takes longer to call than a short name takes to copy.
    if (size !== text.length || size > shortText) this.#bytes.write(text, at)
    else for (let index = 0; index < size; index += 1) this.#bytes[at + index] = text.charCodeAt(index)
    return this
  }

  done(): Buffer {
    return this.#bytes.subarray(0, this.#length)
  }

  /** Makes room for `count` bytes, and returns the position at which to write them. */
  #advance(count: number): number {
    if (this.#length + count > this.#bytes.length)
      this.#bytes = Buffer.concat([this.done()], 2 * this.#bytes.length + count)
    this.#length += count
    return this.#length - count
  }
}

/** 64 bits take ten bytes of seven. */
const varintBytesMax = 10

/** Throws `DecodeError` in place of reading past the end. */
export class ByteReader {
  readonly #bytes: Buffer
  position = 0

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  get left(): number {
    return this.#bytes.length - this.position
  }

  number(type: NumberType): number {
    const size = sizeOf(type)
    const at = this.skip(size)
    if (type === "int32") return this.#bytes.readInt32BE(at)
    if (type === "int16") return this.#bytes.readInt16BE(at)
    if (type === "int64") return this.#bytes.readInt32BE(at) * 2 ** 32 + this.#bytes.readUInt32BE(at + 4)
    if (type === "float64") return this.#bytes.readDoubleBE(at)
    return type === "uint16" || type === "uint32" ? this.#bytes.readUIntBE(at, size) : this.#bytes.readIntBE(at, size)
  }

  bigint(): bigint {
    return this.#bytes.readBigInt64BE(this.skip(8))
  }

  /** Snappy and LZ4 put the lowest byte of a number first. */
  littleEndian(size: number): number {
    return this.#bytes.readUIntLE(this.skip(size), size)
  }

  varint(): number {
    let value = 0
    for (let index = 0, scale = 1; index < varintBytesMax; index += 1, scale *= 128) {
      const byte = this.#bytes[this.skip(1)] as number
      value += (byte & 127) * scale
      if (byte < 128) return value
    }
    throw new DecodeError(`a varint has more than ${varintBytesMax} bytes`)
  }

  zigzag(): number {
    const value = this.varint()
    return value % 2 === 0 ? value / 2 : -(value + 1) / 2
  }

  bytes(count: number): Buffer {
    return this.#bytes.subarray(this.skip(count), this.position)
  }

  utf8(count: number): string {
    return this.#bytes.toString("utf8", this.skip(count), this.position)
  }

  /** Reads the next `count` bytes, all of which `read` must use. */
  part<Value>(count: number, read: (from: ByteReader) => Value): Value {
    return readAll(this.bytes(count), read)
  }

  /** Moves past `count` bytes, and returns the position at which they begin. */
  skip(count: number): number {
    if (count < 0) throw new DecodeError(`a length is ${count}`)
    if (count > this.left) throw new DecodeError(`expected ${bytesText(count)}, found ${this.left}`)
    this.position += count
    return this.position - count
  }
}

const bytesText = (count: number): string => (count === 1 ? "1 byte" : `${count} bytes`)

/** Throws `DecodeError` if `read` leaves bytes over. */
export function readAll<Value>(bytes: Buffer, read: (from: ByteReader) => Value): Value {
  const from = new ByteReader(bytes)
  const value = read(from)
  if (from.left > 0) throw new DecodeError(`found ${bytesText(from.left)} after the last field`)
  return value
}
