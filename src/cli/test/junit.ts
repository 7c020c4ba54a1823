import { formatDivergence } from "../../commands/test/messages/divergence-lines.ts"
import {
  describeVerdict,
  failsTest,
  listRemarks,
  selectShownFeatures,
  type TestReportView,
} from "../../commands/test/messages/sentences.ts"
import { plainStyle } from "../../commands/test/messages/style.ts"
import type { Divergence, FeatureResult, RuleResult, TestReport } from "../../commands/test/report.ts"
import { formatJunitXml, type JunitCase } from "../print/junit.ts"

/** A suite for each feature, and a case for each rule. Only what fails the test fails here. */
export function formatJunit(tested: TestReportView): string {
  const { report } = tested
  const suites = [
    ...selectShownFeatures(tested).map((feature) => ({
      name: `${report.system}.${feature.name}`,
      cases: feature.rules.map((rule) => createCase(rule, feature, report)),
    })),
    ...createUnfinishedSuites(tested),
  ]
  return formatJunitXml(`quorate test ${report.url}`, report.seconds, suites)
}

function createCase(rule: RuleResult, feature: FeatureResult, { divergences, system }: TestReport): JunitCase {
  const found = divergences.filter((one) => one.rule.name === rule.name)
  const details = found.flatMap((one) => formatDivergence(one, system, { ...plainStyle, isVerbose: true }))
  return { name: rule.name, checks: rule.checks, outcome: outcomeOf(rule, feature, found), details }
}

function outcomeOf(
  rule: RuleResult,
  { status, reason }: FeatureResult,
  found: readonly Divergence[],
): JunitCase["outcome"] {
  if (found.some(failsTest)) return { tag: "failure", message: rule.says }
  if (found.some(({ isKnown }) => isKnown)) return { tag: "skipped", message: "known divergence" }
  if (rule.checks > 0 || found.length > 0) return undefined
  return { tag: "skipped", message: reason === undefined ? "never checked" : `${status}: ${reason}` }
}

/** A reader of this file alone must not take a test that proves little for one that passed. */
function createUnfinishedSuites(
  tested: TestReportView,
): readonly { readonly name: string; readonly cases: readonly JunitCase[] }[] {
  const { report } = tested
  if (report.verdict === "passed" || report.verdict === "violated") return []
  const outcome = { tag: "error", message: describeVerdict(report) } as const
  return [{ name: report.system, cases: [{ name: report.verdict, checks: 0, outcome, details: listRemarks(tested) }] }]
}
