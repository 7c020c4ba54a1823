// Short moments of a run in which a rare fault can strike. `generate/scripts.ts` has the events that follow each moment.
// The report of a pass names the situations that no run has reached.

import type { NodeStatus } from "../../protocol/node-types.ts"
import type { EventRecord } from "./simulation.ts"

/** The node that an event has made a candidate although its clock stood still, as a transfer of the leadership does. */
export function findPromptedCandidate(
  { statuses, ticked }: EventRecord,
  before: readonly NodeStatus[],
): number | undefined {
  const at = statuses.findIndex(
    ({ role, epoch }, index) =>
      role === "candidate" && epoch > (before[index]?.epoch ?? epoch) && !ticked.has(index + 1),
  )
  return at < 0 ? undefined : at + 1
}

const commitIndexOf = ({ raft, committed }: NodeStatus): number => raft?.commitIndex ?? committed.length

/** A follower that has committed more in this event, and is still behind another node. */
export function findHalfCaughtUpNode({ statuses }: EventRecord, before: readonly NodeStatus[]): number | undefined {
  const furthest = Math.max(...statuses.map(commitIndexOf))
  const at = statuses.findIndex((status, index) => {
    const reached = commitIndexOf(status)
    return status.role === "follower" && reached > commitIndexOf(before[index] ?? status) && reached < furthest
  })
  return at < 0 ? undefined : at + 1
}
