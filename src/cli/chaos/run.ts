import { createHash } from "node:crypto"
import { faultLabel, faultNames, propertyNames } from "../../commands/chaos/catalogue.ts"
import { testApplication } from "../../commands/chaos/library.ts"
import { readInputs, readSaved, savedText } from "../../commands/chaos/options.ts"
import type { ChaosOptions, ChaosReport } from "../../commands/chaos/types.ts"
import { chaosLines, chaosWords } from "../../commands/chaos/words.ts"
import { startCluster } from "../../serve/index.ts"
import { QuorateError } from "../../support/errors.ts"
import { printable } from "../../support/printable.ts"
import { exitCodes, exitInterrupted, exitUnwritable } from "../exit.ts"
import { duration, namesIn, oneOf, seedNumber, wholeNumber } from "../input/arguments.ts"
import type { Io } from "../io.ts"
import { commandLine } from "../print/command-line.ts"
import { type Case, junitXml } from "../print/junit.ts"
import { checkOutputFiles, writeOutput } from "../print/output-files.ts"
import { writePages } from "../print/page-file.ts"
import { progressLine } from "../print/progress.ts"
import { clusterOptionsIn } from "../serve/options.ts"
import type { ChaosValues } from "./command.ts"

export function chaosOptionsIn(values: ChaosValues): ChaosOptions {
  const [input, second] = namesIn(values.input) ?? []
  if (second !== undefined)
    throw new QuorateError("USAGE", `--input: expected one topic. Create ${second} with --topic`)
  const { topics, set, ...cluster } = clusterOptionsIn(values)
  const propertiesIn = (flag: "property" | "promise") =>
    (namesIn(values[flag]) ?? []).flatMap((name) => oneOf(flag, name, propertyNames) ?? [])
  const olderTimeout = duration("patience", values.patience)
  const given: ChaosOptions = {
    ...cluster,
    topics: values.topic && topics,
    set: (values.set ?? values["set-file"]) && set,
    input,
    output: namesIn(values.output),
    records: values.records === undefined ? undefined : readInputs(values.records),
    properties: (values.property ?? values.promise) && [...propertiesIn("property"), ...propertiesIn("promise")],
    faults: namesIn(values.fault)?.flatMap(
      (name) => oneOf("fault", faultLabel(name), ["default", ...faultNames.map(faultLabel)]) ?? [],
    ),
    runs: wholeNumber("runs", values.runs, 1),
    seed: seedNumber(values.seed),
    parallel: wholeNumber("parallel", values.parallel, 1, 64),
    timeout: duration("timeout", values.timeout) ?? olderTimeout,
    ...Object.fromEntries((["budget", "slow", "outage"] as const).map((name) => [name, duration(name, values[name])])),
  }
  if (values.replay !== undefined && values.fault)
    throw new QuorateError("USAGE", "--fault: cannot be combined with --replay, which takes the faults from its file")
  return {
    ...(values.replay !== undefined && readSaved(values.replay)),
    ...Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined)),
  }
}

/** One test case per property. */
function junitOf(report: ChaosReport, title: string): string {
  const { failure, verdict, doubts, seconds } = report
  const cases = Object.entries(report.checks).map(([name, checks]): Case => {
    if (failure?.promise === name)
      return { name, checks, outcome: { tag: "failure", message: failure.says }, details: chaosLines(report) }
    if (verdict === "undecided")
      return { name, checks, outcome: { tag: "error", message: "undecided" }, details: doubts }
    const message = failure ? "testing stopped because another property was violated" : "nothing to check"
    return { name, checks, outcome: failure || checks === 0 ? { tag: "skipped", message } : undefined, details: [] }
  })
  return junitXml(title, seconds, [{ name: "chaos", cases }])
}

async function withProgress(command: readonly string[], options: ChaosOptions, io: Io): Promise<ChaosReport> {
  const progress = progressLine(io, io.now(), (line: string, seconds) => `… ${Math.round(seconds)} s: ${line}`)
  let latest = ""
  const timer = setInterval(() => progress.show(latest), 500)
  try {
    return await testApplication(command, {
      ...options,
      shouldStop: io.isInterrupted,
      onProgress(line) {
        latest = line
      },
    })
  } finally {
    clearInterval(timer)
    progress.end()
  }
}

/** Names the settings without effect once, and drops them: a saved failure should not hold the passwords of a Compose file. */
async function withEffectiveSettings(options: ChaosOptions, io: Io): Promise<ChaosOptions> {
  const { brokers, kafka, set } = options
  if (set === undefined) return options
  const { ignoredSettings, stop } = await startCluster({ brokers, kafka, set, log: (line) => io.err(printable(line)) })
  await stop()
  return {
    ...options,
    set: Object.fromEntries(Object.entries(set).filter(([name]) => !ignoredSettings.includes(name))),
  }
}

export async function runChaos(command: readonly string[], values: ChaosValues, io: Io): Promise<number> {
  checkOutputFiles(values)
  const options = await withEffectiveSettings(chaosOptionsIn(values), io)
  const report = await withProgress(command, options, io)
  const { failure, verdict } = report
  const source = commandLine("quorate chaos --", ...command)
  const text =
    failure && (values.replay === undefined || values.save !== undefined) ? savedText(options, failure) : undefined
  const saved =
    text &&
    (values.save ?? `chaos-${failure?.promise}-${createHash("sha256").update(text).digest("hex").slice(0, 6)}.json`)
  const isSaved = !!saved && writeOutput(saved, `${text}`, io)
  const isWritten =
    (values.junit === undefined || writeOutput(values.junit, junitOf(report, source), io)) && isSaved === !!saved
  io.out(
    values.json === true
      ? JSON.stringify({ ...report, ...(isSaved && { saved }) }, null, 2)
      : chaosLines(report, io.width).join("\n"),
  )
  const shared = (["port", "parallel"] as const).flatMap((name) => (values[name] ? [`--${name}`, values[name]] : []))
  if (isSaved && values.json !== true)
    io.out(`Run again: ${commandLine(io.program, "chaos", "--replay", saved, ...shared, "--", ...command)}`)
  writePages(
    values.html,
    [
      {
        kind: "chaos",
        title: `${verdict} · Quorate`,
        source,
        isBroken: verdict === "violated",
        notes: [],
        ...chaosWords(report),
      },
    ],
    io,
  )
  if (io.isInterrupted()) return exitInterrupted
  return exitCodes[verdict] || (isWritten ? 0 : exitUnwritable)
}
