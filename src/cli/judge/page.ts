import { createTimeline } from "../../oracle/history/judge-history.ts"
import { summarizeHistory } from "../../oracle/history/summary.ts"
import type { HistoryPage } from "../../page/page-data.ts"
import { formatHeadline } from "../../report/text.ts"
import {
  type CheckedHistory,
  describeAcceptance,
  describeGuarantee,
  describeOtherViolations,
  describeUnchecked,
  positionLabel,
} from "./sentences.ts"
import type { StopConditions } from "./stopping.ts"

/** The page of a history that was checked. */
export function createHistoryPage(judged: CheckedHistory, { isOverdue, cause }: StopConditions): HistoryPage {
  const { history, report } = judged
  const { verdict, violation } = report
  const timeline = createTimeline(history, report)
  return {
    kind: "history",
    title: `${verdict} · ${history.name} · Quorate`,
    source: history.name,
    verdict: formatHeadline(report, `${summarizeHistory(report)}.`),
    says: "The operations of each client, from top to bottom",
    notes: [
      ...describeGuarantee(report),
      ...describeAcceptance(report),
      ...describeOtherViolations(judged),
      ...describeUnchecked(judged),
      ...(isOverdue() ? [`${cause()}, so the operations below may end too early.`] : []),
    ],
    place: positionLabel(history),
    // The page marks the response that is `impossible`, and each operation that `matters` by the line of its request.
    ...(violation && {
      impossible: {
        at: violation.line,
        says: violation.says,
        allowed: violation.allowed,
        ...(violation.description && { property: violation.description }),
        ...(violation.anomaly && { anomaly: violation.anomaly }),
      },
    }),
    matters: violation?.matters.flatMap(({ lines }) => lines.slice(0, 1)) ?? [],
    timeline,
  }
}
