// Which events can happen, and which are simpler than others.

import * as z from "zod"
import { upTo } from "../../model/up-to.ts"
import { isOptionalOperation, optionalOperations } from "./protocol.ts"
import type { EventRecord, Simulation } from "./simulation.ts"
import type { NodeEvent, NodeRun } from "./types.ts"
import { isSureMajority, listFirstVoters, listRequestedRemovals } from "./voters.ts"

/** The nodes that a run can add to its first ones. */
const newNodesMax = 2
const nodeId = z
  .int()
  .min(1)
  .max(7 + newNodesMax)
const count = z.int().min(0)

export const nodeEventSchema = z.strictObject({
  id: z.int().min(1),
  op: z.enum(["elect", "timeout", "wait", "write", "deliver", "flush", "disconnect", "recover", ...optionalOperations]),
  node: nodeId,
  peers: z.array(nodeId),
  hops: count.max(100).optional(),
  jitter: z.int().optional(),
  target: nodeId.optional(),
  messages: z
    .array(z.strictObject({ from: nodeId, type: z.string(), sentIn: count, position: count }))
    .max(100)
    .optional(),
  count: z.int().min(1).max(1000).optional(),
  beforeSending: z.boolean().optional(),
  catchUp: z.boolean().optional(),
  expiresLeases: z.boolean().optional(),
  idle: z.boolean().optional(),
}) satisfies z.ZodType<NodeEvent>

/** The faults stop at all nodes. */
export const newRecovery = (id: number, nodes: number): NodeEvent => ({
  id,
  op: "recover",
  node: 1,
  peers: upTo(nodes).slice(1),
})

/** The nodes of an event that exist. */
export const listGroup = ({ nodes }: Simulation, { node, peers }: NodeEvent): readonly number[] =>
  nodes.map(({ id }) => id).filter((id) => id === node || peers.includes(id))

/** Keeps a run to what a careful operator would do, also after shrinking or in an edited file. */
export function isEventPossible(simulation: Simulation, event: NodeEvent): boolean {
  const { op, node, target = 0, messages = [] } = event
  const { nodes, records, network, timing } = simulation
  const status = nodes[node - 1]?.status
  if (status === undefined || (isOptionalOperation(op) && !simulation.has(op))) return false
  const firstVoters = listFirstVoters(simulation)
  const { role, voters = firstVoters } = status
  const listRemoved = (): readonly (number | undefined)[] => listRequestedRemovals(records)
  switch (op) {
    case "deliver":
      return messages.some((name) => network.find(node, name))
    case "disconnect":
      return timing.orderedLinks === true && listGroup(simulation, event).length > 1
    case "transferLeadership":
      return role === "leader" && target !== node && voters.includes(target)
    case "addVoter": {
      // A removed id never returns, because many libraries forbid that.
      const isNew =
        target > firstVoters.length && target <= Math.min(nodes.length + 1, firstVoters.length + newNodesMax)
      return role === "leader" && isNew && !voters.includes(target) && !listRemoved().includes(target)
    }
    case "removeVoter":
      return (
        role === "leader" &&
        voters.includes(target) &&
        voters.filter((id) => id !== target && !listRemoved().includes(id)).length >= 2
      )
    case "crash":
    case "powerLoss":
      return nodes.every(({ status }) => !status.recovering) || keepsWorkingMajority(simulation, node)
    case "recover": {
      const group = listGroup(simulation, event)
      if (group.length === nodes.length) return keepsWorkingMajority(simulation)
      return isSureMajority(
        simulation,
        group.filter((id) => !simulation.node(id).status.recovering),
      )
    }
    default:
      return true
  }
}

/** Whether the nodes that recover from their peers, with one more that fails, are a minority of every set of voters. */
function keepsWorkingMajority(simulation: Simulation, failing?: number): boolean {
  const failed = simulation.nodes.filter(({ id, status }) => status.recovering || id === failing)
  const sizes = simulation.nodes.map(({ status }) => status.voters?.length || listFirstVoters(simulation).length)
  return 2 * failed.length < Math.min(...sizes)
}

/** Runs with one node less, or with one simpler event. `records` has what each event of the run has led to. */
export function* listSimplerRuns(run: NodeRun, records: readonly EventRecord[]): Iterable<NodeRun> {
  if (run.nodes > 3) for (const node of upTo(run.nodes)) yield withoutNode(run, node)
  for (const [at, event] of run.events.entries())
    for (const simpler of listSimplerEvents(event, records[at] as EventRecord))
      yield { ...run, events: run.events.with(at, simpler) }
}

function* listSimplerEvents(event: NodeEvent, { winners }: EventRecord): Iterable<NodeEvent> {
  const { id, op, node, peers, hops, jitter, messages = [], count: times = 1, beforeSending } = event
  const moveTo = (other: number): Pick<NodeEvent, "node" | "peers"> => ({
    node: other,
    peers: [node, ...peers].filter((one) => one !== other),
  })
  const winner = winners.at(-1)?.node
  // An election that names its winner survives the removal of other events.
  if (winner !== undefined && op !== "elect")
    for (const after of [undefined, 0]) yield { id, op: "elect", ...moveTo(winner), hops: after, expiresLeases: true }
  if (op === "recover") for (const other of [node, ...peers]) yield { id, op: "write", ...moveTo(other) }
  if (op === "recover" && event.count !== undefined) yield { ...event, count: undefined }
  if (op === "powerLoss") yield { ...event, op: "crash" }
  if (jitter !== undefined) yield { ...event, jitter: undefined }
  if (beforeSending) yield { ...event, beforeSending: undefined }
  if (times > 1) yield { ...event, count: Math.floor((2 * times) / 3) }
  if (messages.length > 1) for (const at of messages.keys()) yield { ...event, messages: messages.toSpliced(at, 1) }
  if (op === "recover" || peers.length === 0) return
  if (hops !== undefined) yield { ...event, hops: undefined }
  if (peers.length > 1) yield { ...event, peers: [] }
  for (const at of peers.keys()) yield { ...event, peers: peers.toSpliced(at, 1) }
}

function withoutNode(run: NodeRun, removed: number): NodeRun {
  const rename = (id: number): number => (id > removed ? id - 1 : id)
  const events = run.events
    .filter(({ op, node, target }) => op === "recover" || (node !== removed && target !== removed))
    .map((event) => ({
      ...event,
      node: rename(event.node),
      peers: event.peers.filter((id) => id !== removed).map(rename),
      target: event.target && rename(event.target),
      messages: event.messages
        ?.filter(({ from }) => from !== removed)
        .map((name) => ({ ...name, from: rename(name.from) })),
    }))
  return { ...run, nodes: run.nodes - 1, events }
}
