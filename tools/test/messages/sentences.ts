// The sentences of a test's report, shared by its different formats.

import { formatBuild } from "../../../src/support/build-id.ts"
import { formatCount, formatList, formatNumber } from "../../../src/support/text.ts"
import type { StrictRule } from "../../strict/core/rule.ts"
import type { TestOptions } from "../options.ts"
import type { Divergence, FeatureResult, TestReport, VersionUse } from "../report.ts"
import { listDivergences } from "../verdict.ts"

/** A report, and the options that say which of its parts matter. */
export interface TestReportView extends Pick<TestOptions, "features" | "replay"> {
  readonly report: TestReport
}

export const titles = { kafka: "Kafka", zookeeper: "ZooKeeper" } as const

export const formatRuleKind = ({ kind }: StrictRule, system: TestReport["system"]): string =>
  kind === "guarantee" ? kind : `as ${titles[system]} does it`

/** "2 guarantees" and "1 convention", as far as new divergences break any. */
function describeViolatedRules(divergences: readonly Divergence[]): readonly string[] {
  return (["guarantee", "convention"] as const).flatMap((kind) => {
    const fresh = divergences.filter(({ rule, isKnown }) => rule.kind === kind && !isKnown)
    return fresh.length === 0 ? [] : [formatCount(new Set(fresh.map(({ rule }) => rule.name)).size, kind)]
  })
}

const countKnown = (divergences: readonly Divergence[]): number => divergences.filter(({ isKnown }) => isKnown).length

const limits: Partial<Record<TestReport["verdict"], string>> = {
  undecided: " so far, but the test did not finish",
  unreached: " so far, but some features were not checked",
}

/** What follows the verdict. */
export function describeVerdict(report: TestReport): string {
  const { url, verdict } = report
  const divergences = listDivergences(report)
  const broken = formatList(describeViolatedRules(divergences))
  const known = countKnown(divergences)
  let found = broken
  if (verdict !== "violated") found = broken === "" ? "no rule" : `no guarantee and ${broken}`
  const apart = known === 0 ? "" : ` apart from ${formatCount(known, "known divergence")}`
  return `${url} violates ${found}${apart}${limits[verdict] ?? ""}`
}

export const countCheckedRules = ({ rules }: FeatureResult): number => rules.filter(({ checks }) => checks > 0).length

export const sum = (counts: readonly number[]): number => counts.reduce((all, one) => all + one, 0)

/** What the verdict rests on. */
export function describeCoverage({ report, replay }: TestReportView): string {
  const { server, seed, runs, requests, seconds, features } = report
  const all = sum(features.map(({ rules }) => rules.length))
  const work =
    replay === undefined
      ? `seed ${seed}, ${formatBuild()}, ${formatCount(runs, "run")}`
      : formatCount(runs, "saved case")
  const time = seconds < 10 ? seconds.toFixed(1) : Math.round(seconds)
  const checked = sum(features.map(countCheckedRules))
  return `Checked ${checked} of ${all} rules on ${server}: ${work}, ${formatCount(requests, "request")}, ${time} s`
}

export const isAsked = ({ features, replay }: TestReportView, { name }: FeatureResult): boolean =>
  replay === undefined && (features?.includes(name) ?? true)

/** The features that the user chose, and others that were checked on the way. */
export const selectShownFeatures = (tested: TestReportView): readonly FeatureResult[] =>
  tested.report.features.filter(
    (one) => isAsked(tested, one) || countCheckedRules(one) > 0 || one.status === "diverges",
  )

/** What a feature lacks, or which divergences it has. */
export function describeFeature({ name, status, reason }: FeatureResult, report: TestReport): string {
  const own = listDivergences(report).filter(({ feature }) => feature === name)
  const known = countKnown(own)
  const why = status === "not offered" ? `lacks ${reason}` : reason
  return [...describeViolatedRules(own), known > 0 && `${known} known`, why].filter(Boolean).join(", ")
}

/** `undefined` if the divergence showed every time. */
export function describeRepeatRate({ repeats, calls }: Divergence): string | undefined {
  if (calls === undefined || repeats === undefined || repeats.shown === repeats.tries) return undefined
  return `Intermittent: ${repeats.shown} of ${formatCount(repeats.tries, "repeat")} reproduced it.`
}

/** What limits the verdict, and what the test has left behind. */
export function listRemarks(tested: TestReportView): readonly string[] {
  const { stoppedBy, features, versions, notSeen, leftovers, notes } = tested.report
  const unchecked = features
    .filter((one) => isAsked(tested, one) && countCheckedRules(one) > 0)
    .flatMap(({ rules }) => rules.filter(({ checks }) => checks === 0).map(({ name }) => name))
  const naming = (label: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${label}: ${names.join(", ")}`]
  return [
    ...(stoppedBy === "budget" ? ["The time budget ran out. A longer budget checks more."] : []),
    ...naming("Never checked", unchecked),
    ...(versions.length === 0 || tested.replay !== undefined ? [] : [describeVersions(versions)]),
    ...naming(tested.replay === undefined ? "Known, but not seen" : "Not reproduced", notSeen),
    ...notes,
    ...naming("Could not be removed from the server", truncateList(leftovers)),
  ]
}

/** A server that cannot delete keeps a topic of each run. */
const truncateList = (names: readonly string[]): readonly string[] =>
  names.length > 4 ? [...names.slice(0, 3), `and ${names.length - 3} more (--json lists all)`] : names

function describeVersions(versions: readonly VersionUse[]): string {
  const offered = sum(versions.map(({ offered: [first, last] }) => last - first + 1))
  const unused = versions
    .toSorted((a, b) => a.api.localeCompare(b.api, "en"))
    .map((one) => ({ api: one.api, numbers: unusedVersions(one) }))
    .filter(({ numbers }) => numbers.length > 0)
  const used = offered - sum(unused.map(({ numbers }) => numbers.length))
  const names = unused.map(({ api, numbers }) => `${api} v${formatRanges(numbers)}`).join(", ")
  return `API versions: used ${formatNumber(used)} of the ${formatNumber(offered)} offered for ${formatCount(versions.length, "API")}.${names && ` Not used: ${names}`}`
}

const unusedVersions = ({ offered: [first, last], used }: VersionUse): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, at) => first + at).filter((version) => !used.includes(version))

/** "0–2,5" for 0, 1, 2 and 5. */
function formatRanges(numbers: readonly number[]): string {
  const firsts = numbers.filter((one, at) => numbers[at - 1] !== one - 1)
  const lasts = numbers.filter((one, at) => numbers[at + 1] !== one + 1)
  return firsts.map((first, at) => (first === lasts[at] ? first : `${first}–${lasts[at]}`)).join(",")
}
