// The one mapping from a report to JUnit: ✗ is a failure, ? is an error, and ✓ has neither.

import { markOf } from "../../report/decide.ts"
import type { Finding, Judged, Report } from "../../report/report.ts"
import { describeCause, describeRemedies } from "../../report/text.ts"
import type { Io } from "../io.ts"
import { formatJunitXml, type JunitCase } from "./junit.ts"
import { writeOutput } from "./output-files.ts"

/** A property, a rule or a requirement that a check has covered. */
interface CheckedCase {
  /** The `property` of its findings, if it has any. */
  readonly name: string
  /** How often it was checked. */
  readonly checks?: number | undefined
  /** Why the check says nothing about it. */
  readonly skipped?: string | undefined
  /** Its suite, if the report has several. */
  readonly suite?: string | undefined
}

/** One report, and what its command adds. */
export interface JunitInput<F extends Finding = Finding> {
  /** What was checked, such as a scenario or a file. */
  readonly name: string
  readonly report: Omit<Report<F>, "build">
  readonly seconds?: number | undefined
  /** Those without a finding pass, unless they are skipped. */
  readonly cases?: readonly CheckedCase[] | undefined
  /** The text of a violation, such as its timeline and the command that repeats it. By default, its remedies. */
  readonly describe?: ((finding: Judged<F>) => readonly string[]) | undefined
  /** The text of a finding that does not fail the check. By default, its cause. */
  readonly describeTolerated?: ((finding: Judged<F>) => readonly string[]) | undefined
}

/** Writes the file of `--junit`, if the user has asked for it. */
export function writeJunit<F extends Finding>(
  file: string | undefined,
  title: string,
  inputs: readonly JunitInput<F>[],
  io: Io,
): void {
  if (file !== undefined) writeOutput(file, formatJunit(title, inputs), io)
}

export function formatJunit<F extends Finding>(title: string, inputs: readonly JunitInput<F>[]): string {
  const seconds = inputs.reduce((sum, input) => sum + (input.seconds ?? 0), 0)
  return formatJunitXml(title, seconds, inputs.flatMap(listSuites))
}

function listSuites<F extends Finding>(input: JunitInput<F>): readonly { name: string; cases: JunitCase[] }[] {
  const { report, cases = [] } = input
  const unlisted = new Set([...report.violations, ...report.tolerated].map(({ property }) => property))
  for (const { name } of cases) unlisted.delete(name)
  const suites = new Map<string, JunitCase[]>()
  const add = (suite: string, added: readonly JunitCase[]): void => {
    if (added.length > 0) suites.set(suite, [...(suites.get(suite) ?? []), ...added])
  }
  for (const one of [...cases, ...[...unlisted].map((name): CheckedCase => ({ name }))])
    add(one.suite ?? input.name, mapProperty(one, input))
  add(input.name, mapVerdict(report, suites.size === 0))
  return [...suites].map(([name, cases]) => ({ name, cases }))
}

const describeItsCause = ({ cause }: Finding): readonly string[] => [describeCause(cause)]

/** One case for a property, and one more for each further violation of it. An accepted one is skipped. */
function mapProperty<F extends Finding>(
  { name, checks, skipped }: CheckedCase,
  { report, describe, describeTolerated }: JunitInput<F>,
): readonly JunitCase[] {
  const violations = report.violations.filter(({ property }) => property === name)
  if (violations.length > 0)
    return violations.map((one, index) => ({
      name: index === 0 ? name : `${name} (${index + 1})`,
      checks,
      outcome: { tag: "failure", message: one.says },
      details: describe?.(one) ?? describeRemedies(one),
    }))
  const tolerated = report.tolerated.filter(({ property }) => property === name)
  const message = tolerated.some(({ because }) => because === "accepted") ? "accepted by name" : skipped
  const details = tolerated.flatMap((one) => [one.says, ...(describeTolerated ?? describeItsCause)(one)])
  return [{ name, checks, outcome: message === undefined ? undefined : { tag: "skipped", message }, details }]
}

/** A reader of this file alone must not take a check that proves little for one that passed. */
function mapVerdict({ verdict, doubts, notes }: JunitInput["report"], isOnlyCase: boolean): readonly JunitCase[] {
  const details = [...doubts.map(({ says }) => says), ...notes]
  if (markOf(verdict) === "?")
    return [{ name: verdict, outcome: { tag: "error", message: doubts[0]?.says ?? verdict }, details }]
  return isOnlyCase ? [{ name: verdict, details }] : []
}
