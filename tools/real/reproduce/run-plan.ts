// Runs a plan move by move, and compares each real round with the model's prediction. If they differ, the model may
// decide its races as Kafka did and plan the rest again. A difference is reported only if that does not explain it.

import type { RecordedRound } from "../../../src/driver/instance/recording.ts"
import { sameData } from "../../../src/engine/data.ts"
import { findDeviations, type TopicDeviation } from "./expectation.ts"
import {
  newObstacle,
  type PlannedMove,
  type ReproductionObstacle,
  type ReproductionPlan,
  type ReproductionRound,
} from "./plan.ts"

/** The three outcomes of running a trace on real servers. */
export type ReproductionResult =
  | { readonly answer: "reproduced"; readonly shown: string }
  | { readonly answer: "differs"; readonly plannedMove: PlannedMove; readonly deviations: readonly TopicDeviation[] }
  | ReproductionObstacle

/** A planned move, and the round that the real cluster showed after it. */
export interface ExecutedMove {
  readonly plannedMove: PlannedMove
  readonly round: ReproductionRound
}

/** `runMove` performs a move on real servers. `onRound` sees every round, also one that differs from the model. */
export async function runPlan(
  plan: ReproductionPlan,
  runMove: (plannedMove: PlannedMove) => Promise<RecordedRound>,
  onRound: (played: ExecutedMove) => void,
): Promise<ReproductionResult> {
  const rounds: RecordedRound[] = []
  let { plannedMoves } = plan
  for (let plannedMove = plannedMoves[0]; plannedMove !== undefined; plannedMove = plannedMoves[rounds.length]) {
    const round = await runMove(plannedMove)
    rounds.push(round)
    onRound({ plannedMove, round })
    const found = deviationsAt(plannedMove, round)
    if (found.length === 0) continue
    const others = plan.along?.(rounds)
    if (others === undefined || !agreeWith(others, rounds)) return { answer: "differs", plannedMove, deviations: found }
    plannedMoves = others
  }
  const shown = plan.symptom(rounds)
  if (shown !== null) return { answer: "reproduced", shown }
  return newObstacle(
    plannedMoves.at(-1)?.step ?? null,
    "No server could describe the real cluster after the last event.",
  )
}

const deviationsAt = ({ expected }: PlannedMove, round: RecordedRound): readonly TopicDeviation[] =>
  expected === undefined ? [] : findDeviations(round, expected)

const isSameMove = ({ move }: PlannedMove, round: RecordedRound): boolean =>
  sameData(move.server ?? move.requests, round.server ?? round.requests)

const agreeWith = (plannedMoves: readonly PlannedMove[], rounds: readonly RecordedRound[]): boolean =>
  rounds.every((round, index) => {
    const plannedMove = plannedMoves[index]
    return plannedMove !== undefined && isSameMove(plannedMove, round) && deviationsAt(plannedMove, round).length === 0
  })
