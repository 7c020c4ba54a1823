import { isUtf8 } from "node:buffer"
import { cached } from "../../../../src/support/collections.ts"
import { decodeFile, readBytes } from "../../../../src/support/file.ts"
import { joinTruncated } from "../../../../src/support/nearest.ts"
import { inputError } from "../../../../src/support/problem.ts"
import type { InputRecord } from "../types.ts"
import { scanContainer } from "./json-text.ts"
import { parseRecord, type RecordData, type RecordSource, recordsMax } from "./record.ts"

/* Splits the file of `--records` into entries. `record.ts` parses each JSON entry. */

export const fileBytesMax = 16 * 2 ** 20

export type InputRecords = readonly InputRecord<RecordData>[]
export type NoteCallback = (message: string) => void

/** One record or comment in a file. An `item` is JSON in a list, where it may share its line with others. */
export interface RecordFileEntry {
  readonly kind: "text" | "json" | "item" | "comment"
  readonly text: string
  readonly line: number
}

/** Lines that begin with `% ` are kcat's own messages, and a code fence comes with pasted text. */
const comment = /^\s*(#|\/\/|% |```)/

/** Reads lines of text or JSON, a JSON array, or a dump of `kcat -J`. Values keep their bytes. */
export function readRecords(file: string, note: NoteCallback): InputRecords {
  const bytes = readBytes(file, fileBytesMax)
  // kcat copies binary data into its JSON strings without encoding it. So a dump that is not valid UTF-8 is read as
  // Latin-1, which has one character for each byte. `\xef\xbb\xbf` is a byte order mark.
  const raw = isUtf8(bytes) ? "" : Buffer.from(bytes).toString("latin1")
  return /^\{"topic":"[^"]*","partition":/m.test(raw)
    ? parseRecords(splitEntries(raw.replace(/^\xef\xbb\xbf/, ""), file), file, note, "latin1")
    : parseRecords(splitEntries(decodeFile(bytes, file), file), file, note)
}

/** Gives each note once, with the lines that it applies to. */
export function parseRecords(
  entries: Iterable<RecordFileEntry>,
  file: string,
  note: NoteCallback,
  encoding: RecordSource["encoding"] = "utf8",
): InputRecords {
  const records: InputRecords[number][] = []
  const notes = new Map<string, Set<number>>()
  for (const { kind, text, line } of entries) {
    const source: RecordSource = {
      defaultKey: kind === "item" ? `record-${records.length + 1}` : `line-${line}`,
      encoding,
      note: (message) => cached(notes, message, () => new Set<number>()).add(line),
      refuse: (message) => refuse(file, line, message),
    }
    if (kind === "comment") source.note("skipped as a comment")
    else records.push(kind === "text" ? { key: source.defaultKey, value: text } : parseRecord(text, source))
    if (kind === "text" && !text.trim().startsWith('"') && text.includes('{"'))
      source.note('sent whole, as the value. To give a key, write {"key":…,"value":…}')
    if (records.length > recordsMax) source.refuse(`expected at most ${recordsMax} records. A few dozen are enough`)
  }
  for (const [message, lines] of notes) note(`${file}, line ${joinTruncated([...lines].map(String), 3)}: ${message}`)
  return records.length > 0 ? records : refuse(file, 1, "expected records, found none")
}

function refuse(file: string, line: number, message: string): never {
  throw inputError("BAD_SPEC", file, [{ line, column: 1, says: message }])
}

const countLineBreaks = (text: string): number => text.split("\n").length - 1

function* splitEntries(all: string, file: string): Iterable<RecordFileEntry> {
  function lineEnd(from: number): number {
    const newline = all.indexOf("\n", from)
    return newline < 0 ? all.length : newline
  }
  // The first character of the previous entry. A JSON array must be the only entry of its file.
  let previous: string | undefined
  let at = 0
  let line = 1
  while (at < all.length) {
    let text = all.slice(at, lineEnd(at))
    const opening = text.trimStart().charAt(0)
    if (comment.test(text)) yield { kind: "comment", text, line }
    else if (opening !== "") {
      if (previous && [previous, opening].includes("["))
        refuse(file, line, 'expected one JSON array, or one record on each line, such as {"key":"a","value":[1,2]}')
      previous = opening
      if ("[{".includes(opening)) {
        text = all.slice(at, lineEnd(scanContainer(all, all.indexOf(opening, at)).end))
        checkJson(text, file, line)
      }
      yield* opening === "["
        ? splitArray(text.trim(), line)
        : [{ kind: opening === "{" ? "json" : "text", text, line } as const]
    }
    at += text.length + 1
    line += countLineBreaks(text) + 1
  }
}

function checkJson(text: string, file: string, line: number): void {
  try {
    JSON.parse(text)
  } catch (error) {
    const [message = "", position = "0"] = (error as Error).message.split(/(?: in JSON)? at position (\d+)/)
    const before = text.slice(0, Number(position)).trimEnd()
    refuse(
      file,
      line + countLineBreaks(before),
      `expected JSON such as {"key":"a","value":"b"}: ${message.replaceAll(/\s+/g, " ")}`,
    )
  }
}

function* splitArray(array: string, firstLine: number): Iterable<RecordFileEntry> {
  let line = firstLine
  for (const part of scanContainer(array).parts) {
    line += countLineBreaks(part)
    yield { kind: "item", text: part.trim(), line: line - countLineBreaks(part.trimStart()) }
  }
}
