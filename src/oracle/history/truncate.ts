// Shortens the texts of a violation, so that a report stays readable even if a response has a million records.

import { formatCount } from "../../support/text.ts"
import type { ResponseExplanation, ToldOperation } from "./report.ts"

/** How many characters stay at each end of a long text, and how many right responses are named. */
const endLength = 250
const allowedMax = 20

/** A text that people can read. A response may have a million records. */
export function truncate(text: string): string {
  if (text.length <= 3 * endLength) return text
  const between = formatCount(text.length - 2 * endLength, "character")
  return `${text.slice(0, endLength)} … (${between} more) … ${text.slice(-endLength)}`
}

const truncateOperation = ({ lines, process, request, answer }: ToldOperation): ToldOperation => ({
  lines,
  process: truncate(process),
  request: truncate(request),
  answer: truncate(answer),
})

export function truncateViolation(violation: ResponseExplanation): ResponseExplanation {
  const { part, operation, allowed, matters } = violation
  const more = allowed.length > allowedMax ? [formatCount(allowed.length - allowedMax, "other response")] : []
  return {
    ...violation,
    part: truncate(part),
    operation: truncateOperation(operation),
    allowed: [...allowed.slice(0, allowedMax).map(truncate), ...more],
    matters: matters.map(truncateOperation),
  }
}
