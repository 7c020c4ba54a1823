// Which events an adapter offers, and which of them can happen at a given moment of a run.

import { upTo } from "../../../model/up-to.ts"
import type { CustomStep, NodeEvent } from "../../protocol/node-types.ts"
import { canDeliverOldMessages, isMemberOperation, optionalOperations } from "../../protocol/steps.ts"
import { isMemberRequestPossible } from "./members.ts"
import type { SimulatedNode, Simulation } from "./simulation.ts"
import { isSureMajority, listFirstVoters } from "./voters.ts"

/** For so many election timeouts, a long outage keeps a minority away. */
export const outageTimeouts = 30

/** The event in which the faults stop at all nodes. */
export const newRecovery = (id: number, nodes: number): NodeEvent => ({
  id,
  op: "recover",
  node: 1,
  peers: upTo(nodes).slice(1),
})

/** The nodes of an event that exist. */
export const listGroup = ({ nodes }: Simulation, { node, peers }: NodeEvent): readonly number[] =>
  nodes.map(({ id }) => id).filter((id) => id === node || peers.includes(id))

/** Whether the adapter has all that an event needs. */
export function isEventOffered(
  { has, settings }: Pick<Simulation, "has" | "settings">,
  {
    op,
    name = "",
    queue = "",
    cut,
    finishes = [],
    reordersReads,
    only,
    slowClock,
  }: Omit<NodeEvent, "id" | "node" | "peers">,
): boolean {
  if (settings.orderedLinks && (reordersReads || only)) return false
  if (settings.synchronizedClocks && slowClock !== undefined) return false
  switch (op) {
    case "customStep":
      return Object.hasOwn(settings.customSteps ?? {}, name)
    case "hold":
    case "release":
      return settings.queues?.includes(queue) === true
    case "deliver":
      return canDeliverOldMessages(settings)
    case "disconnect":
      return settings.orderedLinks === true
    case "recover":
      return finishes.every(has) && (cut === undefined || settings.preVote === true || settings.checkQuorum === true)
    default:
      return has(op) || !optionalOperations.some((one) => one === op)
  }
}

/** The role that the node of an event must have. */
export function findRequiredRole(
  { settings }: Simulation,
  { op, name = "" }: Pick<NodeEvent, "op" | "name">,
): NonNullable<CustomStep["at"]> {
  if (op === "transferLeadership" || isMemberOperation(op)) return "leader"
  return (op === "customStep" && settings.customSteps?.[name]?.at) || "any"
}

/** Keeps a run to what a careful operator would do, also after shrinking or in an edited file. */
export function isEventPossible(simulation: Simulation, event: NodeEvent): boolean {
  const { op, node, target = 0, name = "", queue = "", messages = [], cut = [], finishes = [] } = event
  const { nodes, network, queues, settings } = simulation
  const status = nodes[node - 1]?.status
  if (status === undefined || !isEventOffered(simulation, event)) return false
  if (!["any", status.role].includes(findRequiredRole(simulation, event))) return false
  if (isMemberOperation(op)) return isMemberRequestPossible(simulation, { ...event, op })
  switch (op) {
    case "deliver":
      return network.find(node, messages).length > 0
    case "disconnect":
      return listGroup(simulation, event).length > 1
    case "transferLeadership":
      return target !== node && (status.voters ?? listFirstVoters(simulation)).includes(target)
    case "customStep":
      return settings.customSteps?.[name]?.hasTarget ? target !== node && target - 1 in nodes : target === 0
    case "hold":
    case "release":
      return queues.get(node, queue).isHeld === (op === "release")
    // A recovering node counts as failed. While there is one, a further crash must leave a working majority.
    case "crash":
    case "powerLoss":
      return (
        nodes.every(({ isRecovering }) => !isRecovering) ||
        keepsWorkingMajority(simulation, (one) => one.id === node || one.isRecovering)
      )
    case "recover": {
      const group = listGroup(simulation, event)
      // The nodes of the group must all reach each other.
      if (cut.some((link) => link.every((id) => group.includes(id)))) return false
      if (group.length === nodes.length) return keepsWorkingMajority(simulation, ({ hasLostState }) => hasLostState)
      // A change of the members could leave the group without a majority, so only a recovery of all nodes may make one.
      if (finishes.some(isMemberOperation)) return false
      return isSureMajority(
        simulation,
        group.filter((id) => !simulation.node(id).hasLostState),
      )
    }
    default:
      return true
  }
}

/** Whether the failed nodes are a minority of every set of voters. */
function keepsWorkingMajority(simulation: Simulation, hasFailed: (node: SimulatedNode) => boolean): boolean {
  const failed = simulation.nodes.filter(hasFailed)
  const sizes = simulation.nodes.map(({ status }) => status.voters?.length || listFirstVoters(simulation).length)
  return 2 * failed.length < Math.min(...sizes)
}
