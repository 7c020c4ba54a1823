import { setTimeout as sleep } from "node:timers/promises"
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

/** `quorate replay TRACE --real`: stages a trace on a local cluster, and compares it with the model after each event. */
export async function replayReal(trace: Trace, { release, isJson }: RealOptions, io: Io): Promise<number> {
  const say = (lines: readonly string[]): void => {
    io.status("")
    for (const line of lines) (isJson ? io.err : io.out)(line)
  }
  const planned = planOf(trace, release)
  const plan = isObstacle(planned) ? undefined : planned
  say(wrapped(`${trace.file}: ${trace.data.says ?? trace.property.says}`, io.width).map(paintFor(io).strong))
  say([...trace.notes, ...(plan?.notes ?? [])].flatMap((note) => wrapped(note, io.width, "  ")))
  const played: Played[] = []
  const onRound = (one: Played): void => {
    say(roundLines(one, played.at(-1), io))
    played.push(one)
  }
  if (plan !== undefined) say(["", `Starting ${clusterText(plan.cluster)} on this machine.`])
  const staged = isObstacle(planned) ? planned : await onRealCluster(planned, onRound, io)
  if (staged === undefined) return exitInterrupted
  say(["", ...answerLines(staged, io)])
  if (isJson) io.out(JSON.stringify(realJson(trace, plan, played, staged), null, 2))
  return realExitCodes[staged.answer]
}

/** Undefined if the user stops the run. No server outlives it. */
async function onRealCluster(plan: Plan, onRound: (played: Played) => void, io: Io): Promise<Staged | undefined> {
  const { RealCluster } = await import("../../lockstep/real/real-cluster.ts")
  const cluster = await RealCluster.start(plan.cluster, { say: io.err })
  const over = new AbortController()
  const play = (cue: Cue): Promise<Round> => {
    io.status(`${cueText(cue)} …`)
    return cluster.play(cue.move)
  }
  try {
    return await Promise.race([perform(plan, play, onRound), interruption(io, over.signal)])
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
