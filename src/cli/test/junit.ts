import type { Divergence, FeatureResult, RuleResult, TestReport } from "../../commands/test/report.ts"
import { divergenceLines } from "../../commands/test/words/divergence-lines.ts"
import { plainLook } from "../../commands/test/words/look.ts"
import { failsTest, findingText, remarks, shownFeatures, type Tested } from "../../commands/test/words/sentences.ts"

interface Case {
  readonly name: string
  readonly checks: number
  /** Absent if the case passed. */
  readonly outcome?: { readonly tag: "failure" | "error" | "skipped"; readonly message: string } | undefined
  readonly details: readonly string[]
}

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
  const all = {
    name: `quorate test ${report.url}`,
    ...countsOf(suites.flatMap(({ cases }) => cases)),
    time: report.seconds.toFixed(3),
  }
  const body = suites.flatMap(({ name, cases }) =>
    element(
      "testsuite",
      { name, ...countsOf(cases) },
      cases.flatMap((one) => caseLines(one, name)),
    ),
  )
  return ['<?xml version="1.0" encoding="UTF-8"?>', ...element("testsuites", all, body), ""].join("\n")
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

function countsOf(cases: readonly Case[]): Attributes {
  const count = (tag: string): number => cases.filter(({ outcome }) => outcome?.tag === tag).length
  return { tests: cases.length, failures: count("failure"), errors: count("error"), skipped: count("skipped") }
}

function caseLines({ name, checks, outcome, details }: Case, classname: string): readonly string[] {
  const tag = outcome?.tag ?? "system-out"
  const attributes = outcome === undefined ? {} : { message: outcome.message }
  const inner = `<${opening(tag, attributes)}>${escaped(details.join("\n"))}</${tag}>`
  const isPlain = outcome === undefined && details.length === 0
  return element("testcase", { classname, name, assertions: checks }, isPlain ? [] : [inner])
}

type Attributes = Readonly<Record<string, string | number>>

const element = (tag: string, attributes: Attributes, inner: readonly string[]): readonly string[] =>
  inner.length === 0
    ? [`<${opening(tag, attributes)}/>`]
    : [`<${opening(tag, attributes)}>`, ...inner.map((line) => `  ${line}`), `</${tag}>`]

const opening = (tag: string, attributes: Attributes): string =>
  [tag, ...Object.entries(attributes).map(([name, value]) => `${name}="${escaped(String(value))}"`)].join(" ")

/** XML has no way to write most control characters, half a surrogate pair, U+FFFE or U+FFFF. */
const escaped = (text: string): string =>
  text
    .replaceAll(/[^\P{Cc}\n]|[\p{Cs}\ufffe\uffff]/gu, "\ufffd")
    .replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`)
