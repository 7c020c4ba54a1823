// Opens a history file, and detects its layout from the start of its text: JSON or EDN, one list or a sequence of
// events, and our format or Jepsen's. Later events are parsed only when the returned `History` is read.

import { QuorateError } from "../../support/errors.ts"
import { checkOptionNames } from "../../support/known-options.ts"
import { edn, isEdn } from "./jepsen/edn.ts"
import { importJepsenHistory } from "./jepsen/import.ts"
import { isJepsenOperation } from "./jepsen/operation.ts"
import { readEventList } from "./read/event-list.ts"
import { readEventSequence } from "./read/event-sequence.ts"
import { readFileText } from "./read/file-text.ts"
import { type History, historyOfLines, historyWithEnd } from "./read/history.ts"
import { json } from "./read/json.ts"
import { HistorySyntaxError, ReadingStoppedError } from "./read/limits.ts"
import type { HistorySyntax } from "./read/syntax.ts"
import { slideWindow, splitLines } from "./read/text-window.ts"

/** Who wrote a history: a recorder in our own format, or Jepsen. */
export const historyFormats = ["quorate", "jepsen"] as const
export type HistoryFormat = (typeof historyFormats)[number]

export interface HistoryFileOptions {
  /** By default, the format is detected from the first event. */
  readonly format?: HistoryFormat | undefined
  /** Ends all reading of the file, also the wait for a pipe. Then the verdict is `undecided`, unless something was found. */
  readonly shouldStop?: () => boolean
}

type Text = () => Iterable<string>

/** Reads a history from a file, a pipe, or standard input (`-`). It may have one event per line, or an array of events. */
export function historyInFile(path: string, options: HistoryFileOptions = {}): History {
  const { format, shouldStop = () => false } = checkOptionNames("historyInFile", options, {
    format: true,
    shouldStop: true,
  })
  if (format !== undefined && !historyFormats.includes(format))
    throw new QuorateError("USAGE", `historyInFile: format: expected ${historyFormats.join(" or ")}, found ${format}`)
  const name = path === "-" ? "standard input" : path
  const { text, verify } = readFileText(path, name, shouldStop)
  try {
    const { syntax, isList } = detectLayout(text)
    const history = { ...(isList ? openList : openSequence)(text, name, syntax), verify }
    const isJepsen = format === undefined ? syntax === edn || isJepsenOperation(firstOf(history)) : format === "jepsen"
    return isJepsen ? importJepsenHistory(history) : history
  } catch (error) {
    // A stop is thrown again when the history is read, where it becomes the verdict `undecided`.
    if (!(error instanceof ReadingStoppedError)) throw error
    return {
      name,
      events: () => {
        throw error
      },
    }
  }
}

/**
 * Reads until the first character that is neither a blank nor an opening bracket. A text that has none, or cannot be
 * read, counts as a sequence of events, whose reader then says what is wrong.
 */
function detectLayout(text: Text): { readonly syntax: HistorySyntax; readonly isList: boolean } {
  let syntax = json
  try {
    for (const { text: start, isLast } of slideWindow(text())) {
      syntax = isEdn(start) ? edn : json
      const rest = start.slice(syntax.skip(start, 0))
      if (isLast || /[^[({\s]/.test(rest)) return { syntax, isList: /^[[(]/.test(rest) }
    }
  } catch (error) {
    if (!(error instanceof HistorySyntaxError)) throw error
  }
  return { syntax, isList: false }
}

const openList = (text: Text, name: string, syntax: HistorySyntax): History => ({
  name,
  counts: "events",
  events: () => readEventList(text(), name, syntax),
})

function openSequence(text: Text, name: string, syntax: HistorySyntax): History {
  if (syntax === json) return historyOfLines(name, () => splitLines(text()))
  const history = historyWithEnd(name, (onCutOff) => readEventSequence(text(), name, syntax, onCutOff))
  const [first, second] = readEventSequence(text(), name, syntax, () => undefined)
  // If the first two events share a line, line numbers cannot tell them apart, so messages count events.
  return second !== undefined && second.line === first?.line ? { ...history, counts: "events" } : history
}

function firstOf({ events }: History): unknown {
  const [first] = events()
  return first?.data
}
