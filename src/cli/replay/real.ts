import { setTimeout as sleep } from "node:timers/promises"
import { SpoiledRound } from "../../lockstep/real/errors.ts"
import { sessionMsOf } from "../../lockstep/real/settings.ts"
import { type Played, perform, type Staged } from "../../lockstep/stage/perform.ts"
import { type Cue, isObstacle, type Plan } from "../../lockstep/stage/plan.ts"
import { planOf } from "../../lockstep/stage/planner.ts"
import type { Round } from "../../lockstep/tape/tape.ts"
import type { Trace } from "../../trace/read.ts"
import { wrapped } from "../../trace/text.ts"
import { exitInterrupted } from "../exit.ts"
import { type Io, paintFor } from "../io.ts"
import { answerLines, clusterText, cueText, realExitCodes, realJson, roundLines } from "./real-report.ts"

export interface RealOptions {
  readonly release: string | undefined
  readonly isJson: boolean
}

interface Run {
  /** Undefined if the user has stopped the run. */
  readonly staged: Staged | undefined
  readonly played: readonly Played[]
}

type Say = (lines: readonly string[]) => void

const attempts = 3

/** `quorate replay TRACE --real`: stages a trace on a local cluster, and compares it with the model after each event. */
export async function replayReal(trace: Trace, { release, isJson }: RealOptions, io: Io): Promise<number> {
  const say: Say = (lines) => {
    io.status("")
    for (const line of lines) (isJson ? io.err : io.out)(line)
  }
  const plan = planOf(trace, release)
  say(wrapped(`${trace.file}: ${trace.data.says ?? trace.property.says}`, io.width).map(paintFor(io).strong))
  say([...trace.notes, ...(plan.notes ?? [])].flatMap((note) => wrapped(note, io.width, "  ")))
  const { staged, played } = isObstacle(plan) ? { staged: plan, played: [] } : await undisturbed(plan, say, io)
  if (staged === undefined) return exitInterrupted
  say(["", ...answerLines(staged, io)])
  if (isJson) io.out(JSON.stringify(realJson(trace, plan, played, staged), null, 2))
  return realExitCodes[staged.answer]
}

/** On a busy machine, a running broker can lose its session. That says nothing about Kafka, so a new cluster gets longer ones. */
async function undisturbed(plan: Plan, say: Say, io: Io): Promise<Run> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await onNewCluster(plan, attempt * sessionMsOf(plan.cluster, {}), say, io)
    } catch (error) {
      if (!(error instanceof SpoiledRound) || error.kind !== "disturbed" || attempt === attempts) throw error
      say(wrapped(error.message, io.width))
    }
  }
}

/** No server outlives the run. */
async function onNewCluster(plan: Plan, sessionMs: number, say: Say, io: Io): Promise<Run> {
  say(["", `Starting ${clusterText(plan.cluster)} on this machine.`])
  const { RealCluster } = await import("../../lockstep/real/real-cluster.ts")
  const cluster = await RealCluster.start(plan.cluster, { sessionMs, say: io.err })
  const played: Played[] = []
  const play = (cue: Cue): Promise<Round> => {
    io.status(`${cueText(cue)} …`)
    return cluster.play(cue.move)
  }
  const onRound = (one: Played): void => {
    say(roundLines(one, played.at(-1), io))
    played.push(one)
  }
  const over = new AbortController()
  try {
    return { staged: await Promise.race([perform(plan, play, onRound), interruption(io, over.signal)]), played }
  } finally {
    over.abort()
    io.status("")
    await cluster.close()
  }
}

async function interruption(io: Io, signal: AbortSignal): Promise<undefined> {
  while (!io.isInterrupted() && !signal.aborted) await sleep(100)
  return undefined
}
