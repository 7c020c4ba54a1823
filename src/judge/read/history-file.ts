import { edn, isEdn } from "../jepsen/edn.ts"
import { jepsenHistory } from "../jepsen/import.ts"
import { isJepsenOperation } from "../jepsen/operation.ts"
import { json, parsedArray, type Syntax } from "./event-text.ts"
import { type History, historyOf, historyOfLines, remembered } from "./history.ts"
import { linesOfFile } from "./text-lines.ts"

/** Who wrote a history: a recorder in our own format, or Jepsen. */
export const historyFormats = ["quorate", "jepsen"] as const
export type HistoryFormat = (typeof historyFormats)[number]

/**
 * The history in a file, with one event a line or with a list of events. Standard input (`-`) is kept in memory; a file is
 * read again where needed. Without a format, the first event shows it.
 */
export function historyInFile(path: string, { format }: { readonly format?: HistoryFormat } = {}): History {
  const name = path === "-" ? "standard input" : path
  const lines = path === "-" ? remembered(linesOfFile(path)) : () => linesOfFile(path)
  const syntax = isEdn(lines()) ? edn : json
  const history = eventsIn(name, lines, syntax)
  const isJepsen = format === undefined ? syntax === edn || isJepsenOperation(firstOf(history)) : format === "jepsen"
  return isJepsen ? jepsenHistory(history) : history
}

function eventsIn(name: string, lines: () => Iterable<string>, syntax: Syntax): History {
  for (const line of lines())
    if (/^\s*[[(]/.test(line)) return { ...historyOf(parsedArray(lines(), name, syntax), name), counts: "events" }
    else if (line.trim() !== "" && !syntax.isComment(line)) break
  return historyOfLines(name, lines, syntax)
}

function firstOf({ events }: History): unknown {
  for (const { data } of events()) return data
  return undefined
}
