import { createTimeline } from "../../oracle/history/judge-history.ts"
import type { HistoryPage } from "../../page/page-data.ts"
import {
  type CheckedHistory,
  describeOtherViolations,
  describeUnchecked,
  describeViolation,
  marks,
  meanings,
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
    verdict: `${marks[verdict]} ${verdict}: ${meanings[verdict]}`,
    says: "The operations of each client, from top to bottom",
    notes: [
      ...describeOtherViolations(judged),
      ...describeUnchecked(judged),
      ...(isOverdue() ? [`${cause()}, so the operations below may end too early.`] : []),
    ],
    place: positionLabel(history),
    ...(violation && {
      impossible: {
        at: violation.line,
        says: describeViolation(violation),
        allowed: violation.allowed,
        ...(violation.promise && { property: violation.promise.says }),
        ...(violation.anomaly && { anomaly: violation.anomaly }),
      },
    }),
    matters: violation?.matters.flatMap(({ lines }) => lines.slice(0, 1)) ?? [],
    timeline,
  }
}
