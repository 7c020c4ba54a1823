import { markOf } from "../../../src/report/decide.ts"
import { groupBy } from "../../../src/support/collections.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { formatNumber } from "../../../src/support/text.ts"
import type { FailureOf, ReportOf } from "../core/finished-run.ts"
import type { ChaosPage, ChaosPageRun, CoverageTable } from "../page/data.ts"
import {
  describeAllowance,
  describeEffort,
  describeOptionalProperties,
  describeRepeats,
  describeScope,
  descriptionOf,
  summarizeChaosReport,
  unfiredTitle,
} from "../report-text.ts"
import type { RunEvidence } from "../types.ts"
import { layOutTimeline } from "./page-rows.ts"

/* Turns a report into the data that the page of `--html` draws. */

/**
 * The page of a report. `replayCommands` has one command for each failure and then each undecided plan, in the report's
 * order.
 */
export function buildChaosPage(report: ReportOf, source: string, replayCommands: readonly string[]): ChaosPage {
  const { verdict, violations: failures, doubts } = report
  const [failure] = failures
  const says = summarizeChaosReport(report)
  return {
    kind: "chaos",
    title: `${report.verdict} · Quorate`,
    verdict: `${markOf(verdict)} ${verdict}`,
    isBroken: report.verdict === "violated",
    says: escapeControlCharacters(says),
    notes: [
      ...doubts.filter((doubt) => doubt.says !== says).map((doubt) => `Also: ${doubt.says}`),
      ...describeOptionalProperties(report),
      ...describeScope(report),
      describeEffort(report),
    ].map(escapeControlCharacters),
    source,
    runs: failure
      ? failures.map((one, index) => describeFailedRun(one, replayCommands[index]))
      : describeUndecidedRuns(report, replayCommands),
    tallies: [propertyTally(report, failures), outputTally(report), faultTally(report)].filter(
      ({ rows }) => rows.length > 0 && (report.runs > 0 || failure),
    ),
  }
}

function describeFailedRun(failure: FailureOf, replayCommand: string | undefined): ChaosPageRun {
  const { property, says, timeline, fix, plan, shrunkFrom, chart } = failure
  const faults = plan.map(({ kind }) => kind).join(", ") || "none"
  const shrunk = shrunkFrom > plan.length ? `, shrunk from ${shrunkFrom}` : ""
  return {
    title: escapeControlCharacters(`${property}${plan.length > 0 ? ` after ${faults}` : ""}: ${says}`),
    timeline: timeline.map(escapeControlCharacters),
    facts: [
      { name: "The usual fix", says: fix },
      { name: "Note", says: describeAllowance(failure).join(" ") || undefined },
      { name: "Faults", says: `${faults}${shrunk}. ${describeRepeats(failure)}` },
      { name: "Run again", says: replayCommand, isCode: true },
      ...logFacts(failure),
    ],
    chart: chart && layOutTimeline(chart, says),
  }
}

function describeUndecidedRuns(report: ReportOf, replayCommands: readonly string[]): readonly ChaosPageRun[] {
  const facts = [{ name: "Run again", says: replayCommands.join("\n") || undefined, isCode: true }, ...logFacts(report)]
  const chart = report.chart && layOutTimeline(report.chart)
  return chart || facts.some(({ says }) => says) ? [{ title: "The undecided run", timeline: [], facts, chart }] : []
}

/** A chart has the lines of the excerpt already. */
const logFacts = ({ logs, excerpt, chart }: RunEvidence): ChaosPageRun["facts"] => [
  {
    name: "Relevant log lines",
    says: chart ? undefined : excerpt?.map(escapeControlCharacters).join("\n"),
    isCode: true,
  },
  { name: "Full log", says: logs, isCode: true },
]

function propertyTally({ checks }: ReportOf, failures: readonly FailureOf[]): CoverageTable {
  const rows = Object.entries(checks).map(([name, count = 0]) => ({
    name: failures.some(({ property }) => property === name) ? `✗ ${name}` : name,
    count: formatNumber(count),
    says: descriptionOf(name),
    warning: count > 0 ? undefined : "Nothing to check",
  }))
  return { heads: ["Property", "Checks"], rows }
}

function outputTally({ outputs = {} }: ReportOf): CoverageTable {
  const rows = Object.entries(outputs).map(([name, count]) => ({
    name,
    count: formatNumber(count),
    warning: count > 0 ? undefined : "Stayed empty",
  }))
  return { heads: ["Output", "Records"], rows }
}

/** Faults that were never injected share a row for each cause. */
function faultTally(report: ReportOf): CoverageTable {
  const { fired, unfired = {} } = report
  const injected = Object.keys(fired)
    .filter((kind) => fired[kind])
    .map((kind) => ({ name: kind, count: formatNumber(fired[kind] ?? 0), says: descriptionOf(kind) }))
  const others = [...groupBy(Object.entries(unfired), ([, cause]) => cause)].map(([cause, kinds]) => ({
    name: kinds.map(([kind]) => kind).join(", "),
    count: "0",
    warning: `${unfiredTitle(report)}: ${cause}`,
  }))
  return { heads: ["Fault", "Injected"], rows: [...injected, ...others] }
}
