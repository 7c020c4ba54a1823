// Turns the divergences of a test into findings, and decides its verdict.

import { decide } from "../../src/report/decide.ts"
import type { Cause, Report, ReportedDoubt } from "../../src/report/report.ts"
import type { Divergence, FeatureResult, TestFinding, TestReport } from "./report.ts"

/** What both phases have found. */
export interface PhaseResults extends Pick<TestReport, "features" | "stoppedBy"> {
  readonly divergences: readonly Divergence[]
}

const stops = {
  interrupt: "the test was interrupted",
  server: "the server stopped responding, so the test ended early. It may have crashed",
} as const

/** A test is `unreached` if it has checked nothing, or has not checked one of the `wanted` features. */
export function decideTest(
  { features, divergences, stoppedBy }: PhaseResults,
  wanted: readonly string[],
  { doubts = [], notes }: Partial<Pick<Report, "doubts" | "notes">> = {},
): Report<TestFinding> {
  const isUnchecked = ({ name, status }: FeatureResult): boolean => status === "not checked" && wanted.includes(name)
  const hasChecked = features.some(({ rules }) => rules.some(({ checks }) => checks > 0))
  const stop: readonly ReportedDoubt[] =
    stoppedBy === undefined || stoppedBy === "budget" ? [] : [{ kind: "stopped", says: stops[stoppedBy] }]
  // `search` says that Quorate has chosen the requests, so a finding beyond the guarantees is tolerated. Known
  // divergences are accepted like known bugs.
  return decide({
    faults: "search",
    findings: divergences.map(toFinding),
    accepted: { bugs: divergences.flatMap(({ id, isKnown }) => (isKnown ? id : [])) },
    doubts: [...stop, ...doubts],
    notes,
    otherwise: features.some(isUnchecked) || !hasChecked ? "unreached" : "passed",
  })
}

/** `accept` is the line with which the file of `--known` accepts the finding, which is its id. */
function toFinding(divergence: Divergence): TestFinding & { readonly accept: string } {
  const { id, rule, lines, expected } = divergence
  const { request, answer } = lines.at(-1) ?? { request: id, answer: "nothing" }
  const says = `${request} → ${answer}; expected: ${expected}`
  return { property: rule.name, says, cause: causeOf(divergence), accept: id, ...divergence }
}

/** The cause decides whether a finding fails the test. Only `within-guarantee` does, and the other two are tolerated. */
function causeOf({ id, rule, isKnown }: Divergence): Cause {
  if (isKnown) return { kind: "known-bug", id }
  if (rule.kind === "guarantee") return { kind: "within-guarantee" }
  return { kind: "beyond-guarantee", loss: id, bound: "the rule is only a convention" }
}

/** All divergences: violated guarantees first, then conventions, then the known ones. */
export const listDivergences = ({
  violations,
  tolerated,
}: Pick<TestReport, "violations" | "tolerated">): readonly Divergence[] => [
  ...violations,
  ...tolerated.toSorted((a, b) => Number(a.isKnown) - Number(b.isKnown)),
]

export const failsTest = ({ violations }: Pick<TestReport, "violations">, { id }: Divergence): boolean =>
  violations.some((one) => one.id === id)
