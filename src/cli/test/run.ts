import { casesText } from "../../commands/test/files/cases.ts"
import { reportLines } from "../../commands/test/messages/report-lines.ts"
import type { Tested } from "../../commands/test/messages/sentences.ts"
import type { Progress } from "../../commands/test/options.ts"
import { testServer } from "../../commands/test/test-server.ts"
import { escapeControlCharacters } from "../../support/printable.ts"
import { formatCount } from "../../support/text.ts"
import { parseUrl } from "../../wire/url.ts"
import { exitCodes, exitInterrupted, exitUnwritable } from "../exit.ts"
import { type Io, paintFor } from "../io.ts"
import { checkOutputFiles, writeOutput } from "../print/output-files.ts"
import { writePages } from "../print/page-file.ts"
import { progressLine } from "../print/progress.ts"
import type { Values } from "./arguments.ts"
import { junitText } from "./junit.ts"
import { nextSteps } from "./next-steps.ts"
import { optionsOf } from "./options.ts"
import { testPage } from "./page.ts"

/** Tests the server, and gives the exit code. */
export async function runTest(url: string, values: Values, io: Io): Promise<number> {
  const options = optionsOf(values, parseUrl(url).system)
  checkOutputFiles(values)
  const progress = progressLine(io, io.now(), progressText)
  const report = await testServer(url, { ...options, shouldStop: io.isInterrupted, onProgress: progress.show })
  progress.end()
  return deliver({ ...options, report }, values, io)
}

/** Prints the report, writes the files that the user asked for, and gives the exit code. */
export function deliver(tested: Tested, values: Values, io: Io): number {
  const { report } = tested
  const { save, junit, html } = values
  const isSaved = save === undefined || writeOutput(save, casesText(report), io)
  const hasJunit = junit === undefined || writeOutput(junit, junitText(tested), io)
  const look = { width: io.width, isVerbose: values.verbose === true, paint: paintFor(io) }
  const lines =
    values.json === true
      ? JSON.stringify(report, null, 2).split("\n").map(escapeControlCharacters)
      : [...reportLines(tested, look), ...nextSteps(report, values, isSaved ? save : undefined, io)]
  io.out(lines.join("\n"))
  if (html !== undefined) writePages(html, [testPage(tested)], io)
  if (report.stoppedBy === "interrupt") return exitInterrupted
  const code = exitCodes[report.verdict]
  if (code !== 0) return code
  return isSaved && hasJunit ? 0 : exitUnwritable
}

const phases = { runs: "", together: "; now testing concurrent clients", cleanup: "; cleaning up" } as const

function progressText({ phase, runs, requests, divergences, seconds }: Progress): string {
  const counts = [formatCount(runs, "run"), formatCount(requests, "request"), formatCount(divergences, "divergence")]
  return `… ${Math.round(seconds)} s: ${counts.join(", ")}${phases[phase]}`
}
