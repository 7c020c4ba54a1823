/**
 * Snappy, in the two forms that Kafka's clients send: one raw block, or several blocks in the framing of the xerial
 * library. The readers unpack real snappy. The writers produce valid output without compressing it.
 */
import { ByteReader, ByteWriter } from "../../bytes.ts"
import { type DecodeBudget, DecodeError } from "../../decode-error.ts"
import { DecompressionBuffer, littleEndian, splitIntoBlocks } from "./blocks.ts"

const xerialMagic = Buffer.from("\x82SNAPPY\0", "latin1")

/** The tag of a literal whose length follows in two bytes. */
const longLiteral = 61 << 2

export const hasXerialFraming = (bytes: Buffer): boolean => bytes.subarray(0, xerialMagic.length).equals(xerialMagic)

/** Writes only literals: valid, but no shorter. */
export function writeRawSnappy(bytes: Buffer): Buffer {
  const to = new ByteWriter().varint(bytes.length)
  for (const block of splitIntoBlocks(bytes))
    to.bytes(Buffer.of(longLiteral))
      .bytes(littleEndian(block.length - 1, 2))
      .bytes(block)
  return to.done()
}

export function writeSnappy(bytes: Buffer): Buffer {
  const to = new ByteWriter().bytes(xerialMagic).number("int32", 1).number("int32", 1) // version, oldest compatible version
  for (const block of splitIntoBlocks(bytes).map(writeRawSnappy)) to.number("int32", block.length).bytes(block)
  return to.done()
}

/**
 * The lowest two bits of a tag give the type, and the other six a size. Type 0 is a literal, and a size from 60 on
 * means that its length follows in 1 to 4 bytes. Type 1 is a short copy, whose size holds three bits of the distance
 * and three of the length. Types 2 and 3 are copies with a distance of two and four bytes.
 */
function readElement(from: ByteReader, to: DecompressionBuffer): void {
  const tag = from.littleEndian(1)
  const type = tag & 3
  const size = tag >> 2
  if (type === 0) to.add(from.bytes(1 + (size < 60 ? size : from.littleEndian(size - 59))))
  else if (type === 1) to.copy((size >> 3) * 256 + from.littleEndian(1), 4 + (size & 7))
  else to.copy(from.littleEndian(type === 2 ? 2 : 4), 1 + size)
}

function readBlock(from: ByteReader, to: DecompressionBuffer): void {
  const stated = from.varint()
  const start = to.length
  while (from.left > 0) readElement(from, to)
  if (to.length - start !== stated)
    throw new DecodeError(`a block states ${stated} bytes, but holds ${to.length - start}`)
}

export function readRawSnappy(bytes: Buffer, budget: DecodeBudget): Buffer {
  const to = new DecompressionBuffer(budget)
  readBlock(new ByteReader(bytes), to)
  return to.done()
}

export function readSnappy(bytes: Buffer, budget: DecodeBudget): Buffer {
  const from = new ByteReader(bytes)
  const to = new DecompressionBuffer(budget)
  from.bytes(xerialMagic.length + 8) // two versions
  while (from.left > 0) from.part(from.number("int32"), (block) => readBlock(block, to))
  return to.done()
}
