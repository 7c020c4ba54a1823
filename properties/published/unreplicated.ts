import type { Where } from "../../src/engine/index.ts"
import { isSameEntry, type PublishedState, replicaIn } from "../../src/model/published/kafka/index.ts"

/**
 * Finds a record below the high watermark of a replica that believes to be the leader, which a member of the ISR does
 * not have at the same offset.
 */
export function findUnreplicatedRecord(
  state: PublishedState,
  leader: number,
  isrOf: (state: PublishedState) => readonly number[],
): Where | null {
  const replica = replicaIn(state, leader)
  return replica.leader === leader && replica.highWatermark > 0 ? findMissingRecord(state, leader, isrOf(state)) : null
}

/** All replicas. Each may believe to be the leader. */
export const replicasOf = ({ replicas }: PublishedState): readonly number[] => Object.keys(replicas).map(Number)

function findMissingRecord(state: PublishedState, leader: number, isr: readonly number[]): Where | null {
  const { highWatermark, log } = replicaIn(state, leader)
  for (const replica of isr) {
    const other = replicaIn(state, replica).log
    for (let offset = 0; offset < highWatermark; offset += 1) {
      const ours = log[offset]
      const theirs = other[offset]
      if (!isSameEntry(ours, theirs))
        return { leader, highWatermark, replica, offset, leaderHas: ours ?? null, replicaHas: theirs ?? null }
    }
  }
  return null
}
