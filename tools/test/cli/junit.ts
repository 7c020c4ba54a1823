import type { JunitInput } from "../../../src/cli/print/junit-report.ts"
import { formatDivergence } from "../messages/divergence-lines.ts"
import { listRemarks, selectShownFeatures, type TestReportView } from "../messages/sentences.ts"
import { plainStyle } from "../messages/style.ts"
import type { TestFinding } from "../report.ts"

/** A suite for each feature, and a case for each rule. */
export function toJunitInput(tested: TestReportView): JunitInput<TestFinding> {
  const { report } = tested
  const describe = (one: TestFinding): readonly string[] =>
    formatDivergence(one, report, { ...plainStyle, isVerbose: true })
  return {
    name: report.system,
    report: { ...report, notes: listRemarks(tested) },
    seconds: report.seconds,
    cases: selectShownFeatures(tested).flatMap(({ name: feature, status, reason, rules }) =>
      rules.map(({ name, checks }) => ({
        name,
        checks,
        suite: `${report.system}.${feature}`,
        skipped: checks > 0 ? undefined : reason === undefined ? "never checked" : `${status}: ${reason}`,
      })),
    ),
    describe,
    describeTolerated: describe,
  }
}
