import { createHash } from "node:crypto"
import type { FailureOf, ReportOf } from "../../commands/chaos/core/finished-run.ts"
import { serializeFailure } from "../../commands/chaos/options/saved.ts"
import { formatChaosReport } from "../../commands/chaos/report-text.ts"
import { buildId } from "../../support/build-id.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import type { Io } from "../io.ts"
import { formatJunitXml, type JunitCase } from "../print/junit.ts"
import { writeOutput } from "../print/output-files.ts"
import { writePages } from "../print/page-file.ts"
import { formatBugReport } from "./markdown.ts"
import { buildChaosPage } from "./page.ts"
import type { ChaosRequest } from "./request.ts"

/* Writes all results of a check: saved plans, the text or JSON report, JUnit XML, the HTML page and the bug report. */

/** The new file of a plan, if it has one, and the command that replays it. */
interface Replayable {
  readonly saved: string | undefined
  readonly replay: string
}

type ReplayableFailure = FailureOf & Replayable

/**
 * Saves each failure and undecided plan, and prints or writes the report in each requested format. Returns whether all
 * files were written.
 */
export function writeResults(report: ReportOf, request: ChaosRequest, io: Io): boolean {
  const { values, shownCommand: source, argumentsToReplay } = request
  const shouldSave = values.replay === undefined || values.save !== undefined
  const kept: Replayable[] = []
  function keep(name: string, run: Pick<FailureOf, "plan" | "story">): Replayable {
    const saved = shouldSave
      ? save(name, serializeFailure(request.options, run, report.profile), kept.length, request, io)
      : undefined
    const replayable = { saved, replay: formatCommandLine(io.program, ...argumentsToReplay(saved)) }
    kept.push(replayable)
    return replayable
  }
  const failures = [report.failure ?? [], report.otherFailures ?? []].flat()
  const findings = failures.map((failure) => ({ ...failure, ...keep(failure.promise, failure) }))
  const suspects = (report.suspects ?? []).map((one) => ({
    ...one,
    ...keep("undecided", { plan: one.plan, story: [one.reason] }),
  }))
  const isWritten =
    values.junit === undefined ||
    writeOutput(
      values.junit,
      formatJunitXml(source, report.seconds, [{ name: "chaos", cases: buildTestCases(report, findings) }]),
      io,
    )
  const replays = kept.map(({ replay }) => replay)
  const again = [
    ...findings.map(({ replay }, index) => `Run ${findings.length > 1 ? `failure ${index + 1} ` : ""}again: ${replay}`),
    ...suspects.map(({ replay }) => `Run an undecided plan again: ${replay}`),
  ]
  io.out(
    values.json
      ? formatJson({ ...report, suspects }, findings)
      : [...formatChaosReport(report, io.width), ...again].join("\n"),
  )
  writePages(values.html, [buildChaosPage(report, source, replays)], io)
  return writeBugReport(report, findings, request, io) && isWritten && (!shouldSave || kept.every(({ saved }) => saved))
}

function writeBugReport(
  { servers }: ReportOf,
  findings: readonly ReplayableFailure[],
  { values, options, mask, argumentsToReplay }: ChaosRequest,
  io: Io,
): boolean {
  if (values.markdown === undefined) return true
  if (servers === undefined || findings.length === 0) {
    io.err(`note: ${values.markdown} was not written, because no failure was confirmed`)
    return true
  }
  // The report is meant for a bug tracker, so secrets are masked. That happens before shell quoting, which would change
  // a secret so that the mask misses it. A whole argument is a value, so it is masked as if it stood after `=`.
  const maskArgument = (word: string): string => mask(`=${word}`).replace(/^=/, "")
  const failures = findings.map((one) => ({
    ...one,
    replay: formatCommandLine(io.program, ...argumentsToReplay(one.saved).map(maskArgument)),
    savedText: mask(serializeFailure(options, { plan: one.plan, story: [] })),
  }))
  const settings = Object.fromEntries(
    Object.entries(servers.settings).map(([name, value]) => [name, maskArgument(`${value}`)]),
  )
  return writeOutput(values.markdown, formatBugReport(failures, { ...servers, settings }), io)
}

/** With `--save found.json`, further failures go to `found-2.json` and so on. */
function save(name: string, text: string, index: number, { values }: ChaosRequest, io: Io): string | undefined {
  const file =
    values.save?.replace(/(\.\w+)?$/, index === 0 ? "$&" : `-${index + 1}$&`) ??
    `chaos-${name}-${createHash("sha256").update(text).digest("hex").slice(0, 6)}.json`
  return writeOutput(file, text, io) ? file : undefined
}

/** Timelines hold thousands of log lines, and are meant for the HTML report. */
function formatJson(report: ReportOf, findings: readonly ReplayableFailure[]): string {
  const [failure, ...others] = findings.map((one) => ({ ...one, timeline: undefined }))
  const otherFailures = report.otherFailures && others
  const json = { ...report, build: buildId(), timeline: undefined, failure, otherFailures, saved: failure?.saved }
  return JSON.stringify(json, null, 2)
}

/** One test case per property, and one more for each further failure of the same property. */
function buildTestCases(report: ReportOf, findings: readonly ReplayableFailure[]): readonly JunitCase[] {
  return Object.entries(report.checks).flatMap(([name, checks = 0]): JunitCase | readonly JunitCase[] => {
    const own = findings.filter(({ promise }) => promise === name)
    if (own.length > 0)
      return own.map((failure, index) => ({
        name: index === 0 ? name : `${name} (${index + 1})`,
        checks,
        outcome: { tag: "failure", message: failure.says },
        details: [...formatChaosReport({ ...report, failure, otherFailures: [] }), `Run again: ${failure.replay}`],
      }))
    if (report.verdict === "undecided")
      return { name, checks, outcome: { tag: "error", message: "undecided" }, details: formatChaosReport(report) }
    const message = report.failure ? "another property was violated" : "nothing to check"
    return {
      name,
      checks,
      outcome: report.failure || checks === 0 ? { tag: "skipped", message } : undefined,
      details: [],
    }
  })
}
