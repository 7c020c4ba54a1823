import { divergenceLines } from "../../commands/test/messages/divergence-lines.ts"
import { plainLook } from "../../commands/test/messages/look.ts"
import { failsTest, findingText, remarks, shownFeatures, type Tested } from "../../commands/test/messages/sentences.ts"
import type { Divergence, FeatureResult, RuleResult, TestReport } from "../../commands/test/report.ts"
import { type Case, junitXml } from "../print/junit.ts"

/** A suite for each feature, and a case for each rule. Only what fails the test fails here. */
export function junitText(tested: Tested): string {
  const { report } = tested
  const suites = [
    ...shownFeatures(tested).map((feature) => ({
      name: `${report.system}.${feature.name}`,
      cases: feature.rules.map((rule) => caseOf(rule, feature, report)),
    })),
    ...unfinished(tested),
  ]
  return junitXml(`quorate test ${report.url}`, report.seconds, suites)
}

function caseOf(rule: RuleResult, feature: FeatureResult, { divergences, system }: TestReport): Case {
  const found = divergences.filter((one) => one.rule.name === rule.name)
  const details = found.flatMap((one) => divergenceLines(one, system, { ...plainLook, isVerbose: true }))
  return { name: rule.name, checks: rule.checks, outcome: outcomeOf(rule, feature, found), details }
}

function outcomeOf(rule: RuleResult, { status, reason }: FeatureResult, found: readonly Divergence[]): Case["outcome"] {
  if (found.some(failsTest)) return { tag: "failure", message: rule.says }
  if (found.some(({ isKnown }) => isKnown)) return { tag: "skipped", message: "known divergence" }
  if (rule.checks > 0 || found.length > 0) return undefined
  return { tag: "skipped", message: reason === undefined ? "never checked" : `${status}: ${reason}` }
}

/** A reader of this file alone must not take a test that proves little for one that passed. */
function unfinished(tested: Tested): readonly { readonly name: string; readonly cases: readonly Case[] }[] {
  const { report } = tested
  if (report.verdict === "passed" || report.verdict === "violated") return []
  const outcome = { tag: "error", message: findingText(report) } as const
  return [{ name: report.system, cases: [{ name: report.verdict, checks: 0, outcome, details: remarks(tested) }] }]
}
