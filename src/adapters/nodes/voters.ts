// What a run knows about the voters, from the requests that it has made and the statuses alone.
//
// Invariant: nothing here depends on when a library applies a change: at its append, at its commit, or in two steps of a joint configuration.

import { upTo } from "../../model/up-to.ts"
import type { EventRecord, Simulation } from "./simulation.ts"
import type { NodeEvent, NodeStatus } from "./types.ts"

export const listFirstVoters = ({ records }: Simulation): readonly number[] => upTo(records[0]?.statuses.length ?? 0)

/** Whether or not the leader has done it. */
export const listRequestedRemovals = (records: readonly EventRecord[]): readonly (number | undefined)[] =>
  records.flatMap(({ event }) => (event?.op === "removeVoter" ? event.target : []))

/** A status without the field claims nothing. */
export const hasOtherVoters = ({ voters }: NodeStatus, expected: readonly number[]): boolean =>
  voters !== undefined && !(voters.every((id) => expected.includes(id)) && expected.every((id) => voters.includes(id)))

/** Whether a node has other voters than the newest leader, who counts it as a voter. That is allowed until it has caught up. */
export function areVotersInDoubt(simulation: Simulation): boolean {
  const voters = simulation.listLeaders()[0]?.status.voters ?? []
  return simulation.nodes.some(({ id, status }) => voters.includes(id) && hasOtherVoters(status, voters))
}

/**
 * The voters, if their change is surely over: a leader and all its voters had them before and after an election timeout without a fault.
 * A commit is no proof, because a joint configuration commits too.
 */
function findSettledVoters(
  { event, statuses }: EventRecord,
  before: readonly NodeStatus[],
  electionTicks: number,
): readonly number[] | undefined {
  if (event?.op !== "wait" || event.hops !== undefined || (event.count ?? 1) < electionTicks) return undefined
  const group = [event.node, ...event.peers]
  const leader = group.find((id) => before[id - 1]?.role === "leader" && statuses[id - 1]?.role === "leader")
  const { epoch, voters = [] } = statuses[(leader ?? 0) - 1] ?? {}
  const agrees = (status: NodeStatus | undefined): boolean =>
    status?.voters !== undefined && status.epoch === epoch && !hasOtherVoters(status, voters)
  const isSettled = voters.every((id) => group.includes(id) && agrees(before[id - 1]) && agrees(statuses[id - 1]))
  return isSettled && voters.length > 0 ? voters : undefined
}

/** Whether a group is a majority with and without each requested change that has not settled. */
export function isSureMajority(simulation: Simulation, group: readonly number[]): boolean {
  const { nodes, records, timing } = simulation
  let voters = listFirstVoters(simulation)
  let gone: readonly NodeEvent["target"][] = []
  for (const [at, record] of records.entries()) {
    const settled = findSettledVoters(record, records[at - 1]?.statuses ?? [], timing.electionTicks)
    if (settled === undefined) continue
    voters = settled
    gone = listRequestedRemovals(records.slice(0, at)).filter((id) => !settled.includes(id as number))
  }
  const removals = listRequestedRemovals(records)
  const staying = group.filter((id) => !removals.includes(id))
  const sureVotes = staying.filter((id) => voters.includes(id))
  const others = nodes.filter(({ id }) => !staying.includes(id) && !gone.includes(id))
  return sureVotes.length > others.length
}

/** A sentence on who disagrees about the voters, or none. It tells apart stalls that have different causes. */
export function describeVoterDispute(simulation: Simulation, group: readonly number[]): string {
  const nodes = group.map((id) => simulation.node(id))
  const removals = listRequestedRemovals(simulation.records)
  const counted = nodes.filter(({ id }) => nodes.some(({ status }) => status.voters?.includes(id)))
  const unaware = counted.filter(({ id, status }) => status.voters?.includes(id) === false).map(({ id }) => id)
  const removed = unaware.find((id) => removals.includes(id))
  if (removed !== undefined)
    return ` Node ${removed} was to be removed and does not list itself, but others count on it.`
  if (unaware.length > 0) return ` Node ${unaware[0]} does not know that it is a voter.`
  const expected = counted[0]?.status.voters
  const differs = expected !== undefined && counted.some(({ status }) => hasOtherVoters(status, expected))
  return differs ? " The nodes have different voters." : ""
}
