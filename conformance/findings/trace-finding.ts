import { join } from "node:path"
import { systems } from "../../properties/systems.ts"
import { readTrace, type Trace } from "../../src/formats/trace/read.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { formatDeviationLines, formatExecutedMove } from "../../tools/real/cli/real-report.ts"
import { retryIfDisturbed } from "../../tools/real/cluster/errors.ts"
import type { RealClusterOptions } from "../../tools/real/cluster/settings.ts"
import {
  isObstacle,
  type PlannedMove,
  type ReproductionPlan,
  type ReproductionRound,
} from "../../tools/real/reproduce/plan.ts"
import { createPlan } from "../../tools/real/reproduce/planner.ts"
import { type ReproductionResult, runPlan } from "../../tools/real/reproduce/run-plan.ts"
import { ReproductionRunner } from "../../tools/real/runner/plan-runner.ts"
import { HistoryRecorder } from "../../tools/wire/recorder/history.ts"
import { fetchFrom } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import { KafkaClient } from "../../tools/wire/recorder/kafka/client.ts"
import { type FindingRunOptions, judgeRun, type RecordedFindingResult } from "./finding.ts"
import { type PartitionColumn, PartitionObserver } from "./partition-view.ts"

/** A finding that is a trace in `traces/real`, with one partition `orders-0`. */
export interface TraceFinding {
  readonly name: string
  readonly columns: readonly PartitionColumn[]
  /** What the control run does differently. */
  readonly control: (
    trace: Trace,
    plan: ReproductionPlan,
  ) => Pick<ReproductionPlan, "plannedMoves"> & Pick<RealClusterOptions, "features">
}

/** Includes the result of `quorate replay --real`. */
export type TraceFindingResult = RecordedFindingResult & { readonly staged: ReproductionResult }

/** Stands for the starts after the plan. The sessions must be short enough for them. */
const restart: PlannedMove = { step: null, move: { server: { is: "start", role: "broker", id: 1 } } }

/** Reproduces a trace as `quorate replay --real` does. Then all brokers return, and `judge` decides by what the clients saw. */
export function reproduceTraceFinding(finding: TraceFinding, attempt: FindingRunOptions): Promise<TraceFindingResult> {
  const { release, isControl, classes, say } = attempt
  const trace = readTrace(join(packageRoot, "traces/real", `${finding.name}.yaml`), systems)
  const planned = createPlan(trace, release)
  if (isObstacle(planned)) throw new Error(`${finding.name} cannot be reproduced on real servers: ${planned.reason}`)
  const { plannedMoves, ...options } = isControl
    ? finding.control(trace, planned)
    : { plannedMoves: planned.plannedMoves }
  const plan = { cluster: planned.cluster, symptom: planned.symptom, plannedMoves, notes: [] }
  return retryIfDisturbed(async (room) => {
    const history = new HistoryRecorder("kafka", { minInsyncReplicas: 2 }, { release, isControl })
    const player = await ReproductionRunner.start(
      { ...plan, plannedMoves: [...plannedMoves, restart] },
      { ...options, classes, room, history },
    )
    try {
      return await run(plan, {
        player,
        history,
        say,
        view: new PartitionObserver(player.cluster.kafka, "orders", finding.columns),
      })
    } finally {
      await player.close()
    }
  }, say)
}

interface RunContext extends Pick<FindingRunOptions, "say"> {
  readonly player: ReproductionRunner
  readonly history: HistoryRecorder
  readonly view: PartitionObserver
}

async function run(plan: ReproductionPlan, context: RunContext): Promise<TraceFindingResult> {
  const { player, history, view, say } = context
  const perform = async (plannedMove: PlannedMove): Promise<ReproductionRound> => {
    const round = await player.perform(plannedMove)
    await show(context, formatExecutedMove({ plannedMove, round }))
    return round
  }
  say(view.head())
  const staged = await runPlan(plan, perform, () => {})
  if (staged.answer === "differs") say(staged.deviations.flatMap(formatDeviationLines).join("\n"))

  await player.heal()
  await show(context, "all brokers run again")
  const record = 1 + plan.plannedMoves.filter(({ move }) => move.requests?.[view.topic]?.is === "write").length
  const { topics } = await perform({ step: null, move: { requests: { [view.topic]: { is: "write", record } } } })
  const reader = new KafkaClient(player.cluster.kafka, history, "reader")
  await reader.record(topics?.[view.topic]?.[0]?.leader ?? 0, fetchFrom(view.partition, 0, { final: true }))
  reader.close()
  const logs = player.cluster.kafka.plan.brokers.flatMap((broker) => view.relevantLogLines(broker))
  return { ...judgeRun(history, logs), staged }
}

async function show({ history, view, say }: RunContext, what: string): Promise<void> {
  history.note({ note: what })
  say(await view.row(what))
}
