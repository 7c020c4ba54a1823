/**
 * The compression codecs of record batches. Reading counts the unpacked bytes against a `DecodeBudget`, so a small
 * batch cannot fill the memory. Snappy has one code but two forms: with the framing of the xerial library, or raw.
 */
import { gunzipSync, gzipSync, zstdCompressSync, zstdDecompressSync } from "node:zlib"
import { type DecodeBudget, DecodeError, decodePart } from "../../decode-error.ts"
import { type Compression, compressions } from "./batch.ts"
import { readLz4, writeLz4 } from "./lz4.ts"
import { hasXerialFraming, readRawSnappy, readSnappy, writeRawSnappy, writeSnappy } from "./snappy.ts"

interface Codec {
  /** In the lowest three bits of the attributes. */
  readonly code: number
  readonly write: (bytes: Buffer) => Buffer
  /** Throws `DecodeError` if the bytes are broken, or if they unpack to more than the budget has left. */
  readonly read: (bytes: Buffer, budget: DecodeBudget) => Buffer
}

const readWith =
  (unpack: (bytes: Buffer, options: { readonly maxOutputLength: number }) => Buffer): Codec["read"] =>
  (bytes, budget) => {
    try {
      // zlib rejects a limit of 0, so the limit is one byte higher, and `keep` checks the exact size.
      return budget.keep(unpack(bytes, { maxOutputLength: budget.left + 1 }))
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      throw code === "ERR_BUFFER_TOO_LARGE" ? budget.overflow() : new DecodeError(message)
    }
  }

const codecs: { readonly [name in Compression]: Codec } = {
  none: { code: 0, write: (bytes) => bytes, read: (bytes) => bytes },
  gzip: { code: 1, write: gzipSync, read: readWith(gunzipSync) },
  snappy: { code: 2, write: writeSnappy, read: readSnappy },
  "raw snappy": { code: 2, write: writeRawSnappy, read: readRawSnappy },
  lz4: { code: 3, write: writeLz4, read: readLz4 },
  zstd: { code: 4, write: zstdCompressSync, read: readWith(zstdDecompressSync) },
}

export const codeOf = (compression: Compression): number => codecs[compression].code

export const compress = (compression: Compression, bytes: Buffer): Buffer => codecs[compression].write(bytes)

/** Unpacks bytes in the way that the attributes of their batch name. */
export function decompress(
  attributes: number,
  packed: Buffer,
  budget: DecodeBudget,
): { compression: Compression; bytes: Buffer } {
  const code = attributes & 7
  const named = compressions.find((name) => codeOf(name) === code)
  if (named === undefined) throw new DecodeError(`no compression has the code ${code}`)
  const compression = named === "snappy" && !hasXerialFraming(packed) ? "raw snappy" : named
  return { compression, bytes: decodePart(compression, () => codecs[compression].read(packed, budget)) }
}
