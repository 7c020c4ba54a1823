import { markOf } from "../../commands/test/messages/divergence-lines.ts"
import {
  describeCoverage,
  describeRepeatRate,
  describeVerdict,
  failsTest,
  formatRuleKind,
  listRemarks,
  sortDivergences,
  type TestReportView,
  titles,
  verdictMarks,
} from "../../commands/test/messages/sentences.ts"
import { createFeatureRows, featureHeads, ruleMark } from "../../commands/test/messages/table.ts"
import type { TestPage } from "../../page/test-page-data.ts"
import { formatNumber } from "../../support/text.ts"

/** The page of a test of a live server. */
export function createTestPage(tested: TestReportView): TestPage {
  const { report } = tested
  const { verdict, system, url } = report
  return {
    kind: "test",
    title: `${verdict} · ${url} · Quorate`,
    verdict: `${verdictMarks[verdict]} ${verdict}`,
    isBroken: verdict === "violated",
    says: describeVerdict(report),
    source: describeCoverage(tested),
    notes: listRemarks(tested),
    original: titles[system],
    heads: featureHeads,
    features: createFeatureRows(tested).map(({ feature, ...row }) => ({
      ...row,
      rules: feature.rules.map((rule) => ({
        ...rule,
        mark: ruleMark(rule),
        kind: formatRuleKind(rule, system),
        count: `${formatNumber(rule.checks)}${rule.failures === 0 ? "" : `, ${formatNumber(rule.failures)} wrong`}`,
      })),
    })),
    divergences: sortDivergences(report).map((one) => {
      const { id, rule, feature, lines, expected, isKnown } = one
      const labels = [...(isKnown ? ["known"] : []), feature, formatRuleKind(rule, system)].join(", ")
      const { says, source } = rule
      return {
        id,
        mark: markOf(one),
        labels,
        says,
        source,
        lines,
        expected,
        rate: describeRepeatRate(one),
        isKnown,
        isBad: failsTest(one),
      }
    }),
  }
}
