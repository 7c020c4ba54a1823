import { join } from "node:path"
import { systems } from "../../properties/systems.ts"
import { deviationLines, playedText } from "../../src/cli/replay/real-report.ts"
import { Player } from "../../src/commands/lockstep/pauses/player.ts"
import { undisturbed } from "../../src/commands/lockstep/real/errors.ts"
import type { RealOptions } from "../../src/commands/lockstep/real/settings.ts"
import { perform, type Staged } from "../../src/commands/lockstep/reproduce/perform.ts"
import { type Cue, isObstacle, type Plan, type StagedRound } from "../../src/commands/lockstep/reproduce/plan.ts"
import { planOf } from "../../src/commands/lockstep/reproduce/planner.ts"
import { readTrace, type Trace } from "../../src/formats/trace/read.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { HistoryRecorder } from "../../src/wire/recorder/history.ts"
import { fetchFrom } from "../../src/wire/recorder/kafka/calls/logs.ts"
import { KafkaClient } from "../../src/wire/recorder/kafka/client.ts"
import { type Attempt, judged, type RecordedOutcome } from "./finding.ts"
import { type Column, PartitionView } from "./partition-view.ts"

/** A finding that is a trace in `traces/real`, with one partition `orders-0`. */
export interface StagedFinding {
  readonly name: string
  readonly columns: readonly Column[]
  /** What the control run does differently. */
  readonly control: (trace: Trace, plan: Plan) => Pick<Plan, "cues"> & Pick<RealOptions, "features">
}

/** Includes the result of `quorate replay --real`. */
export type StagedOutcome = RecordedOutcome & { readonly staged: Staged }

/** Stands for the starts after the plan. The sessions must be short enough for them. */
const restart: Cue = { step: null, move: { server: { is: "start", role: "broker", id: 1 } } }

/** Reproduces a trace as `quorate replay --real` does. Then all brokers return, and `judge` decides by what the clients saw. */
export function stageFinding(finding: StagedFinding, attempt: Attempt): Promise<StagedOutcome> {
  const { release, isControl, classes, say } = attempt
  const trace = readTrace(join(packageRoot, "traces/real", `${finding.name}.yaml`), systems)
  const planned = planOf(trace, release)
  if (isObstacle(planned)) throw new Error(`${finding.name} cannot be reproduced on real servers: ${planned.reason}`)
  const { cues, ...options } = isControl ? finding.control(trace, planned) : { cues: planned.cues }
  const plan = { cluster: planned.cluster, symptom: planned.symptom, cues, notes: [] }
  return undisturbed(async (room) => {
    const history = new HistoryRecorder("kafka", { minInsyncReplicas: 2 }, { release, isControl })
    const player = await Player.start({ ...plan, cues: [...cues, restart] }, { ...options, classes, room, history })
    try {
      return await run(plan, {
        player,
        history,
        say,
        view: new PartitionView(player.cluster.kafka, "orders", finding.columns),
      })
    } finally {
      await player.close()
    }
  }, say)
}

interface Scene extends Pick<Attempt, "say"> {
  readonly player: Player
  readonly history: HistoryRecorder
  readonly view: PartitionView
}

async function run(plan: Plan, scene: Scene): Promise<StagedOutcome> {
  const { player, history, view, say } = scene
  const play = async (cue: Cue): Promise<StagedRound> => {
    const round = await player.play(cue)
    await show(scene, playedText({ cue, round }))
    return round
  }
  say(view.head())
  const staged = await perform(plan, play, () => {})
  if (staged.answer === "differs") say(staged.deviations.flatMap(deviationLines).join("\n"))

  await player.heal()
  await show(scene, "all brokers run again")
  const record = 1 + plan.cues.filter(({ move }) => move.requests?.[view.topic]?.is === "write").length
  const { topics } = await play({ step: null, move: { requests: { [view.topic]: { is: "write", record } } } })
  const reader = new KafkaClient(player.cluster.kafka, history, "reader")
  await reader.record(topics?.[view.topic]?.[0]?.leader ?? 0, fetchFrom(view.partition, 0, { final: true }))
  reader.close()
  const logs = player.cluster.kafka.plan.brokers.flatMap((broker) => view.logged(broker))
  return { ...judged(history, logs), staged }
}

async function show({ history, view, say }: Scene, what: string): Promise<void> {
  history.note({ note: what })
  say(await view.row(what))
}
