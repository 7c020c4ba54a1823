import { Garbled } from "./garbled.ts"

/** How numbers lie in Kafka's and ZooKeeper's messages. Numbers above 2^53 lose digits, and no offset or zxid is so large. */
const numbers = {
  int8: {
    size: 1,
    write: (bytes: Buffer, value: number) => bytes.writeInt8(value),
    read: (b: Buffer, at: number) => b.readInt8(at),
  },
  int16: {
    size: 2,
    write: (b: Buffer, value: number) => b.writeInt16BE(value),
    read: (b: Buffer, at: number) => b.readInt16BE(at),
  },
  uint16: {
    size: 2,
    write: (b: Buffer, value: number) => b.writeUInt16BE(value),
    read: (b: Buffer, at: number) => b.readUInt16BE(at),
  },
  int32: {
    size: 4,
    write: (b: Buffer, value: number) => b.writeInt32BE(value),
    read: (b: Buffer, at: number) => b.readInt32BE(at),
  },
  uint32: {
    size: 4,
    write: (b: Buffer, value: number) => b.writeUInt32BE(value),
    read: (b: Buffer, at: number) => b.readUInt32BE(at),
  },
  int64: {
    size: 8,
    write: (b: Buffer, value: number) => b.writeBigInt64BE(BigInt(value)),
    read: (b: Buffer, at: number) => Number(b.readBigInt64BE(at)),
  },
  float64: {
    size: 8,
    write: (b: Buffer, value: number) => b.writeDoubleBE(value),
    read: (b: Buffer, at: number) => b.readDoubleBE(at),
  },
} as const

export type NumberType = keyof typeof numbers

export class ByteWriter {
  readonly #parts: Buffer[] = []

  number(type: NumberType, value: number): this {
    const bytes = Buffer.alloc(numbers[type].size)
    numbers[type].write(bytes, value)
    return this.bytes(bytes)
  }

  /** All 64 bits of an `int64`. */
  bigint(value: bigint): this {
    const bytes = Buffer.alloc(8)
    bytes.writeBigInt64BE(value)
    return this.bytes(bytes)
  }

  /** A number of seven bits a byte, for which small numbers are short. */
  varint(value: number): this {
    const bytes: number[] = []
    let rest = value
    for (; rest > 127; rest = Math.floor(rest / 128)) bytes.push((rest % 128) + 128)
    return this.bytes(Buffer.from([...bytes, rest]))
  }

  /** The same for numbers that may be negative. */
  zigzag(value: number): this {
    return this.varint(value < 0 ? -value * 2 - 1 : value * 2)
  }

  bytes(bytes: Buffer): this {
    this.#parts.push(bytes)
    return this
  }

  done(): Buffer {
    return Buffer.concat(this.#parts)
  }
}

/** 64 bits take ten bytes of seven. */
const varintBytesMax = 10

/** Throws `Garbled` in place of reading past the end. */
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
    const { size, read } = numbers[type]
    return read(this.#bytes, this.#advance(size))
  }

  bigint(): bigint {
    return this.bytes(8).readBigInt64BE()
  }

  /** Snappy and LZ4 put the lowest byte of a number first. */
  littleEndian(size: number): number {
    return this.#bytes.readUIntLE(this.#advance(size), size)
  }

  varint(): number {
    let value = 0
    for (let index = 0; index < varintBytesMax; index += 1) {
      const byte = this.number("int8") & 255
      value += (byte & 127) * 128 ** index
      if (byte < 128) return value
    }
    throw new Garbled(`a varint has more than ${varintBytesMax} bytes`)
  }

  zigzag(): number {
    const value = this.varint()
    return value % 2 === 0 ? value / 2 : -(value + 1) / 2
  }

  bytes(count: number): Buffer {
    return this.#bytes.subarray(this.#advance(count), this.position)
  }

  /** Reads the next `count` bytes, all of which `read` must use. */
  part<Value>(count: number, read: (from: ByteReader) => Value): Value {
    return readAll(this.bytes(count), read)
  }

  /** Returns the position before. */
  #advance(count: number): number {
    if (count < 0) throw new Garbled(`a length is ${count}`)
    if (count > this.left) throw new Garbled(`expected ${bytesText(count)}, found ${this.left}`)
    this.position += count
    return this.position - count
  }
}

const bytesText = (count: number): string => (count === 1 ? "1 byte" : `${count} bytes`)

/** Throws `Garbled` if `read` leaves bytes over. */
export function readAll<Value>(bytes: Buffer, read: (from: ByteReader) => Value): Value {
  const from = new ByteReader(bytes)
  const value = read(from)
  if (from.left > 0) throw new Garbled(`found ${bytesText(from.left)} after the last field`)
  return value
}
