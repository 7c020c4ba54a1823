// The steps of the reference model (partition.ts) for topic deletion and metadata. Each returns the next state, or
// undefined if it is impossible.

import { endHistory } from "./reading.ts"
import type { NextVisiblePartition, VisiblePartition, VisiblePartitionRules } from "./state.ts"

/** A client requests the deletion of the topic (1), or learns that its request was rejected (-1). */
export function requestDeletion(state: VisiblePartition, change: 1 | -1): NextVisiblePartition {
  const { requested, done } = state.deletions
  return requested + change < done ? undefined : { ...state, deletions: { requested: requested + change, done } }
}

/**
 * The topic is deleted and created again. Its new log knows no records and no producers. A deletion does not excuse a
 * loss that final reads have already shown, so `endHistory` checks those first. It cannot come between a write
 * (`changed`) and the response that needed it.
 */
export function deleteTopic(state: VisiblePartition, rules: VisiblePartitionRules): NextVisiblePartition {
  const { logs, changed, deletions } = state
  if (deletions.done === deletions.requested || changed !== null || !endHistory(state, rules)) return undefined
  return {
    ...state,
    logs: [...logs, []],
    deletions: { ...deletions, done: deletions.done + 1 },
    finalReads: [],
  }
}

/** What a broker says of the leader. */
export interface VisibleLeader {
  readonly epoch: number
  readonly leader: number
}

/** An epoch has one leader. After a deletion, nobody knows which topic of this name a broker means. */
export function recordLeader(state: VisiblePartition, { epoch, leader }: VisibleLeader): NextVisiblePartition {
  const { leaders, deletions } = state
  if (deletions.done > 0) return state
  return (leaders[epoch] ?? leader) === leader ? { ...state, leaders: { ...leaders, [epoch]: leader } } : undefined
}
