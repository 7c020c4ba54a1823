// Checks the moves of a plan against the statuses that earlier moves have given the servers: up, paused or down.

import type { ClusterShape, LockstepMove } from "../../../src/driver/instance/recording.ts"
import { canDescribe, statusesAfter, whyUnrunnable } from "../cluster/runnable.ts"
import { newObstacle, type PlannedMove, type ReproductionObstacle } from "./plan.ts"

/** Whether a client can read the metadata after some moves. */
export const canBeDescribed = (cluster: ClusterShape, moves: readonly LockstepMove[]): boolean =>
  canDescribe(statusesAfter(cluster, moves), cluster.mode)

/** The obstacle for the first move that a real cluster cannot run. Undefined if it can run all of them. */
export function findUnrunnableMove(
  cluster: ClusterShape,
  plannedMoves: readonly PlannedMove[],
): ReproductionObstacle | undefined {
  const moves = plannedMoves.map(({ move }) => move)
  for (const [index, { step, move }] of plannedMoves.entries()) {
    const why = whyUnrunnable(statusesAfter(cluster, moves.slice(0, index)), move)
    if (why !== undefined) return newObstacle(step, `A real cluster cannot do this and then settle: ${why}.`)
  }
  return undefined
}
