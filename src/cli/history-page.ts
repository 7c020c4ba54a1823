import { timelineOf } from "../judge/judge-history.ts"
import type { History } from "../judge/read/history.ts"
import type { HistoryReport } from "../judge/report.ts"
import type { HistoryPage } from "../page/page-data.ts"
import { meanings, textOf } from "./judge-lines.ts"

/** The page of a history that was judged. */
export function historyPage({
  history,
  report,
}: {
  readonly history: History
  readonly report: HistoryReport
}): HistoryPage {
  const { verdict, violation, undecided, leftOut } = report
  const place = history.counts === "events" ? "Event" : "Line"
  const mark = verdict === "allowed" ? "✓" : verdict === "violated" ? "✗" : "?"
  return {
    kind: "history",
    title: `${verdict} · ${history.name} · Quorate`,
    source: history.name,
    verdict: `${mark} ${verdict}: ${meanings[verdict]}`,
    says: "The operations of each client, from top to bottom",
    notes: [
      ...undecided.map(
        ({ part, line }) => `Too many states are possible for ${part} from ${place.toLowerCase()} ${line} on.`,
      ),
      ...leftOut.map(({ what, why }) => `Left out: ${what}. ${why}`),
    ],
    place,
    ...(violation && {
      impossible: {
        at: violation.line,
        says: textOf(violation.operation),
        allowed: violation.allowed,
        ...(violation.promise && { promise: violation.promise.says }),
      },
    }),
    matters: violation?.matters.flatMap(({ lines }) => lines.slice(0, 1)) ?? [],
    timeline: timelineOf(history, report),
  }
}
