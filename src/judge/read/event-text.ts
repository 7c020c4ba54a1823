import { QuorateError } from "../../errors.ts"
import type { NumberedEvent } from "./history.ts"

/** How the events of a text are written. */
export interface Syntax {
  /** One event in words. */
  readonly event: string
  /** Throws where the text is wrong. */
  parse(text: string): unknown
  isComment(line: string): boolean
}

export const json: Syntax = {
  event: "JSON object",
  parse: (text) => JSON.parse(text) as unknown,
  isComment: () => false,
}

/**
 * The events of a text with one event a line. A last line that was cut off is left out, since a program that records can be
 * killed while it writes.
 */
export function* parsedLines(
  lines: Iterable<unknown>,
  name: string,
  syntax: Syntax,
  onCutOff: (number: number) => void,
): Iterable<NumberedEvent> {
  let number = 0
  let wrong: { readonly number: number; readonly line: string; readonly error: QuorateError } | undefined
  for (const line of lines) {
    number += 1
    if (typeof line === "string" && (line.trim() === "" || syntax.isComment(line))) continue
    if (wrong !== undefined) throw wrong.error
    const parsed = typeof line === "string" ? parsedLine(line, `${name}:${number}`, syntax) : line
    if (parsed instanceof QuorateError) wrong = { number, line: String(line), error: parsed }
    else yield { data: parsed, number }
  }
  if (wrong === undefined) return
  if (unclosed(wrong.line) <= 0) throw wrong.error
  onCutOff(wrong.number)
}

function parsedLine(line: string, place: string, { parse, event }: Syntax): unknown {
  try {
    return parse(line)
  } catch (error) {
    const isOpen = /^\s*\{\s*$/.test(line)
    const why = isOpen ? "the object goes on in the next line; jq -c . puts each into one" : reasonOf(error)
    return new QuorateError("BAD_HISTORY", `${place}: expected one ${event} a line: ${why}`, { cause: error })
  }
}

const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** How many texts, objects and lists are open at the end of a text. It is negative where more are closed than opened. */
export function unclosed(text: string): number {
  const rest = text.replaceAll(/"(?:[^"\\]|\\.)*"|\\./g, "")
  const open = rest.replaceAll(/[^{[(]/g, "").length
  return rest.includes('"') ? open + 1 : open - rest.replaceAll(/[^}\])]/g, "").length
}

/** The events in one list. */
export function parsedArray(
  lines: Iterable<string>,
  name: string,
  { parse, event }: Syntax = json,
): readonly unknown[] {
  const text = [...lines].join("\n")
  try {
    return parse(text) as readonly unknown[]
  } catch (error) {
    const isCutOff = unclosed(text) > 0
    const why = isCutOff ? "it has no end; write one a line, which can be read up to there" : reasonOf(error)
    throw new QuorateError("BAD_HISTORY", `${name}: expected a list with one ${event} for each event: ${why}`, {
      cause: error,
    })
  }
}
