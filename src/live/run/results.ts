import type { Feature } from "../model/feature.ts"
import type { Divergence, FeatureResult, TestReport } from "../report.ts"
import type { Search } from "./search.ts"

type Row = Pick<Feature<unknown, unknown>, "name" | "rules" | "lacks">

/** The rows of the report, and the divergences in their order. */
export function resultsOf(
  rows: readonly Row[],
  offer: unknown,
  { tally, findings }: Search,
  known: readonly string[],
): Pick<TestReport, "features" | "divergences"> {
  const divergences = rows.flatMap(({ name: feature, rules }) =>
    [...findings.values()]
      .filter(({ rule }) => rule.name in rules)
      .toSorted((a, b) => a.id.localeCompare(b.id, "en"))
      .map(
        ({ mayLag: _, unchecked: __, isShrunk: ___, ...finding }): Divergence => ({
          ...finding,
          feature,
          isKnown: known.includes(finding.id),
        }),
      ),
  )
  const features = rows.map(({ name, rules: all, lacks }): FeatureResult => {
    const rules = Object.values(all).map((rule) => tally.resultOf(rule))
    const reason = lacks?.(offer)
    if (divergences.some(({ feature }) => feature === name)) return { name, status: "diverges", rules }
    if ([...findings.values()].some(({ unchecked }) => unchecked !== undefined && unchecked.name in all))
      return { name, status: "diverges", reason: "a request got no answer", rules }
    if (reason !== undefined) return { name, status: "not offered", reason, rules }
    return { name, status: rules.some(({ checks }) => checks > 0) ? "passed" : "not checked", rules }
  })
  return { features, divergences }
}

/** What a reader must know about the runs. Saved cases run as they are, so a replay shrinks nothing. */
export function notesOn({ tally, findings, suspects, skipped }: Search, isReplay: boolean): readonly string[] {
  const long = [...findings.values()].filter(({ isShrunk }) => !isReplay && isShrunk !== true).map(({ id }) => id)
  const open = [...new Set(suspects)].map((request) => `"${request}"`)
  return [
    skipped.length > 0 && `Not run, because the server does not offer a feature that they need: ${skipped.join(", ")}`,
    tally.deadVersions.length > 0 && `Later runs avoided versions that got no answer: ${tally.deadVersions.join(", ")}`,
    tally.spoilers.length > 0 && `Later runs left out commands that ended most runs: ${tally.spoilers.join(", ")}`,
    long.length > 0 && `Not shrunk to the end, so fewer requests may show them: ${long.join(", ")}`,
    suspects.length > 1 &&
      `Any of these requests may have stopped the server, and --parallel 1 shows which: ${open.join(", ")}`,
  ].filter((note) => note !== false)
}

export function verdictOf(
  { features, divergences, stoppedBy }: Pick<TestReport, "features" | "divergences" | "stoppedBy">,
  wanted: readonly string[],
  isUndecided = false,
): TestReport["verdict"] {
  if (divergences.some(({ rule, isKnown }) => rule.kind === "guarantee" && !isKnown)) return "violated"
  if (isUndecided || stoppedBy === "interrupt" || stoppedBy === "server") return "undecided"
  const isUnchecked = ({ name, status }: FeatureResult): boolean => status === "not checked" && wanted.includes(name)
  const hasChecked = features.some(({ rules }) => rules.some(({ checks }) => checks > 0))
  return features.some(isUnchecked) || !hasChecked ? "unreached" : "passed"
}
