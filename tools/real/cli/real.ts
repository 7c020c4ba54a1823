import { setTimeout as sleep } from "node:timers/promises"
import { exitCodes, exitInterrupted } from "../../../src/cli/exit.ts"
import { createStyles, type Io } from "../../../src/cli/io.ts"
import { writeJunit } from "../../../src/cli/print/junit-report.ts"
import type { RecordedRound } from "../../../src/driver/instance/recording.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import type { Cause } from "../../../src/report/report.ts"
import { wrapText } from "../../../src/support/text.ts"
import { retryIfDisturbed } from "../cluster/errors.ts"
import { isObstacle, newObstacle, type PlannedMove, type ReproductionPlan } from "../reproduce/plan.ts"
import { type ExecutedMove, type ReproductionResult, runPlan } from "../reproduce/run-plan.ts"
import { planOrSubstitute } from "../reproduce/substitute.ts"
import {
  decideReal,
  describeCluster,
  formatPlannedMove,
  formatRealResult,
  formatRoundLines,
  realToJson,
} from "./real-report.ts"

export interface RealReplayOptions {
  readonly release: string | undefined
  readonly isJson: boolean
  readonly junit?: string | undefined
  /** Why the model has the violation. It is asked only if real servers have it too. */
  readonly findCause: () => Cause
  /** Why the trace cannot run on real servers, if that is known already. */
  readonly obstacle?: string | undefined
}

interface Run {
  /** Undefined if the user has stopped the run. */
  readonly result: ReproductionResult | undefined
  readonly executed: readonly ExecutedMove[]
}

type Say = (lines: readonly string[]) => void

/** `quorate replay TRACE --real`: reproduces a trace on a local cluster, and compares it with the model after each event. */
export async function replayReal(
  given: Trace,
  { release, isJson, junit, findCause, obstacle }: RealReplayOptions,
  io: Io,
): Promise<number> {
  const say: Say = (lines) => {
    io.status("")
    for (const line of lines) (isJson ? io.err : io.out)(line)
  }
  const { trace, plan } =
    obstacle === undefined ? planOrSubstitute(given, release) : { trace: given, plan: newObstacle(null, obstacle) }
  say(wrapText(`${trace.file}: ${trace.data.says ?? trace.property.says}`, io.width).map(createStyles(io).strong))
  say([...trace.notes, ...(plan.notes ?? [])].flatMap((note) => wrapText(note, io.width, "  ")))
  const complain = (line: string): void => say(wrapText(line, io.width))
  const { result, executed } = isObstacle(plan)
    ? { result: plan, executed: [] }
    : await retryIfDisturbed(
        (sessionFactor) => unlessInterrupted(runOnNewCluster(plan, sessionFactor, say, io), io),
        complain,
      )
  if (result === undefined) return exitInterrupted
  const report = decideReal(trace, result, { findCause, notes: [...trace.notes, ...(plan.notes ?? [])] })
  say(["", ...formatRealResult(result, report, io)])
  if (isJson) io.out(JSON.stringify(realToJson(trace, plan, executed, result, report), null, 2))
  writeJunit(junit, "quorate replay --real", [{ name: trace.file, report }], io)
  return exitCodes[report.verdict]
}

/**
 * No server outlives the run. `sessionFactor` lengthens the brokers' sessions. It grows with each retry, after a busy
 * machine has made a healthy broker lose its session.
 */
async function runOnNewCluster(plan: ReproductionPlan, sessionFactor: number, say: Say, io: Io): Promise<Run> {
  say(["", `Starting ${describeCluster(plan.cluster)} on this machine.`])
  const { ReproductionRunner } = await import("../runner/plan-runner.ts")
  const runner = await ReproductionRunner.start(plan, { room: sessionFactor, say: io.err })
  const executed: ExecutedMove[] = []
  const runMove = (plannedMove: PlannedMove): Promise<RecordedRound> => {
    io.status(`${formatPlannedMove(plannedMove)} …`)
    return runner.perform(plannedMove)
  }
  const onRound = (one: ExecutedMove): void => {
    say(formatRoundLines(one, executed.at(-1), io))
    executed.push(one)
  }
  try {
    return { result: await runPlan(plan, runMove, onRound), executed }
  } finally {
    io.status("")
    await runner.close()
  }
}

/** Ctrl-C also reaches the programs that a run has started, so an error after it means nothing. */
async function unlessInterrupted(run: Promise<Run>, io: Io): Promise<Run> {
  let hasEnded = false
  void Promise.allSettled([run]).then(() => {
    hasEnded = true
  })
  do await sleep(100)
  while (!hasEnded && !io.isInterrupted())
  if (!io.isInterrupted()) return run
  const { closeAllServers } = await import("../../real-servers/server-processes.ts")
  await closeAllServers()
  return { result: undefined, executed: [] }
}
