/**
 * The parts of the encoding that all three record formats share: the attributes, the offset and length before each
 * entry, and the checksum.
 */
import { type ByteReader, ByteWriter } from "../../bytes.ts"
import { DecodeError } from "../../decode-error.ts"
import type { WireBatch } from "./batch.ts"
import { codeOf } from "./compression.ts"

/** The bit of the attributes that marks LogAppendTime. The three bits below it are the code of the compression. */
export const appendTime = 8

/** The bits of the attributes that all formats share. */
export function attributesOf({ compression, timestampType }: WireBatch): number {
  return codeOf(compression) | (timestampType === "append" ? appendTime : 0)
}

export const timestampTypeIn = (attributes: number): WireBatch["timestampType"] =>
  attributes & appendTime ? "append" : "create"

/** In each format, an entry of a log begins with an offset and its length. */
export function frameEntry(offset: number, entry: Buffer): Buffer {
  return new ByteWriter().number("int64", offset).number("int32", entry.length).bytes(entry).done()
}

/** Reads a CRC, and returns all bytes after it if they have that CRC. */
export function readChecksummed(from: ByteReader, checksum: (bytes: Buffer) => number): Buffer {
  const stated = from.number("uint32")
  const bytes = from.bytes(from.left)
  const found = checksum(bytes)
  if (found !== stated) throw new DecodeError(`it states the CRC ${stated}, but its bytes have ${found}`)
  return bytes
}

/** A length of -1 means null. */
export const bytesOrNull = (from: ByteReader, length: number): Buffer | null =>
  length === -1 ? null : from.bytes(length)
