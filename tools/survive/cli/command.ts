import type { CommandContext } from "../../../src/cli/context.ts"
import { type ExitCode, exitCodes } from "../../../src/cli/exit.ts"
import type { Io } from "../../../src/cli/io.ts"
import { writeJunit } from "../../../src/cli/print/junit-report.ts"
import { checkOutputFiles, writeOutput } from "../../../src/cli/print/output-files.ts"
import { writePages } from "../../../src/cli/print/page-file.ts"
import { noteRelease } from "../../../src/cli/print/release-note.ts"
import { toJunitInput } from "../../../src/cli/survive/gate.ts"
import { formatSurviveReport } from "../../../src/cli/survive/lines.ts"
import {
  analyzeInputs,
  buildReport,
  type ClusterAnalysis,
  combineReports,
} from "../../../src/commands/survive/survive.ts"
import { withPrintableErrors } from "../../../src/deployment/read-clusters.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { version } from "../../../src/support/version.ts"
import { analyzeLive } from "../survive-live.ts"
import { parseSurviveArguments, type SurviveFlags, toSurviveInput } from "./arguments.ts"
import { surviveHelp } from "./help.ts"
import { buildSurvivePage } from "./page.ts"
import { formatSarif } from "./sarif.ts"
import { saveTimelines } from "./save-timelines.ts"

/**
 * `quorate survive [FILE…] [URL]`: which failures stop a cluster, and which lose a record. `withPrintableErrors`
 * escapes control characters in error messages, because they may quote the input.
 */
export const survive = (args: readonly string[], context: CommandContext): ExitCode =>
  withPrintableErrors(() => runSurvive(args, context))

function runSurvive(args: readonly string[], { io, help }: CommandContext): ExitCode {
  const { values, positionals } = parseSurviveArguments(args)
  if (values.help === true) return help(surviveHelp)
  noteRelease(values.kafka, io)
  checkOutputFiles(values)
  const { url, options } = toSurviveInput(values, positionals)
  const show = (analyses: readonly ClusterAnalysis[]): number => printResults(analyses, values, io)
  return url === undefined ? show(analyzeInputs(options)) : analyzeLive(url, options).then(show)
}

function printResults(analyses: readonly ClusterAnalysis[], values: SurviveFlags, io: Io): number {
  if (values.json === true) io.out(JSON.stringify(buildReport(analyses), null, 2))
  else io.out(formatSurviveReport(analyses, values.all === true, io).join("\n"))
  const folder = values["trace-dir"]
  if (folder !== undefined)
    for (const line of saveTimelines(analyses, folder, io)) (values.json === true ? io.err : io.out)(line)
  if (values.html !== undefined) writePages(values.html, analyses.map(buildSurvivePage), io, "survive")
  if (values.sarif !== undefined) writeOutput(values.sarif, formatSarif(analyses, version(packageRoot)), io)
  writeJunit(
    values.junit,
    "quorate survive",
    analyses.map((one) => toJunitInput(one, io)),
    io,
  )
  return exitCodes[combineReports(analyses).verdict]
}
