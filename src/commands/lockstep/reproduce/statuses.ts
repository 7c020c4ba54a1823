import { canDescribe, statusesAfter, whyUnplayable } from "../real/playable.ts"
import type { ClusterShape, Move } from "../recording/tape.ts"
import { type Cue, type Obstacle, obstacle } from "./plan.ts"

/** Whether a client can read the metadata after some moves. */
export const canBeDescribed = (cluster: ClusterShape, moves: readonly Move[]): boolean =>
  canDescribe(statusesAfter(cluster, moves), cluster.mode)

/** The first cue that a real cluster cannot play. */
export function unplayable(cluster: ClusterShape, cues: readonly Cue[]): Obstacle | undefined {
  const moves = cues.map(({ move }) => move)
  for (const [index, { step, move }] of cues.entries()) {
    const why = whyUnplayable(statusesAfter(cluster, moves.slice(0, index)), move)
    if (why !== undefined) return obstacle(step, `A real cluster cannot do this and then settle: ${why}.`)
  }
  return undefined
}
