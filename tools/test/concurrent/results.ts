// Passes the history of the concurrent phase to the checker, and turns its result into a row of the report. A history
// with too few acknowledged writes or reads does not count as checked.

import { checkResponses } from "../../../src/oracle/history/judge-history.ts"
import { historyOf } from "../../../src/oracle/history/read/history.ts"
import type { HistoryReport, HistoryViolation, ToldOperation } from "../../../src/oracle/history/report.ts"
import { groupBy } from "../../../src/support/collections.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { formatCount } from "../../../src/support/text.ts"
import { printable } from "../../strict/core/text.ts"
import { ownPrefix } from "../options.ts"
import type { Divergence, FeatureResult } from "../report.ts"
import { pairOperations, type RecordedLine, type RecordedOperation } from "./operations.ts"
import type { PhaseOutcome } from "./phase.ts"
import { concurrency, type LiveProperties, listLiveRules, servesAgain } from "./properties.ts"

/** What the second phase adds to the report. */
export interface ConcurrentResults {
  readonly row: FeatureResult
  readonly divergences: readonly Divergence[]
  readonly requests: number
  /** The checker gave no verdict. */
  readonly isUndecided: boolean
}

type Found = Pick<Divergence, "rule" | "lines" | "expected">

/** With fewer acknowledged writes, or fewer reads that show data, a history says too little. */
const minSuccesses = 10
/**
 * Microseconds of CPU time that the checker always gets, so that a busy machine does not make the verdict undecided.
 */
const cpuAllowance = { base: 1_500_000, perLine: 200 }

export function createUncheckedResults(properties: LiveProperties, reason: string): ConcurrentResults {
  const unchecked = Object.values(listLiveRules(properties)).map((rule) => ({ ...rule, checks: 0, failures: 0 }))
  const row = { name: concurrency, status: "not checked", reason, rules: unchecked } as const
  return { row, divergences: [], requests: 0, isUndecided: false }
}

/**
 * Checks a history, and counts the responses that each rule was checked against. The first of `lines` is the header. A
 * checker without `judgesAll` stops at its first violation, so later lines do not count as checked.
 */
export function createConcurrentResults(
  properties: LiveProperties,
  lines: readonly string[],
  outcome: PhaseOutcome,
  { known, isLate }: { readonly known: readonly string[]; readonly isLate: () => boolean },
): ConcurrentResults {
  const parsed = lines.map((line) => JSON.parse(line))
  const report = checkHistory(lines, isLate)
  const undecided = typeof report === "string" ? report : undefined
  const { violations = [], leftOut = [] } = typeof report === "string" ? ({} as Partial<HistoryReport>) : report
  const [violation] = violations
  const found = [...violations.flatMap((one) => describeViolation(one, properties)), ...describeOutage(outcome)]
  const byRule = groupBy(found, ({ rule }) => rule.name)

  let checkedLines = parsed.length
  if (undecided !== undefined) checkedLines = 0
  else if (!properties.judgesAll && violation !== undefined) checkedLines = violation.line
  const operations = pairOperations<RecordedLine>(parsed.slice(0, checkedLines))
  const counts: Readonly<Record<string, number>> = {
    ...properties.counts(operations, parsed[0].config),
    [servesAgain.name]: outcome.recoveries + describeOutage(outcome).length,
  }
  const rules = Object.values(listLiveRules(properties)).map((rule) => {
    const failures = byRule.has(rule.name) ? 1 : 0
    return { ...rule, checks: Math.max(counts[rule.name] ?? 0, failures), failures }
  })
  const divergences = [...byRule].map(([id, [first]]) => ({
    id,
    ...first,
    feature: concurrency,
    isKnown: known.includes(id),
  }))
  const reason =
    undecided ??
    outcome.unfinished ??
    leftOut.find(({ isDoubt }) => isDoubt)?.why ??
    describeLowProgress(operations, properties)
  let status: Pick<FeatureResult, "status" | "reason"> = { status: "passed" }
  if (found.length > 0) status = { status: "diverges" }
  else if (reason !== undefined) status = { status: "not checked", reason: printable(reason) }
  return {
    row: { name: concurrency, ...status, rules },
    divergences,
    requests: parsed.filter(({ type }) => type === "invoke").length,
    isUndecided: undecided !== undefined,
  }
}

/**
 * The report of the checker, or why it gives no verdict. Even if it is late, the checker gets the CPU time that a usual
 * history needs.
 */
function checkHistory(lines: readonly string[], isLate: () => boolean): HistoryReport | string {
  const start = process.cpuUsage()
  const microseconds = cpuAllowance.base + cpuAllowance.perLine * lines.length
  try {
    const report = checkResponses(historyOf(lines), {
      shouldStop: () => isLate() && process.cpuUsage(start).user > microseconds,
    })
    // The checker is undecided if it was stopped (`stoppedAt`), or if the history is damaged or unfinished (`isDoubt`).
    // In the second case its report is kept, because the caller reports that reason itself.
    return report.verdict === "undecided" &&
      (report.stoppedAt !== undefined || !report.leftOut.some(({ isDoubt }) => isDoubt))
      ? "the history check is undecided. Record the history, and run quorate judge on it"
      : report
  } catch (error) {
    if (error instanceof QuorateError) return `a response cannot be checked: ${error.message}`
    throw error
  }
}

const prefixes = new RegExp(`${ownPrefix}[\\da-f]+-`, "g")

/** A text of the checker, with `…` for the prefix that all names of a test have. */
const abbreviate = (text: string): string => printable(text.replaceAll(prefixes, "…"))

/**
 * Turns a violation into a divergence. `operation` has the impossible response, and
 * `matters` has the operations that conflict with it.
 */
function describeViolation(
  { property, operation, matters, allowed }: HistoryViolation,
  { rules }: LiveProperties,
): readonly Found[] {
  // The test has no rule `consumers-reach-the-end`. Its only consumer with final polls starts after a final fetch has
  // shown all records, so if it stops early, it has skipped the rest.
  const name = property === "consumers-reach-the-end" ? "polls-skip-nothing" : property
  // A violation without a rule of its own goes to the last rule. For ZooKeeper, that is the most general one. Kafka
  // lacks only `one-owner-per-generation`, which needs a client that joins a group, and the test has none.
  const rule = rules[name] ?? Object.values(rules).at(-1)
  const before = matters.filter(({ lines }) => lines[0] !== operation.lines[0])
  const lineOf = ({ process, request, answer }: ToldOperation) => ({
    request: abbreviate(`client ${process} ${request}`),
    answer: abbreviate(answer),
  })
  const expected = abbreviate(allowed.join(", or ")) || "a response that is consistent with the others"
  return rule === undefined ? [] : [{ rule, lines: [...before, operation].map(lineOf), expected }]
}

function describeOutage({ outage }: PhaseOutcome): readonly Found[] {
  if (outage === undefined) return []
  const lines = [
    { request: outage.after, answer: "ended" },
    { request: outage.waited, answer: printable(outage.awaited) },
  ]
  return [{ rule: servesAgain, lines, expected: "every server is available again" }]
}

function describeLowProgress(operations: readonly RecordedOperation[], properties: LiveProperties): string | undefined {
  const { writes, reads } = properties.progress(operations)
  if (Math.min(writes, reads) >= minSuccesses) return undefined
  const errors = groupBy(
    operations.flatMap(({ answer }) => answer.error ?? []),
    (error) => error,
  )
  const [usual] = [...errors.values()].toSorted((a, b) => b.length - a.length)
  const done = `only ${formatCount(writes, "write")} and ${formatCount(reads, "read")} succeeded`
  return usual === undefined ? done : `${done}. The most frequent error was ${usual[0]}`
}
