// What a run knows about the voters, from the requests that it has made and the statuses alone.
//
// Invariant: nothing here depends on when a library applies a change: at its append, at its commit, or in two steps of a joint configuration.

import { upTo } from "../../../model/up-to.ts"
import type { NodeStatus } from "../../protocol/node-types.ts"
import { toVoterChange } from "../../protocol/steps.ts"
import type { EventRecord, SimulatedNode, Simulation } from "./simulation.ts"

export const listFirstVoters = ({ records }: Simulation): readonly number[] => upTo(records[0]?.statuses.length ?? 0)

/** The voters whose removal was requested, whether or not a leader has removed them. */
export const listRequestedRemovals = (records: readonly EventRecord[]): readonly number[] =>
  records.flatMap(({ asked }) => asked.flatMap((step) => toVoterChange(step).remove))

/** Whether a status lists other voters than these. It is false for a status without `voters`. */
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
  { event, statuses, held }: EventRecord,
  before: readonly NodeStatus[],
  electionTicks: number,
): readonly number[] | undefined {
  if (event?.op !== "wait" || event.hops !== undefined || (event.count ?? 1) < electionTicks) return undefined
  const group = [event.node, ...event.peers]
  if (event.only || held.some(({ node }) => group.includes(node))) return undefined
  const leader = group.find((id) => before[id - 1]?.role === "leader" && statuses[id - 1]?.role === "leader")
  const { epoch, voters = [] } = statuses[(leader ?? 0) - 1] ?? {}
  const agrees = (status: NodeStatus | undefined): boolean =>
    status?.voters !== undefined && status.epoch === epoch && !hasOtherVoters(status, voters)
  const isSettled = voters.every((id) => group.includes(id) && agrees(before[id - 1]) && agrees(statuses[id - 1]))
  return isSettled && voters.length > 0 ? voters : undefined
}

/** A set of nodes, with a bit for each id. */
type NodeSet = number

const toSet = (ids: readonly number[]): NodeSet => ids.reduce((set, id) => set | (1 << id), 0)

/** Each round clears the lowest bit that is set. */
function countNodes(set: NodeSet): number {
  let count = 0
  for (let rest = set; rest !== 0; rest &= rest - 1) count += 1
  return count
}

/**
 * Each set of voters that may still decide something. It starts with the last voters that have settled, and applies
 * every combination of the requested changes, because a request may take effect long after it was made. Only a node
 * whose removal has settled (`gone`) cannot return.
 */
function listPossibleVoters(simulation: Simulation): readonly NodeSet[] {
  const { records, settings } = simulation
  let voters = toSet(listFirstVoters(simulation))
  let gone: NodeSet = 0
  for (const [at, record] of records.entries()) {
    const settled = findSettledVoters(record, records[at - 1]?.statuses ?? [], settings.electionTicks)
    if (settled === undefined) continue
    voters = toSet(settled)
    gone = toSet(listRequestedRemovals(records.slice(0, at))) & ~voters
  }
  const sets = new Set([voters])
  for (const { add, remove } of records.flatMap(({ asked }) => asked.map(toVoterChange)))
    for (const set of [...sets]) sets.add((set | toSet(add)) & ~toSet(remove) & ~gone)
  return [...sets]
}

const isMajorityOf = (group: NodeSet, voters: NodeSet): boolean => 2 * countNodes(group & voters) > countNodes(voters)

export const isMajority = (group: readonly number[], voters: readonly number[]): boolean =>
  isMajorityOf(toSet(group), toSet(voters))

/** Whether a group is a majority with and without each requested change that has not settled. */
export const isSureMajority = (simulation: Simulation, group: readonly number[]): boolean =>
  listPossibleVoters(simulation).every((voters) => isMajorityOf(toSet(group), voters))

export const isSureMinority = (simulation: Simulation, group: readonly number[]): boolean =>
  !listPossibleVoters(simulation).some((voters) => isMajorityOf(toSet(group), voters))

/** The sure majorities that can spare no node. */
export function listBareMajorities(simulation: Simulation): readonly (readonly number[])[] {
  const possible = listPossibleVoters(simulation)
  const ids = simulation.nodes.map(({ id }) => id)
  const isSure = (group: NodeSet): boolean => possible.every((voters) => isMajorityOf(group, voters))
  return upTo(2 ** ids.length - 1).flatMap((bits) => {
    // `bits` counts through all groups that are not empty. Ids start at 1, so bit 0 stays unused.
    const group = bits << 1
    if (!isSure(group)) return []
    const members = ids.filter((id) => group & (1 << id))
    return members.some((id) => isSure(group & ~(1 << id))) ? [] : [members]
  })
}

/** A sentence on who disagrees about the voters, or none. It tells apart stalls that have different causes. */
export function describeVoterDispute(simulation: Simulation, group: readonly number[], leader?: SimulatedNode): string {
  const nodes = group.map((id) => simulation.node(id))
  const removals = listRequestedRemovals(simulation.records)
  // The nodes that count as voters. If there is a leader, only its list matters, because a stuck follower has old voters
  // merely as a consequence of being stuck.
  const counted = nodes.filter(({ id }) =>
    (leader ? [leader] : nodes).some(({ status }) => status.voters?.includes(id)),
  )
  const unaware = counted.filter(({ id, status }) => status.voters?.includes(id) === false).map(({ id }) => id)
  const removed = unaware.find((id) => removals.includes(id))
  if (removed !== undefined)
    return ` Node ${removed} was to be removed and does not list itself, but others count on it.`
  if (unaware.length > 0) return ` Node ${unaware[0]} does not know that it is a voter.`
  const expected = counted[0]?.status.voters
  const differs = !leader && expected !== undefined && counted.some(({ status }) => hasOtherVoters(status, expected))
  return differs ? " The nodes have different voters." : ""
}
