import { mkdirSync } from "node:fs"
import { exitCodes, exitInterrupted } from "../../../src/cli/exit.ts"
import type { Io } from "../../../src/cli/io.ts"
import { newProgressLine } from "../../../src/cli/print/progress.ts"
import { noteRelease } from "../../../src/cli/print/release-note.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { escapeControlCharacters } from "../../../src/support/printable.ts"
import { describeSetup } from "../../serve/cli/options.ts"
import type { FailureOf, ReportOf } from "../core/finished-run.ts"
import { warnOfInheritedAddresses } from "../core/safeguards.ts"
import { formatFirstFailure } from "../report-text.ts"
import type { ChaosValues } from "./flags.ts"
import { parseChaosRequest } from "./request.ts"
import { writeResults } from "./results.ts"
import type { UncheckedChaosOptions } from "./saved.ts"
import { chooseSystem } from "./systems.ts"

/*
 * Runs `quorate chaos`: reads the request, runs the check with a progress line, writes the results and picks the exit
 * code.
 */

export async function runChaos(words: readonly string[], flags: ChaosValues, io: Io): Promise<number> {
  const request = parseChaosRequest(words, flags, (message) => io.err(`note: ${escapeControlCharacters(message)}`))
  const { kafka, replay, "set-file": files } = request.values
  noteRelease(kafka, io)
  // Without files of broker settings, the note describes the default replication, which is what `false` asks for.
  if (!files && !replay && !request.options.zookeeper)
    io.err(`note: Each run gets a new cluster. ${describeSetup(false)}`)
  if (request.options.logs) createLogFolder(request.options.logs)
  const options = await withEffectiveSettings(request.options, io)
  warnOfInheritedAddresses(options, (message) => io.err(`warning: ${message}`))
  const report = await withProgress(request.command, options, io)
  writeResults(report, { ...request, options }, io)
  if (io.isInterrupted()) return exitInterrupted
  return exitCodes[report.verdict]
}

/** A wrong folder must not show only after the check has taken its time. */
function createLogFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true })
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new QuorateError("FILE", `--logs ${folder}: cannot create this folder (${code}); choose another place`)
  }
}

async function withProgress(command: readonly string[], options: UncheckedChaosOptions, io: Io): Promise<ReportOf> {
  const progress = newProgressLine(io, io.now(), (line: string, seconds) => `… ${Math.round(seconds)} s: ${line}`)
  let latest = ""
  const timer = setInterval(() => progress.show(latest), 500)
  try {
    return await chooseSystem(options).test(command, {
      ...options,
      shouldStop: io.isInterrupted,
      onFailure(failure: FailureOf) {
        progress.end()
        io.err(formatFirstFailure(failure, io.width).join("\n"))
      },
      onProgress(line: string, kind?: "notice") {
        if (kind === "notice") {
          progress.end()
          io.err(escapeControlCharacters(line))
        } else latest = line
      },
    })
  } finally {
    clearInterval(timer)
    progress.end()
  }
}

/**
 * Drops the settings without effect, because a saved failure should not hold the passwords of a Compose file. To find
 * them, it starts the servers once and stops them again, which also tells the user about them only once.
 */
async function withEffectiveSettings(options: UncheckedChaosOptions, io: Io): Promise<UncheckedChaosOptions> {
  const { set } = options
  if (set === undefined) return options
  const { ignoredSettings, stop } = await chooseSystem(options).serve(options, (line) =>
    io.err(escapeControlCharacters(line)),
  )
  await stop()
  return {
    ...options,
    set: Object.fromEntries(Object.entries(set).filter(([name]) => !ignoredSettings.includes(name))),
  }
}
