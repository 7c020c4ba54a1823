import { exitCodes, exitInterrupted } from "../../../src/cli/exit.ts"
import { createStyles, type Io } from "../../../src/cli/io.ts"
import { writeJunit } from "../../../src/cli/print/junit-report.ts"
import { attemptOutput, checkOutputFiles, writeOutput } from "../../../src/cli/print/output-files.ts"
import { writePages } from "../../../src/cli/print/page-file.ts"
import { newProgressLine } from "../../../src/cli/print/progress.ts"
import type { TestArguments } from "../../../src/cli/test/arguments.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { formatCount } from "../../../src/support/text.ts"
import { parseUrl } from "../../wire/url.ts"
import { formatCases } from "../files/cases.ts"
import { formatReport } from "../messages/report-lines.ts"
import type { TestReportView } from "../messages/sentences.ts"
import type { TestProgress } from "../options.ts"
import { testServer } from "../test-server.ts"
import { toJunitInput } from "./junit.ts"
import { formatNextSteps } from "./next-steps.ts"
import { readOptions } from "./options.ts"
import { createTestPage } from "./page.ts"

/** Tests the server, and gives the exit code. */
export async function runTest(url: string, values: TestArguments, io: Io): Promise<number> {
  const options = readOptions(values, parseUrl(url).system)
  checkOutputFiles(values)
  const progress = newProgressLine(io, io.now(), formatProgress)
  const report = await testServer(
    url,
    { ...options, shouldStop: io.isInterrupted, onProgress: progress.show },
    (file, write) => attemptOutput(file, io, write),
  )
  progress.end()
  return writeReport({ ...options, report }, values, io)
}

/** Prints the report, writes the files that the user asked for, and gives the exit code. */
function writeReport(tested: TestReportView, values: TestArguments, io: Io): number {
  const { report } = tested
  const { save, junit, html } = values
  const isSaved = save === undefined || writeOutput(save, formatCases(report), io)
  writeJunit(junit, `quorate test ${report.url}`, [toJunitInput(tested)], io)
  const style = { width: io.width, isVerbose: values.verbose === true, paint: createStyles(io) }
  const lines =
    values.json === true
      ? JSON.stringify(report, null, 2).split("\n").map(escapeControlCharacters)
      : [...formatReport(tested, style), ...formatNextSteps(report, values, isSaved ? save : undefined, io)]
  io.out(lines.join("\n"))
  if (html !== undefined) writePages(html, [createTestPage(tested)], io, "test")
  return report.stoppedBy === "interrupt" ? exitInterrupted : exitCodes[report.verdict]
}

const phases = { runs: "", together: "; now testing concurrent clients", cleanup: "; cleaning up" } as const

function formatProgress({ phase, runs, requests, divergences, seconds }: TestProgress): string {
  const counts = [formatCount(runs, "run"), formatCount(requests, "request"), formatCount(divergences, "divergence")]
  return `… ${Math.round(seconds)} s: ${counts.join(", ")}${phases[phase]}`
}
