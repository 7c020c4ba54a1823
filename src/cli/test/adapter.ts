import { testAdapterProgram } from "../../adapters/check/test-program.ts"
import { adapterDepthMax } from "../../adapters/protocol/options.ts"
import type { ImplementationOptions } from "../../adapters/protocol/types.ts"
import type { AdapterReport } from "../../adapters/result/finished-run.ts"
import { formatCommandLine } from "../../support/command-line.ts"
import { QuorateError } from "../../support/errors.ts"
import { escapeControlCharacters } from "../../support/printable.ts"
import { exitCodes, exitInterrupted } from "../exit.ts"
import { parseDuration, parseNames, parseSeed, parseShard, parseWholeNumber } from "../input/arguments.ts"
import type { Io } from "../io.ts"
import { writeJunit } from "../print/junit-report.ts"
import { checkOutputFiles } from "../print/output-files.ts"
import { parseOutputFormat } from "../print/picture-options.ts"
import { newProgressLine } from "../print/progress.ts"
import { drawCounterexample } from "./adapter-pictures.ts"
import type { TestArguments } from "./arguments.ts"
import { adapterFlags } from "./arguments.ts"

const sharedFlags = ["runs", "seed", "timeout", "replay", "known", "save", "budget", "html", "junit", "json", "verbose"]

/** The most copies of the program, because one thread drives them all. To go beyond that, a user runs shards. */
const workersMax = 64

/** `quorate test --adapter -- COMMAND`: whether the user's system does what the model does. */
export async function runAdapterTest(command: readonly string[], values: TestArguments, io: Io): Promise<number> {
  const useless = Object.keys(values).find((name) => !(name in adapterFlags) && !sharedFlags.includes(name))
  if (useless !== undefined) throw new QuorateError("USAGE", `test: --${useless} is for a URL, and not for --adapter`)
  checkOutputFiles(values)
  const form = parseOutputFormat(values)
  const workers = parseWholeNumber("workers", values.workers, 1, workersMax) ?? 1
  if (values.workers !== undefined && values.replay !== undefined)
    throw new QuorateError(
      "USAGE",
      "test: --workers would have no effect, because a replay uses one copy of the program",
    )
  const start = io.now()
  const progress = newProgressLine(io, start, (message: string, seconds) => `… ${Math.round(seconds)} s: ${message}`)
  const options: ImplementationOptions = {
    nodes: parseNames(values.nodes)?.flatMap((size) => parseWholeNumber("nodes", size, 1, 7) ?? []),
    minInsyncReplicas: parseWholeNumber("min-isr", values["min-isr"], 1),
    kafka: values.kafka,
    runs: parseWholeNumber("runs", values.runs, 1),
    depth: parseWholeNumber("depth", values.depth, 1, adapterDepthMax),
    seed: parseSeed(values.seed),
    skipRules: values["skip-rule"],
    shrinkRuns: parseWholeNumber("shrink-runs", values["shrink-runs"], 0),
    timeout: parseDuration("timeout", values.timeout),
    budget: parseDuration("budget", values.budget),
    shard: parseShard(values.shard),
    save: values.save,
    replay: values.replay,
    known: values.known,
    shouldStop: io.isInterrupted,
    onProgress: progress.show,
  }
  function onLog(line: string): void {
    if (values.verbose) io.err(escapeControlCharacters(line))
  }
  // The adapter declares its subject, which is the kind of system that it drives. Only the subject `nodes` shows
  // messages, which a diagram needs.
  function onSubject(subject: string): void {
    const picture = form ?? (values.html && "html")
    if (picture && subject !== "nodes")
      throw new QuorateError(
        "USAGE",
        `test: --${picture} draws messages, which only an adapter with the subject "nodes" shows`,
      )
  }
  try {
    const tested = await testAdapterProgram(command, options, { workers, onLog, onSubject }).finally(progress.end)
    const report = addNotes(tested, listLateFlags(command))
    const forPeople = report.text + formatReplay(report, command, values, io)
    const text = values.json ? JSON.stringify(report, null, 2) : forPeople
    const input = { name: report.subject, report, seconds: io.now() - start, describe: () => [forPeople] }
    writeJunit(values.junit, "quorate test --adapter", [{ ...input, describeTolerated: ({ file = "" }) => [file] }], io)
    io[form ? "err" : "out"](text.split("\n").map(escapeControlCharacters).join("\n"))
    if (form || values.html) drawCounterexample(report, form, values.html, io)
    return io.isInterrupted() ? exitInterrupted : exitCodes[report.verdict]
  } catch (error) {
    if (io.isInterrupted()) return exitInterrupted
    throw error
  }
}

/**
 * Warns of Quorate's flags that stand after `--`, where they go to the user's program. That is no error, because the
 * program may have a flag of the same name.
 */
function listLateFlags(command: readonly string[]): readonly string[] {
  const late = [...sharedFlags, ...Object.keys(adapterFlags)].filter((name) =>
    command.some((word) => word.split("=")[0] === `--${name}`),
  )
  return late.map((name) => `! --${name} stands after --, so your program got it, and Quorate did not use it.`)
}

const addNotes = (report: AdapterReport, notes: readonly string[]): AdapterReport => ({
  ...report,
  notes: [...report.notes, ...notes],
  text: [report.text, ...notes].join("\n  "),
})

function formatReplay(
  { violations: [difference] }: AdapterReport,
  command: readonly string[],
  { timeout, "skip-rule": skipped = [] }: TestArguments,
  io: Io,
): string {
  if (difference?.file === undefined) return ""
  const options = [
    "--replay",
    difference.file,
    ...(timeout === undefined ? [] : ["--timeout", timeout]),
    ...skipped.flatMap((rule) => ["--skip-rule", rule]),
  ]
  return `\n\nTo run it again:\n  ${formatCommandLine(io.program, "test", "--adapter", ...options, "--", ...command)}`
}
