// The middle layer of reading a history file: unpacks the bytes of file-bytes.ts if they are gzip, decodes them, drops
// a byte order mark, and turns all line ends into LF. It works piece by piece, so the file is never in memory as a
// whole.

import { isAscii } from "node:buffer"
import { TextDecoder } from "node:util"
import { detectEncoding } from "../../../support/encoding.ts"
import { readFileBytes } from "./file-bytes.ts"
import { decompress, verify } from "./gunzip.ts"
import { HistorySyntaxError, ReadingStoppedError } from "./limits.ts"

export interface FileText {
  /** The text from its start, piece by piece, with lines that end in LF. */
  text(): Iterable<string>
  /** Fails if the file has a checksum, and that is wrong. */
  verify(): void
}

export function readFileText(path: string, name: string, shouldStop: () => boolean): FileText {
  const stopIfAsked = (): void => {
    if (shouldStop()) throw new ReadingStoppedError()
  }
  const bytes = readFileBytes(path, stopIfAsked)
  function* pieces(): Iterable<string> {
    let last = ""
    for (const text of decode(decompress(bytes(), name))) {
      stopIfAsked()
      // Drops a byte order mark at the start, or the LF of a CRLF that was split between two pieces.
      const isRest = (last === "" && text.startsWith("\ufeff")) || (last === "\r" && text.startsWith("\n"))
      const rest = isRest ? text.slice(1) : text
      last = text.at(-1) ?? last
      yield rest.includes("\r") ? rest.replaceAll(/\r\n?/g, "\n") : rest
    }
  }
  return { text: pieces, verify: () => verify(bytes, name, stopIfAsked) }
}

function* decode(pieces: Iterable<Uint8Array>): Iterable<string> {
  let decoder: TextDecoder | undefined
  /** Whether the decoder may hold the first bytes of a character. */
  let isWithin = false
  for (const piece of pieces) {
    const bytes = Buffer.from(piece.buffer, piece.byteOffset, piece.length)
    decoder ??= new TextDecoder(detectEncoding(bytes), { fatal: true, ignoreBOM: true })
    // ASCII needs no decoder, so it takes the faster path.
    const isPlain = !isWithin && decoder.encoding === "utf-8" && isAscii(bytes)
    isWithin = (bytes.at(-1) ?? 0) > 0x7f
    const text = isPlain ? bytes.toString("latin1") : tryDecode(decoder, bytes)
    // The text before a wrong byte shows its line.
    yield text ?? bytes.toString().split("\ufffd", 1).join("")
    if (text === undefined) throw new HistorySyntaxError("found text that is not UTF-8; save the file as UTF-8")
  }
  // The file ends inside a character. That becomes a replacement character, as the file may have been cut off.
  if (decoder !== undefined && tryDecode(decoder) === undefined) yield "\ufffd"
}

function tryDecode(decoder: TextDecoder, bytes?: Uint8Array): string | undefined {
  try {
    return decoder.decode(bytes, { stream: bytes !== undefined })
  } catch {
    return undefined
  }
}
