import { propertyOf, type SurviveFinding } from "../../commands/survive/findings.ts"
import { analyzeInputs, buildReport, type ClusterAnalysis, combineReports } from "../../commands/survive/survive.ts"
import { analyzeLive } from "../../commands/survive/survive-live.ts"
import { listCheckedVerdicts } from "../../commands/survive/verdict.ts"
import { withPrintableErrors } from "../../deployment/read-clusters.ts"
import type { CommandContext } from "../context.ts"
import { type ExitCode, exitCodes } from "../exit.ts"
import type { Io } from "../io.ts"
import { type JunitInput, writeJunit } from "../print/junit-report.ts"
import { checkOutputFiles } from "../print/output-files.ts"
import { writePages } from "../print/page-file.ts"
import { noteRelease } from "../print/release-note.ts"
import { parseSurviveArguments, type SurviveFlags, toSurviveInput } from "./arguments.ts"
import { surviveHelp } from "./help.ts"
import { formatSurviveReport } from "./lines.ts"
import { buildSurvivePage } from "./page.ts"
import { saveTimelines } from "./save-timelines.ts"
import { listRemedies } from "./verdicts.ts"

/** `quorate survive [FILE…] [URL]`: which failures stop a cluster, and which lose a record. */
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
  if (values.html !== undefined) writePages(values.html, analyses.map(buildSurvivePage), io)
  writeJunit(
    values.junit,
    "quorate survive",
    analyses.map((one) => toJunitInput(one, io)),
    io,
  )
  return exitCodes[combineReports(analyses).verdict]
}

const toJunitInput = (analysis: ClusterAnalysis, { program }: Io): JunitInput<SurviveFinding> => ({
  name: analysis.name || "cluster",
  report: analysis.report,
  cases: listCheckedVerdicts(analysis, analysis.survival.requirements).map(({ requires, doubts: [skipped] }) => ({
    name: propertyOf(requires),
    skipped,
  })),
  describe: (finding) => [...(finding.timeline ?? []).map(({ event }) => event), ...listRemedies(finding, program)],
})
