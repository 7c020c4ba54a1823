import { QuorateError } from "../../../support/errors.ts"
import { formatNumber } from "../../../support/text.ts"
import type { NumberedEvent } from "./history.ts"
import { isUnclosed, parseLine } from "./json.ts"
import { HistorySyntaxError } from "./limits.ts"

/** The most characters of blank lines in a row. */
const blanksMax = 1_000_000

/**
 * The events of lines of JSON. A program may give objects in place of lines. A last line that was cut off is left out, since
 * a program that records can be killed while it writes.
 */
export function* readEventLines(
  lines: Iterable<unknown>,
  name: string,
  onCutOff: (number: number) => void,
  isWanted?: (number: number) => boolean,
): Iterable<NumberedEvent> {
  let number = 1
  let blanks = 0
  /**
   * A line with an unclosed bracket or string. It is an error if another line follows, and was cut off if none does.
   */
  let open: { readonly number: number; readonly error: HistorySyntaxError } | undefined
  try {
    for (const line of lines) {
      if (typeof line === "string" && line.trim() === "") {
        blanks += line.length + 1
        if (blanks > blanksMax)
          throw new HistorySyntaxError(`found more than ${formatNumber(blanksMax)} blanks in a row`)
      } else {
        if (open !== undefined) throw open.error
        blanks = 0
        const isRead = isWanted === undefined || isWanted(number)
        const data = isRead && typeof line === "string" ? tryParseLine(line) : line
        if (data instanceof HistorySyntaxError) open = { number, error: data }
        else if (isRead) yield { data, number }
      }
      number += 1
    }
  } catch (error) {
    if (!(error instanceof HistorySyntaxError)) throw error
    const message = `expected one JSON object per line: ${error.message}`
    throw new QuorateError("BAD_HISTORY", `${name}:${open?.number ?? number}: ${message}`, { cause: error })
  }
  if (open !== undefined) onCutOff(open.number)
}

/** Returns the error of a line that may have been cut off, and throws others. */
function tryParseLine(line: string): unknown {
  try {
    return parseLine(line)
  } catch (error) {
    if (!isUnclosed(line)) throw error
    return line.trim() === "{"
      ? new HistorySyntaxError("the object continues on the next line; jq -c . puts each on one line")
      : error
  }
}
