import {
  Z_BUF_ERROR,
  Z_NO_FLUSH,
  Z_OK,
  Z_STREAM_END,
  ZStream,
  zlibInflate,
  zlibInflateInit2,
  zlibInflateReset,
} from "pako"
import { QuorateError } from "../../../support/errors.ts"

const pieceBytes = 2 ** 16
/** The largest window, with the header of gzip. */
const gzipFormat = 15 + 16
/** A history shrinks to about a tenth. A file that grows far more only repeats itself, and would take minutes to read. */
const expansion = { max: 200, fromBytes: 2 ** 25 } as const

/**
 * The bytes of a file, unpacked if it is compressed with gzip. It may end too early, as after its writer was killed. Node's
 * own zlib streams only asynchronously.
 */
export function* decompress(pieces: Iterable<Uint8Array>, name: string): Iterable<Uint8Array> {
  let inflate: ((bytes: Uint8Array) => Iterable<Uint8Array>) | undefined
  for (const bytes of pieces) {
    inflate ??= isGzip(bytes) ? newInflater(name) : (same) => [same]
    yield* inflate(bytes)
  }
}

/** Unpacks all of a compressed file, because its checksum comes last. */
export function verify(pieces: () => Iterable<Uint8Array>, name: string, onPiece: () => void): void {
  const [first] = pieces()
  if (first !== undefined && isGzip(first)) for (const _ of decompress(pieces(), name)) onPiece()
}

const isGzip = (start: Uint8Array): boolean => start[0] === 0x1f && start[1] === 0x8b

function newInflater(name: string): (bytes: Uint8Array) => Iterable<Uint8Array> {
  const stream = new ZStream()
  zlibInflateInit2(stream, gzipFormat)
  let given = 0
  let made = 0
  let isAtEnd = false
  const refusal = (says: string) => new QuorateError("BAD_HISTORY", `${name}: ${says}`)

  function next(): Uint8Array {
    // Several archives may follow each other.
    if (isAtEnd) zlibInflateReset(stream)
    Object.assign(stream, { output: new Uint8Array(pieceBytes), next_out: 0, avail_out: pieceBytes })
    const status = zlibInflate(stream, Z_NO_FLUSH)
    isAtEnd = status === Z_STREAM_END
    if (!isAtEnd && status !== Z_OK && status !== Z_BUF_ERROR)
      throw refusal(`expected a gzip file, and it is damaged: ${stream.msg}`)
    made += stream.next_out
    if (made > expansion.fromBytes && made > (given - stream.avail_in) * expansion.max)
      throw refusal(`it expands to over ${expansion.max} times its size; if it is a history, unpack it with gunzip`)
    return stream.output.subarray(0, stream.next_out)
  }

  /** Zeros after the end only fill a block. */
  const hasMore = (): boolean =>
    isAtEnd ? (stream.input[stream.next_in] ?? 0) !== 0 : stream.avail_in > 0 || stream.avail_out === 0

  return function* (bytes) {
    Object.assign(stream, { input: bytes, next_in: 0, avail_in: bytes.length })
    given += bytes.length
    while (hasMore()) {
      const piece = next()
      if (piece.length > 0) yield piece
    }
  }
}
