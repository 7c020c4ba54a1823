// The changes of the members that a careful operator would ask for.

import { upTo } from "../../../model/up-to.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import type { MemberOperation, NodeStep } from "../../protocol/steps.ts"
import { toVoterChange } from "../../protocol/steps.ts"
import type { Simulation } from "./simulation.ts"
import { listFirstVoters, listRequestedRemovals } from "./voters.ts"

/** The nodes that a run can add to its first ones. */
export const newNodesMax = 2

export type MemberRequest = Pick<NodeEvent, "node" | "target" | "add" | "remove"> & { readonly op: MemberOperation }

export const toMemberStep = ({ op, node, target, add = [], remove = [] }: MemberRequest): NodeStep =>
  op === "changeVoters" ? { op, node, add, remove } : { op, node, target }

/** The ids that a leader could add, as voters or as learners. A removed id never returns, because many libraries forbid that. */
function listNewNodes(simulation: Simulation, leader: number): readonly number[] {
  const { length } = listFirstVoters(simulation)
  const { voters = [] } = simulation.node(leader).status
  const removed = listRequestedRemovals(simulation.records)
  return upTo(length + newNodesMax).filter((id) => id > length && !voters.includes(id) && !removed.includes(id))
}

/** Whether a leader may be asked for this. Enough voters stay even if all earlier removals happen too. */
export function isMemberRequestPossible(simulation: Simulation, request: MemberRequest): boolean {
  const { nodes, records, settings } = simulation
  const { voters = listFirstVoters(simulation), learners = [] } = simulation.node(request.node).status
  const { add, remove } = toVoterChange(request)
  const joining = request.op === "addLearner" ? [request.target ?? 0] : add
  const newNodes = listNewNodes(simulation, request.node)
  const leaving = [...remove, ...listRequestedRemovals(records)]
  const staying = [...voters, ...add].filter((id) => !leaving.includes(id))
  // A node that was ever requested as a voter is not added as a learner, because a library may treat that as its demotion.
  const mayBeVoter = (id: number): boolean =>
    records.some(({ asked }) => asked.some((step) => toVoterChange(step).add.includes(id)))
  return (
    joining.length + remove.length > 0 &&
    new Set([...joining, ...remove]).size === joining.length + remove.length &&
    // New nodes start in the order of their ids, so a request may not skip an id.
    joining.every((id) => newNodes.includes(id) && (id <= nodes.length + 1 || joining.includes(id - 1))) &&
    (request.op !== "addLearner" || !joining.some((id) => learners.includes(id) || mayBeVoter(id))) &&
    remove.every((id) => voters.includes(id)) &&
    (remove.length === 0 || staying.length >= (settings.minVoters ?? 2))
  )
}

/** All that a leader may be asked for with one operation. */
export function listMemberRequests(simulation: Simulation, op: MemberOperation, node: number): MemberRequest[] {
  const { voters = [] } = simulation.node(node).status
  const newNodes = listNewNodes(simulation, node)
  const candidates: MemberRequest[] =
    op === "changeVoters"
      ? listOnesAndPairs(newNodes).flatMap((add) =>
          listOnesAndPairs(voters).map((remove) => ({ op, node, add, remove })),
        )
      : (op === "removeVoter" ? voters : newNodes).map((target) => ({ op, node, target }))
  return candidates.filter((request) => isMemberRequestPossible(simulation, request))
}

const listOnesAndPairs = (ids: readonly number[]): readonly (readonly number[])[] =>
  ids.flatMap((id, at) => [[id], ...ids.slice(at + 1).map((other) => [id, other])])
