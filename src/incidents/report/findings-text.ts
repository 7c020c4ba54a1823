// The sentences about the findings of a run, which follow its verdict.

import { acceptLoss } from "../../report/decide.ts"
import type { Finding, Judged, Report } from "../../report/report.ts"
import { describeCause, describeRemedies } from "../../report/text.ts"
import { groupBy } from "../../support/collections.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { formatList } from "../../support/text.ts"
import type { RunFinding } from "../judge/findings/evidence.ts"

type Described = Finding & Pick<RunFinding, "harm">

const byCause = <F extends Judged<Described>>(findings: readonly F[]) => [
  ...groupBy(findings, ({ accept }) => accept ?? "").values(),
]

/** The harms, and then the properties that are violated without one. */
function nameAll(findings: readonly Described[]): string {
  const harms = new Set(findings.flatMap(({ harm }) => harm ?? []))
  const names = [...new Set(findings.flatMap(({ harm, property }) => (harm === undefined ? property : [])))]
  const listed = names.length > 3 ? joinTruncated(names, 3) : formatList(names)
  return [...harms, ...(names.length === 0 ? [] : [`${listed} ${names.length === 1 ? "is" : "are"} violated`])].join(
    ", and ",
  )
}

/** Each cause once, with what helps. The headline has named the first violation already. */
export function describeViolations({ violations }: Pick<Report<Described>, "violations">): readonly string[] {
  const causes = byCause(violations).flatMap(([first, ...same], at) => {
    // `accept` is left out here, because `describeAcceptance` says once how to accept all causes.
    const { accept: _, ...finding } = first
    const isCovered = finding.cause.kind === "within-guarantee" && finding.harm !== undefined
    return [
      ...(at === 0 ? [] : [`Also, ${first.says}.`]),
      [...(isCovered ? ["Kafka's guarantee covers this case."] : []), ...describeRemedies(finding)].join(" "),
      ...(same.length === 0 ? [] : [`Also, ${nameAll(same)}.`]),
    ].filter((text) => text !== "")
  })
  return [...causes, ...describeAcceptance(violations)]
}

/** A key can be written only once in a file, so its line has all names. Nothing accepts a violation without a cause. */
function describeAcceptance(violations: readonly Judged[]): readonly string[] {
  const causes = violations.map(({ cause }) => cause)
  const losses = [...new Set(causes.flatMap((cause) => ("loss" in cause ? cause.loss : [])))]
  const bugs = [...new Set(causes.flatMap((cause) => (cause.kind === "known-bug" ? `"${cause.id}"` : [])))]
  return [
    ...(losses.length === 0 ? [] : [acceptLoss(...losses)]),
    ...(bugs.length === 0 ? [] : [`knownBugs: [${bugs.join(", ")}]`]),
  ].map((line) => `To accept it, add: ${line}`)
}

/** What has happened without failing the check. */
export const describeTolerated = ({ tolerated }: Pick<Report<Described>, "tolerated">): readonly string[] =>
  byCause(tolerated).map(
    (group) =>
      `${group[0].because === "accepted" ? "Accepted" : "Only internal"}: ${nameAll(group)}. ${describeCause(group[0].cause)}`,
  )

/** A finding for `--json`, without the steps of its violation. */
export const findingToJson = <F extends RunFinding>({ violation, harm: _, ...finding }: F) => ({
  ...finding,
  where: violation?.where ?? null,
})
