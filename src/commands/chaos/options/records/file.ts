import { isUtf8 } from "node:buffer"
import { cached } from "../../../../support/collections.ts"
import { decodeFile, readBytes } from "../../../../support/file.ts"
import { joinTruncated } from "../../../../support/nearest.ts"
import { inputError } from "../../../../support/problem.ts"
import { recordsMax } from "../schema.ts"
import type { InputRecord } from "../types.ts"
import { containerAt } from "./json-text.ts"
import { type RecordData, type RecordSource, recordIn } from "./record.ts"

export const fileBytesMax = 16 * 2 ** 20

export type Records = readonly InputRecord<RecordData>[]
export type Note = (says: string) => void

/** One record or comment in a file. An `item` is JSON in a list, where it may share its line with others. */
export interface Entry {
  readonly kind: "text" | "json" | "item" | "comment"
  readonly text: string
  readonly line: number
}

/** Lines that begin with `% ` are kcat's own messages, and a code fence comes with pasted text. */
const comment = /^\s*(#|\/\/|% |```)/

/** Reads lines of text or JSON, a JSON array, or a dump of `kcat -J`. Values keep their bytes. */
export function readRecords(file: string, note: Note): Records {
  const bytes = readBytes(file, fileBytesMax)
  // kcat copies binary data into its JSON strings without encoding it.
  const raw = isUtf8(bytes) ? "" : Buffer.from(bytes).toString("latin1")
  return /^\{"topic":"[^"]*","partition":/m.test(raw)
    ? recordsIn(entriesIn(raw.replace(/^\xef\xbb\xbf/, ""), file), file, note, "latin1")
    : recordsIn(entriesIn(decodeFile(bytes, file), file), file, note)
}

/** Gives each note once, with the lines that it applies to. */
export function recordsIn(
  entries: Iterable<Entry>,
  file: string,
  note: Note,
  encoding: RecordSource["encoding"] = "utf8",
): Records {
  const records: Records[number][] = []
  const notes = new Map<string, Set<number>>()
  for (const { kind, text, line } of entries) {
    const source: RecordSource = {
      defaultKey: kind === "item" ? `record-${records.length + 1}` : `line-${line}`,
      encoding,
      note: (says) => cached(notes, says, () => new Set<number>()).add(line),
      refuse: (says) => refuse(file, line, says),
    }
    if (kind === "comment") source.note("skipped as a comment")
    else records.push(kind === "text" ? { key: source.defaultKey, value: text } : recordIn(text, source))
    if (kind === "text" && !text.trim().startsWith('"') && text.includes('{"'))
      source.note('sent whole, as the value. To give a key, write {"key":…,"value":…}')
    if (records.length > recordsMax) source.refuse(`expected at most ${recordsMax} records. A few dozen are enough`)
  }
  for (const [says, lines] of notes) note(`${file}, line ${joinTruncated([...lines].map(String), 3)}: ${says}`)
  return records.length > 0 ? records : refuse(file, 1, "expected records, found none")
}

function refuse(file: string, line: number, says: string): never {
  throw inputError("BAD_SPEC", file, [{ line, column: 1, says }])
}

const breaksIn = (text: string): number => text.split("\n").length - 1

function* entriesIn(all: string, file: string): Iterable<Entry> {
  function lineEnd(from: number): number {
    const newline = all.indexOf("\n", from)
    return newline < 0 ? all.length : newline
  }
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
        text = all.slice(at, lineEnd(containerAt(all, all.indexOf(opening, at)).end))
        checkJson(text, file, line)
      }
      yield* opening === "["
        ? itemsOf(text.trim(), line)
        : [{ kind: opening === "{" ? "json" : "text", text, line } as const]
    }
    at += text.length + 1
    line += breaksIn(text) + 1
  }
}

function checkJson(text: string, file: string, line: number): void {
  try {
    JSON.parse(text)
  } catch (error) {
    const [says = "", position = "0"] = (error as Error).message.split(/(?: in JSON)? at position (\d+)/)
    const before = text.slice(0, Number(position)).trimEnd()
    refuse(
      file,
      line + breaksIn(before),
      `expected JSON such as {"key":"a","value":"b"}: ${says.replaceAll(/\s+/g, " ")}`,
    )
  }
}

function* itemsOf(array: string, firstLine: number): Iterable<Entry> {
  let line = firstLine
  for (const part of containerAt(array).parts) {
    line += breaksIn(part)
    yield { kind: "item", text: part.trim(), line: line - breaksIn(part.trimStart()) }
  }
}
