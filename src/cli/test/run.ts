import { formatCases } from "../../commands/test/files/cases.ts"
import { formatReport } from "../../commands/test/messages/report-lines.ts"
import type { TestReportView } from "../../commands/test/messages/sentences.ts"
import type { TestProgress } from "../../commands/test/options.ts"
import { testServer } from "../../commands/test/test-server.ts"
import { buildId } from "../../support/build-id.ts"
import { escapeControlCharacters } from "../../support/printable.ts"
import { formatCount } from "../../support/text.ts"
import { parseUrl } from "../../wire/url.ts"
import { exitCodes, exitInterrupted, exitUnwritable } from "../exit.ts"
import { createStyles, type Io } from "../io.ts"
import { checkOutputFiles, writeOutput } from "../print/output-files.ts"
import { writePages } from "../print/page-file.ts"
import { newProgressLine } from "../print/progress.ts"
import type { TestArguments } from "./arguments.ts"
import { formatJunit } from "./junit.ts"
import { formatNextSteps } from "./next-steps.ts"
import { readOptions } from "./options.ts"
import { createTestPage } from "./page.ts"

/** Tests the server, and gives the exit code. */
export async function runTest(url: string, values: TestArguments, io: Io): Promise<number> {
  const options = readOptions(values, parseUrl(url).system)
  checkOutputFiles(values)
  const progress = newProgressLine(io, io.now(), formatProgress)
  const report = await testServer(url, { ...options, shouldStop: io.isInterrupted, onProgress: progress.show })
  progress.end()
  return writeReport({ ...options, report }, values, io)
}

/** Prints the report, writes the files that the user asked for, and gives the exit code. */
export function writeReport(tested: TestReportView, values: TestArguments, io: Io): number {
  const { report } = tested
  const { save, junit, html } = values
  const isSaved = save === undefined || writeOutput(save, formatCases(report), io)
  const hasJunit = junit === undefined || writeOutput(junit, formatJunit(tested), io)
  const style = { width: io.width, isVerbose: values.verbose === true, paint: createStyles(io) }
  const lines =
    values.json === true
      ? JSON.stringify({ ...report, build: buildId() }, null, 2)
          .split("\n")
          .map(escapeControlCharacters)
      : [...formatReport(tested, style), ...formatNextSteps(report, values, isSaved ? save : undefined, io)]
  io.out(lines.join("\n"))
  if (html !== undefined) writePages(html, [createTestPage(tested)], io)
  if (report.stoppedBy === "interrupt") return exitInterrupted
  const code = exitCodes[report.verdict]
  if (code !== 0) return code
  return isSaved && hasJunit ? 0 : exitUnwritable
}

const phases = { runs: "", together: "; now testing concurrent clients", cleanup: "; cleaning up" } as const

function formatProgress({ phase, runs, requests, divergences, seconds }: TestProgress): string {
  const counts = [formatCount(runs, "run"), formatCount(requests, "request"), formatCount(divergences, "divergence")]
  return `… ${Math.round(seconds)} s: ${counts.join(", ")}${phases[phase]}`
}
