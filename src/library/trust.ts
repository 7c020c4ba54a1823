// What the assertions of the library do if they have found no violation, but cannot vouch for a pass.

import { assertPass } from "../report/assert.ts"
import { decide } from "../report/decide.ts"
import type { Report, ReportedDoubt } from "../report/report.ts"
import { describeDoubts, formatHeadline } from "../report/text.ts"
import { type Doubt, reportDoubt } from "../search/doubts.ts"

/** The doubts as a report has them: each with its sentence, and each sentence once. */
export function toReported(doubts: readonly Doubt[]): readonly (Doubt & ReportedDoubt)[] {
  const reported = doubts.map(reportDoubt)
  return [...new Map(reported.map((doubt) => [doubt.says, doubt])).values()]
}

/** The message of an assertion that is undecided. */
export const describeUndecided = (caller: string, report: Report): string =>
  [formatHeadline(report, `${caller} found no violation`), ...describeDoubts(report)].join("\n")

/** Ends an assertion that has found no violation. It throws unless that pass can be trusted. */
export function assertTrusted(caller: string, doubts: readonly Doubt[]): void {
  const report = decide({ faults: "search", findings: [], doubts: toReported(doubts) })
  assertPass(report, () => describeUndecided(caller, report))
}

/** For a failure under a weak setting, if the setup has Kafka's defaults. */
export const recommendation = 'Omitted settings have Kafka\'s defaults. For safe ones, add: extends: "recommended"'
