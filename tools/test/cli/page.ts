import { markOf } from "../../../src/report/decide.ts"
import { describeDoubts } from "../../../src/report/text.ts"
import { formatNumber } from "../../../src/support/text.ts"
import { markDivergence } from "../messages/divergence-lines.ts"
import {
  describeCoverage,
  describeRepeatRate,
  describeVerdict,
  formatRuleKind,
  listRemarks,
  type TestReportView,
  titles,
} from "../messages/sentences.ts"
import { createFeatureRows, featureHeads, ruleMark } from "../messages/table.ts"
import type { TestPage } from "../page/data.ts"
import { failsTest, listDivergences } from "../verdict.ts"

/** The page of a test of a live server. */
export function createTestPage(tested: TestReportView): TestPage {
  const { report } = tested
  const { verdict, system, url } = report
  return {
    kind: "test",
    title: `${verdict} · ${url} · Quorate`,
    verdict: `${markOf(verdict)} ${verdict}`,
    isBroken: verdict === "violated",
    says: describeVerdict(report),
    source: describeCoverage(tested),
    notes: [...describeDoubts(report), ...listRemarks(tested)],
    original: titles[system],
    heads: featureHeads,
    features: createFeatureRows(tested).map(({ feature, ...row }) => ({
      ...row,
      rules: feature.rules.map((rule) => ({
        ...rule,
        mark: ruleMark(rule, report),
        kind: formatRuleKind(rule, system),
        count: `${formatNumber(rule.checks)}${rule.failures === 0 ? "" : `, ${formatNumber(rule.failures)} wrong`}`,
      })),
    })),
    divergences: listDivergences(report).map((one) => {
      const { id, rule, feature, lines, expected, isKnown } = one
      const labels = [...(isKnown ? ["known"] : []), feature, formatRuleKind(rule, system)].join(", ")
      const { says, source } = rule
      return {
        id,
        mark: markDivergence(report, one),
        labels,
        says,
        source,
        lines,
        expected,
        rate: describeRepeatRate(one),
        isKnown,
        isBad: failsTest(report, one),
      }
    }),
  }
}
