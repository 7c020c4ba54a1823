import { markOf } from "../../commands/test/messages/divergence-lines.ts"
import {
  effortText,
  failsTest,
  findingText,
  inOrder,
  kindText,
  rateText,
  remarks,
  type Tested,
  titles,
  verdictMarks,
} from "../../commands/test/messages/sentences.ts"
import { featureHeads, featureRows, ruleMark } from "../../commands/test/messages/table.ts"
import type { TestPage } from "../../page/test-page-data.ts"
import { formatNumber } from "../../support/text.ts"

/** The page of a test of a live server. */
export function testPage(tested: Tested): TestPage {
  const { report } = tested
  const { verdict, system, url } = report
  return {
    kind: "test",
    title: `${verdict} · ${url} · Quorate`,
    verdict: `${verdictMarks[verdict]} ${verdict}`,
    isBroken: verdict === "violated",
    says: findingText(report),
    source: effortText(tested),
    notes: remarks(tested),
    original: titles[system],
    heads: featureHeads,
    features: featureRows(tested).map(({ feature, ...row }) => ({
      ...row,
      rules: feature.rules.map((rule) => ({
        ...rule,
        mark: ruleMark(rule),
        kind: kindText(rule, system),
        count: `${formatNumber(rule.checks)}${rule.failures === 0 ? "" : `, ${formatNumber(rule.failures)} wrong`}`,
      })),
    })),
    divergences: inOrder(report).map((one) => {
      const { id, rule, feature, lines, expected, isKnown } = one
      const labels = [...(isKnown ? ["known"] : []), feature, kindText(rule, system)].join(", ")
      const { says, source } = rule
      return {
        id,
        mark: markOf(one),
        labels,
        says,
        source,
        lines,
        expected,
        rate: rateText(one),
        isKnown,
        isBad: failsTest(one),
      }
    }),
  }
}
