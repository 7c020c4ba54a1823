import type { TestOptions } from "../../live/options.ts"
import { testServer } from "../../live/test-server.ts"
import { reportLines } from "../../live/words/report-lines.ts"
import { exitCodes, exitInterrupted } from "../exit.ts"
import { duration, seedNumber, wholeNumber } from "../input/arguments.ts"
import { type Io, paintFor } from "../io.ts"
import { progressLine } from "../print/progress.ts"
import type { Values } from "./arguments.ts"
import { progressText } from "./progress.ts"

/** Tests the server, prints the report, and gives the exit code. */
export async function runTest(url: string, values: Values, io: Io): Promise<number> {
  const options = optionsOf(values)
  const progress = progressLine(io, io.now(), progressText)
  const report = await testServer(url, { ...options, shouldStop: io.isInterrupted, onProgress: progress.show })
  progress.end()
  const look = { width: io.width, isVerbose: values.verbose === true, paint: paintFor(io) }
  if (values.json === true) io.out(JSON.stringify(report, null, 2))
  else io.out(reportLines({ ...options, report }, look).join("\n"))
  return report.stoppedBy === "interrupt" ? exitInterrupted : exitCodes[report.verdict]
}

const optionsOf = (values: Values): TestOptions => ({
  features: values.feature?.flatMap((names) => names.split(",")),
  runs: wholeNumber("runs", values.runs, 1),
  budget: duration("budget", values.budget),
  seed: seedNumber(values.seed),
  parallel: wholeNumber("parallel", values.parallel, 1, 64),
  timeout: duration("timeout", values.timeout),
  allowAdvertised: values["allow-advertised"],
  allowShared: values["allow-shared"],
})
