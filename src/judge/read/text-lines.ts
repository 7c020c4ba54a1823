import { closeSync, fstatSync, openSync } from "node:fs"
import { TextDecoder } from "node:util"
import { constants, gunzipSync } from "node:zlib"
import { QuorateError } from "../../errors.ts"
import { encodingOf } from "../../spec/encoding.ts"
import { readSome, reason } from "../../spec/file.ts"

const pieceBytes = 2 ** 18
/** The longest line. An event is short, so a longer one comes from a file of another kind. */
const lineMax = 2 ** 22

/**
 * The lines of a file, or of standard input as `-`, which is read piece by piece. A file that is compressed with gzip is
 * read as a whole. Each call reads from the start.
 */
export function* linesOfFile(path: string): Iterable<string> {
  const file = opened(path)
  try {
    yield* linesOf(unzipped(pieces(file, path), path), path)
  } finally {
    if (file !== 0) closeSync(file)
  }
}

function opened(path: string): number {
  if (path === "-") return 0
  try {
    const file = openSync(path, "r")
    if (!fstatSync(file).isDirectory()) return file
    closeSync(file)
  } catch (error) {
    throw new QuorateError("FILE", `${path}: ${reason(error)}`, { cause: error })
  }
  throw new QuorateError("FILE", `${path}: expected a file, found a folder; name a file in it`)
}

function* pieces(file: number, path: string): Iterable<Uint8Array> {
  for (;;) {
    const bytes = new Uint8Array(pieceBytes)
    const count = readPiece(file, bytes, path)
    if (count === 0) return
    yield bytes.subarray(0, count)
  }
}

function readPiece(file: number, bytes: Uint8Array, path: string): number {
  try {
    return readSome(file, bytes)
  } catch (error) {
    throw new QuorateError("FILE", `${path}: ${reason(error)}`, { cause: error })
  }
}

function* unzipped(some: Iterable<Uint8Array>, path: string): Iterable<Uint8Array> {
  const zipped: Uint8Array[] = []
  let isZipped: boolean | undefined
  for (const bytes of some) {
    isZipped ??= bytes[0] === 0x1f && bytes[1] === 0x8b
    if (isZipped) zipped.push(bytes)
    else yield bytes
  }
  const all = zipped.length === 0 ? new Uint8Array() : gunzipped(Buffer.concat(zipped), path)
  for (let at = 0; at < all.length; at += pieceBytes) yield all.subarray(at, at + pieceBytes)
}

/** What a file holds that may end too early, as after its writer was killed. */
function gunzipped(bytes: Uint8Array, path: string): Uint8Array {
  try {
    return gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH })
  } catch (error) {
    throw new QuorateError("BAD_HISTORY", `${path}: expected a file of gzip, and it is damaged: ${reason(error)}`, {
      cause: error,
    })
  }
}

function* linesOf(some: Iterable<Uint8Array>, path: string): Iterable<string> {
  let decoder: TextDecoder | undefined
  let rest = ""
  let number = 1
  const failed = (found: string) =>
    new QuorateError("BAD_HISTORY", `${path}:${number}: expected one JSON object a line, found ${found}`)
  const decoded = (bytes?: Uint8Array): string => {
    decoder ??= new TextDecoder(encodingOf(bytes ?? new Uint8Array()), { fatal: true })
    try {
      return decoder.decode(bytes, { stream: bytes !== undefined })
    } catch {
      throw failed("text that is not UTF-8; save the file as UTF-8")
    }
  }
  for (const bytes of some) {
    const lines = (rest + decoded(bytes)).split(/\r\n|\n|\r(?!$)/)
    rest = lines.pop() ?? ""
    for (const line of lines) {
      yield line
      number += 1
    }
    if (rest.length > lineMax) throw failed("a line of more than 4 million characters")
  }
  rest += decoded()
  if (rest !== "") yield rest.replace(/\r$/, "")
}
