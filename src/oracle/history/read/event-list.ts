// Reads a history that is one JSON or EDN list, `[event, event, …]`, one event at a time.

import { QuorateError } from "../../../support/errors.ts"
import type { NumberedEvent } from "./history.ts"
import { HistorySyntaxError } from "./limits.ts"
import type { HistorySyntax } from "./syntax.ts"
import { slideWindow } from "./text-window.ts"

/** The events of a text that is one list, which is never in memory as a whole. They are counted from 1. */
export function* readEventList(pieces: Iterable<string>, name: string, syntax: HistorySyntax): Iterable<NumberedEvent> {
  let number = 0
  let place: "before" | "within" | "after" = "before"
  try {
    for (const window of slideWindow(pieces)) {
      const { text } = window
      for (let at = syntax.skip(text, 0); at < text.length; at = syntax.skip(text, window.used)) {
        if (place === "after") throw new HistorySyntaxError("more follows after its end")
        if (place === "before" || text[at] === "]" || text[at] === ")") {
          place = place === "before" ? "within" : "after"
          window.used = at + 1
          continue
        }
        const event = syntax.read(text, number === 0 ? at : afterSeparator(syntax, text, at))
        if (event === undefined) break
        window.used = event.end
        number += 1
        yield { data: event.data, number }
      }
    }
    if (place !== "after")
      throw new HistorySyntaxError("it has no end; write one event per line, so that a truncated file can be read")
  } catch (error) {
    if (!(error instanceof HistorySyntaxError)) throw error
    const message = `expected a list with one ${syntax.event} for each event: ${error.message}`
    throw new QuorateError("BAD_HISTORY", `${name}: ${message} (at event ${number + 1})`, { cause: error })
  }
}

function afterSeparator({ separator, skip }: HistorySyntax, text: string, at: number): number {
  if (!text.startsWith(separator, at)) throw new HistorySyntaxError("a comma is missing")
  return skip(text, at + separator.length)
}
