// The sentences that every command and assertion prints about a report. Timelines and tables stay with their commands.

import { unreachable } from "../support/errors.ts"
import { formatCount } from "../support/text.ts"
import { markOf } from "./decide.ts"
import { weakSettings } from "./losses.ts"
import type { Cause, Judged, Report } from "./report.ts"

/** The line with the verdict. A pass counts the unfixed bugs that it has hit. */
export function formatHeadline({ verdict, tolerated }: Pick<Report, "verdict" | "tolerated">, says: string): string {
  const unfixed = new Set(
    tolerated.flatMap(({ because, cause }) =>
      because === "unfixed-bug" && cause.kind === "known-bug" ? cause.id : [],
    ),
  )
  const isCounted = markOf(verdict) === "✓" && unfixed.size > 0
  const bugs = isCounted ? `, apart from ${formatCount(unfixed.size, "known bug")} that no release fixes` : ""
  return `${markOf(verdict)} ${verdict}: ${says}${bugs}`
}

/** Says whether Kafka's guarantee covers a case. */
export function describeCause(cause: Cause): string {
  switch (cause.kind) {
    case "within-guarantee":
      return "No setting and no known bug explains this."
    case "weak-setting":
      return `Kafka's guarantee does not cover this: ${weakSettings[cause.loss].says}.`
    case "beyond-guarantee":
      return `Kafka's guarantee does not cover this: ${cause.bound}.`
    case "known-bug":
      return `This is the known bug ${cause.id}, which ${cause.fixedIn ?? "no release"} fixes.`
    default:
      return unreachable(cause)
  }
}

/** The cause of a violation, what helps, and the line that accepts it. */
export const describeRemedies = ({ cause, fix, accept }: Judged): readonly string[] => [
  ...(cause.kind === "within-guarantee" ? [] : [describeCause(cause)]),
  ...(fix === undefined ? [] : [`${fix}.`]),
  ...(accept === undefined ? [] : [`To accept it, add: ${accept}`]),
]

/** The bounds within which a pass holds. */
export function describeBounds({ tolerated }: Pick<Report, "tolerated">): readonly string[] {
  const bounds = tolerated.flatMap(({ because, cause }) =>
    because === "beyond-guarantee" && cause.kind === "beyond-guarantee" ? cause.bound : [],
  )
  return [...new Set(bounds)].map((bound) => `Some faults were beyond Kafka's guarantee: ${bound}.`)
}

export const describeDoubts = ({ doubts }: Pick<Report, "doubts">): readonly string[] =>
  doubts.map(({ says }) => `But ${says}.`)
