// Reads a history whose events follow each other without an enclosing list, and need not keep to one line each, as in
// Jepsen's EDN files. It counts the lines, so that messages can point into the file.

import { QuorateError } from "../../../support/errors.ts"
import type { NumberedEvent } from "./history.ts"
import { HistorySyntaxError } from "./limits.ts"
import type { HistorySyntax } from "./syntax.ts"
import { slideWindow } from "./text-window.ts"

/** An event may span lines or share one, so several can have the same `line`. No two have the same `number`. */
interface PlacedEvent extends NumberedEvent {
  readonly line: number
}

/** The events of a text in which they follow each other. The last one is left out if it was cut off. */
export function* readEventSequence(
  pieces: Iterable<string>,
  name: string,
  syntax: HistorySyntax,
  onCutOff: (line: number) => void,
): Iterable<PlacedEvent> {
  /** The line at the end of the last event, and the one at the start of the next. */
  let lineBefore = 1
  let line = 1
  let number = 0
  try {
    for (const window of slideWindow(pieces)) {
      const { text, isLast } = window
      const linesUpTo = newLineCounter(text)
      for (let at = syntax.skip(text, 0); at < text.length; at = syntax.skip(text, window.used)) {
        line = lineBefore + linesUpTo(at)
        const event = syntax.read(text, at)
        if (event === undefined && isLast) onCutOff(cutLine(text.slice(at), line))
        if (event === undefined) break
        lineBefore = line + linesUpTo(event.end)
        window.used = event.end
        number = Math.max(line, number + 1)
        yield { data: event.data, number, line }
      }
    }
  } catch (error) {
    if (!(error instanceof HistorySyntaxError)) throw error
    const message = `expected one ${syntax.event} per line: ${error.message}`
    throw new QuorateError("BAD_HISTORY", `${name}:${line}: ${message}`, { cause: error })
  }
}

/**
 * Returns the line of an event that was cut off. It throws if a later line begins another event, because a missing
 * bracket makes all later events a part of this one, and that must not pass for a file that was cut off.
 */
function cutLine(rest: string, line: number): number {
  if (/\n[{#]/.test(rest)) throw new HistorySyntaxError("a bracket or a string is not closed")
  return line
}

/** Counts the ends of lines from the place of the last call on. */
function newLineCounter(text: string): (until: number) => number {
  let next = text.indexOf("\n")
  return (until) => {
    let count = 0
    for (; next !== -1 && next < until; next = text.indexOf("\n", next + 1)) count += 1
    return count
  }
}
