/**
 * The LZ4 frame format, as Kafka uses it for compressed batches. The reader unpacks real LZ4. The writer only wraps the
 * bytes in a valid frame, without compressing them.
 */
import { ByteReader } from "../../bytes.ts"
import { type DecodeBudget, DecodeError } from "../../decode-error.ts"
import { DecompressionBuffer, littleEndian, splitIntoBlocks } from "./blocks.ts"

const magic = Buffer.from("04224d18", "hex")

/** Independent blocks of at most 64 KB, and the checksum of these two bytes. */
const descriptor = Buffer.from("604082", "hex")

/** Bits in the first byte of a descriptor. */
const flags = { blockChecksums: 16, contentSize: 8, contentChecksum: 4 }

/** A bit in the length of a block that is not compressed. */
const stored = 2 ** 31

/** Writes a frame of stored blocks: valid, but no shorter. */
export function writeLz4(bytes: Buffer): Buffer {
  const blocks = splitIntoBlocks(bytes).flatMap((block) => [littleEndian(stored + block.length, 4), block])
  return Buffer.concat([magic, descriptor, ...blocks, littleEndian(0, 4)])
}

/** A length of 15 in a token goes on in the next bytes, up to the first that is not 255. */
function readLength(from: ByteReader, start: number): number {
  if (start < 15) return start
  let length = start
  let byte: number
  do {
    byte = from.littleEndian(1)
    length += byte
  } while (byte === 255)
  return length
}

/**
 * Literals and copies take turns, and a literal comes last. A token has the literal's length in its upper four bits,
 * and the copy's length minus 4 in its lower four.
 */
function readBlock(from: ByteReader, to: DecompressionBuffer): void {
  while (from.left > 0) {
    const token = from.littleEndian(1)
    to.add(from.bytes(readLength(from, token >> 4)))
    if (from.left > 0) to.copy(from.littleEndian(2), 4 + readLength(from, token & 15))
  }
}

/** Skips the checksums of the frame. The CRC of its batch covers the same bytes. */
function readFrame(from: ByteReader, to: DecompressionBuffer): void {
  if (!from.bytes(magic.length).equals(magic)) throw new DecodeError("a frame does not begin with the magic number")
  const given = from.littleEndian(1)
  from.bytes(given & flags.contentSize ? 10 : 2) // the rest of the descriptor
  for (let length = from.littleEndian(4); length !== 0; length = from.littleEndian(4)) {
    if (length >= stored) to.add(from.bytes(length - stored))
    else from.part(length, (block) => readBlock(block, to))
    if (given & flags.blockChecksums) from.bytes(4)
  }
  if (given & flags.contentChecksum) from.bytes(4)
}

export function readLz4(bytes: Buffer, budget: DecodeBudget): Buffer {
  const to = new DecompressionBuffer(budget)
  for (const from = new ByteReader(bytes); from.left > 0;) readFrame(from, to)
  return to.done()
}
