import type { History } from "../../oracle/history/read/history.ts"
import type { HistoryReport, HistoryViolation, ToldOperation } from "../../oracle/history/report.ts"
import { formatNumber } from "../../support/text.ts"

/** A history with its verdict. */
export interface CheckedHistory {
  readonly history: History
  readonly report: HistoryReport
  /** What has stopped the work, if anything has. */
  readonly cause: string
}

/** What a verdict on a history means. */
export const meanings = {
  allowed: "a correct system can return these responses.",
  violated: "no correct system returns these responses.",
  undecided: "no definite violation was found, but not everything could be checked.",
  unreached: "there is no response to check, or no operation succeeded.",
} as const satisfies Record<HistoryReport["verdict"], string>

export const marks = { allowed: "✓", violated: "✗", undecided: "?", unreached: "?" } as const

/** What the numbers of a history count. */
export const positionLabel = ({ counts }: History): string => (counts === "events" ? "Event" : "Line")

/** An operation in a sentence. */
export const describeOperation = ({ process, request, answer }: ToldOperation): string =>
  `client ${process} ${request} → ${answer}`

/** The impossible response in a sentence. */
export const describeViolation = ({ operation, matters }: HistoryViolation): string =>
  matters.length === 0
    ? "this response is impossible. There was no time left to explain it."
    : describeOperation(operation)

/** One entry for each further kind of violation. */
export const describeOtherViolations = ({ history, report }: CheckedHistory): readonly string[] =>
  (report.others ?? []).map((one) => {
    const names = [one.promise?.name, one.anomaly && `Jepsen: ${one.anomaly}`].filter(Boolean).join("; ")
    return `Also ${positionLabel(history).toLowerCase()} ${one.line}${names && ` (${names})`}: ${describeViolation(one)}`
  })

/** What was not checked, and why. */
export function describeUnchecked({ history, report, cause }: CheckedHistory): readonly string[] {
  const { stoppedAt, undecided, leftOut } = report
  const place = positionLabel(history).toLowerCase()
  const when = stoppedAt
    ? `after ${place} ${formatNumber(stoppedAt)} was read`
    : "before the first operation was checked"
  return [
    ...(stoppedAt === undefined ? [] : [`${cause} ${when}.`]),
    ...undecided.map(({ part, line }) =>
      stoppedAt === undefined
        ? `Too many states are possible for ${part} from ${place} ${line} on.`
        : `${part} is not decided from ${place} ${line} on.`,
    ),
    ...leftOut.map(({ what, why }) => `Not checked: ${what}. ${why}`),
  ]
}
