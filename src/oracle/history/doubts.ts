// Lists why a history without a certain violation does not pass.

import type { ReportedDoubt } from "../../report/report.ts"
import { formatNumber } from "../../support/text.ts"
import type { ImpossibleResponse } from "./checker.ts"
import type { History } from "./read/history.ts"
import type { HistoryReport } from "./report.ts"

/** What a check has left open. All lines are numbers of events. */
export interface OpenQuestions extends Pick<HistoryReport, "undecided" | "leftOut" | "stoppedAt"> {
  /** The responses that look impossible, but that a skipped operation or a line which does not fit the format may explain. */
  readonly uncertain: readonly ImpossibleResponse[]
  /** The first line that was left out because it does not fit the format, or Infinity. */
  readonly firstMisfit: number
  /** Whether something was written, and no read could have shown its loss. */
  readonly isUnread: boolean
}

export function listDoubts(history: History, open: OpenQuestions): readonly ReportedDoubt[] {
  const { uncertain, stoppedAt, undecided, firstMisfit, leftOut, isUnread } = open
  const unit = history.counts === "events" ? "event" : "line"
  const place = (number: number, origin = history.originOf?.(number) ?? number): string =>
    `${unit} ${formatNumber(origin)}`
  const doubts: ReportedDoubt[] = []
  const add = (kind: string, says: string): unknown => doubts.push({ kind, says })
  for (const { line, explainedBy: skipped } of uncertain.slice(0, 1)) {
    const what = skipped ? `${skipped.f} in ${place(skipped.request, skipped.origin)}` : place(firstMisfit)
    add("skipped", `${what} was skipped, and may explain the impossible response in ${place(line)}`)
  }
  if (stoppedAt !== undefined) add("stopped", "the check was stopped before its end")
  else
    for (const { part, line } of undecided)
      add("tooManyStates", `too many states are possible for ${part} from ${place(line)} on`)
  if (Number.isFinite(firstMisfit) && uncertain.length === 0)
    add("damaged", `${place(firstMisfit)} does not fit the format, and may hide a violation`)
  for (const { what, isDoubt } of leftOut) if (isDoubt) add("damaged", `${what} could not be checked`)
  if (isUnread)
    add("unread", "nobody read what was written, so a loss would not show. End the history with a final read")
  return doubts
}
