import { QuorateError } from "../../../support/errors.ts"
import { formatNumber } from "../../../support/text.ts"
import type { NumberedEvent } from "./history.ts"
import { isUnclosed, parsedLine } from "./json.ts"
import { BadText } from "./limits.ts"

/** The most characters of blank lines in a row. */
const blanksMax = 1_000_000

/**
 * The events of lines of JSON. A program may give objects in place of lines. A last line that was cut off is left out, since
 * a program that records can be killed while it writes.
 */
export function* eventsOfLines(
  lines: Iterable<unknown>,
  name: string,
  onCutOff: (number: number) => void,
  isWanted?: (number: number) => boolean,
): Iterable<NumberedEvent> {
  let number = 1
  let blanks = 0
  let open: { readonly number: number; readonly error: BadText } | undefined
  try {
    for (const line of lines) {
      if (typeof line === "string" && line.trim() === "") {
        blanks += line.length + 1
        if (blanks > blanksMax) throw new BadText(`found more than ${formatNumber(blanksMax)} blanks in a row`)
      } else {
        if (open !== undefined) throw open.error
        blanks = 0
        const isRead = isWanted === undefined || isWanted(number)
        const data = isRead && typeof line === "string" ? dataIn(line) : line
        if (data instanceof BadText) open = { number, error: data }
        else if (isRead) yield { data, number }
      }
      number += 1
    }
  } catch (error) {
    if (!(error instanceof BadText)) throw error
    const says = `expected one JSON object per line: ${error.message}`
    throw new QuorateError("BAD_HISTORY", `${name}:${open?.number ?? number}: ${says}`, { cause: error })
  }
  if (open !== undefined) onCutOff(open.number)
}

/** Returns the error of a line that may have been cut off, and throws others. */
function dataIn(line: string): unknown {
  try {
    return parsedLine(line)
  } catch (error) {
    if (!isUnclosed(line)) throw error
    return line.trim() === "{"
      ? new BadText("the object continues on the next line; jq -c . puts each on one line")
      : error
  }
}
