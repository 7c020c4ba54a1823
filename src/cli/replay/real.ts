import { setTimeout as sleep } from "node:timers/promises"
import { undisturbed } from "../../commands/lockstep/real/errors.ts"
import type { Round } from "../../commands/lockstep/recording/tape.ts"
import { type Played, perform, type Staged } from "../../commands/lockstep/reproduce/perform.ts"
import { type Cue, isObstacle, type Plan } from "../../commands/lockstep/reproduce/plan.ts"
import { planOrStandIn } from "../../commands/lockstep/reproduce/stand-in.ts"
import type { Trace } from "../../formats/trace/read.ts"
import { wrapText } from "../../support/text.ts"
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

/** `quorate replay TRACE --real`: reproduces a trace on a local cluster, and compares it with the model after each event. */
export async function replayReal(given: Trace, { release, isJson }: RealOptions, io: Io): Promise<number> {
  const say: Say = (lines) => {
    io.status("")
    for (const line of lines) (isJson ? io.err : io.out)(line)
  }
  const { trace, plan } = planOrStandIn(given, release)
  say(wrapText(`${trace.file}: ${trace.data.says ?? trace.property.says}`, io.width).map(paintFor(io).strong))
  say([...trace.notes, ...(plan.notes ?? [])].flatMap((note) => wrapText(note, io.width, "  ")))
  const complain = (line: string): void => say(wrapText(line, io.width))
  const { staged, played } = isObstacle(plan)
    ? { staged: plan, played: [] }
    : await undisturbed((room) => unlessInterrupted(onNewCluster(plan, room, say, io), io), complain)
  if (staged === undefined) return exitInterrupted
  say(["", ...answerLines(staged, io)])
  if (isJson) io.out(JSON.stringify(realJson(trace, plan, played, staged), null, 2))
  return realExitCodes[staged.answer]
}

/** No server outlives the run. */
async function onNewCluster(plan: Plan, room: number, say: Say, io: Io): Promise<Run> {
  say(["", `Starting ${clusterText(plan.cluster)} on this machine.`])
  const { Player } = await import("../../commands/lockstep/pauses/player.ts")
  const player = await Player.start(plan, { room, say: io.err })
  const played: Played[] = []
  const play = (cue: Cue): Promise<Round> => {
    io.status(`${cueText(cue)} …`)
    return player.play(cue)
  }
  const onRound = (one: Played): void => {
    say(roundLines(one, played.at(-1), io))
    played.push(one)
  }
  try {
    return { staged: await perform(plan, play, onRound), played }
  } finally {
    io.status("")
    await player.close()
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
  return { staged: undefined, played: [] }
}
