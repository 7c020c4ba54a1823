/** What Kafka's controller does when the model's ZooKeeper serves a request of its broker, and when the response arrives. */

import { sameData } from "../../../src/engine/data.ts"
import type { BrokerId } from "../../../src/model/broker/index.ts"
import { brokerProcess, partitionName, topicOf } from "../../../src/model/broker/names.ts"
import { linkName } from "../../../src/model/network/state.ts"
import { type ControllerEvent, controllerIn, type ZkController } from "../../../src/model/zk-mode/controller/state.ts"
import { type ClusterState, metadataInZooKeeper, paths } from "../../../src/model/zk-mode/index.ts"
import { allowsUncleanElection } from "../../../src/model/zk-mode/topic-settings.ts"
import type { ZooKeeperPurpose } from "../../../src/model/zk-mode/zookeeper-purpose.ts"
import { isRead } from "../../../src/model/zookeeper/data/operations.ts"
import { authoritativeTree, serverProcess, type ZkOperation } from "../../../src/model/zookeeper/index.ts"
import type { ZkMessage } from "../../../src/model/zookeeper/messages.ts"
import type { Znode } from "../../../src/model/zookeeper/state.ts"
import { listed } from "./listed-differences.ts"
import type { RealController } from "./real-controller.ts"
import type { StepContext } from "./run.ts"

const server = serverProcess(1)

const toServer = (state: ClusterState, id: BrokerId): readonly ZkMessage[] =>
  state.zkChannels[linkName(brokerProcess(id), server)] ?? []

const fromServer = (state: ClusterState, id: BrokerId): readonly ZkMessage[] =>
  state.zkChannels[linkName(server, brokerProcess(id))] ?? []

const purposeAt = (state: ClusterState, id: BrokerId, index: number): ZooKeeperPurpose =>
  state.zkClients[brokerProcess(id)]?.pending[index]?.purpose as ZooKeeperPurpose

const nodeOf = (state: ClusterState, path: string): Znode | undefined => authoritativeTree(state).nodes[path]

/** Whether another controller has been elected since that of a broker. Its writes are then fenced. */
export const isReplaced = (state: ClusterState, id: BrokerId): boolean =>
  metadataInZooKeeper(state).controllerEpoch !== state.controllers[id]?.epoch

/** Whether a broker that acts as the controller no longer has /controller. */
export const isDeposed = (state: ClusterState, id: BrokerId): boolean =>
  metadataInZooKeeper(state).controller === null || isReplaced(state, id)

const listWrittenPaths = (operations: readonly ZkOperation[]): readonly string[] =>
  operations.flatMap((operation) => {
    if (operation.op === "multi") return listWrittenPaths(operation.operations)
    return "path" in operation && operation.op !== "check" && !isRead(operation) ? [operation.path] : []
  })

/** The watches whose events in Kafka make up an event of the model. */
const watchedPaths: Partial<Record<ControllerEvent, string>> = {
  brokers: `${paths.brokerIds}.*`,
  topics: `${paths.topics}.*`,
  deletions: paths.deletions,
  requestedReassignments: paths.reassignments,
}

export async function serveRequest(id: BrokerId, context: StepContext): Promise<void> {
  const { run, before, after } = context
  const [request] = toServer(before, id)
  // The server ignores a request on a connection that it has closed.
  if (request?.kind !== "Request" || fromServer(after, id) === fromServer(before, id)) return
  const purpose = purposeAt(before, id, fromServer(before, id).filter(({ kind }) => kind === "Response").length)
  const controller = run.controllerOf(id)
  switch (purpose.kind) {
    case "administration":
    case "configChange":
      return run.copyWrites(before, after)
    case "register":
      return register(id, listWrittenPaths(request.operations), context)
    case "registrationOwner":
      return controller.waitsFor("read", paths.brokerId(id)) ? controller.run({ holdsRead: true }) : undefined
    case "controllerLookup":
      if (before.controllers[id] !== null) return
      await controller.lookUpController()
      if (nodeOf(before, paths.controller) !== undefined) controller.hasMissedDeletion = false
      if (controller.isIdle && controller.status?.isActive && hasFormerNode(before, id)) throw listed.formerNode
      return
    case "controllerElection":
      return standForElection(id, context)
    case "controllerTask":
      if (before.controllers[id]?.epoch === purpose.epoch) await serveTask(id, request.operations, context)
  }
}

async function register(id: BrokerId, written: readonly string[], { run, before }: StepContext): Promise<void> {
  const controller = run.controllerOf(id)
  if (controller.isIdle && controller.status?.isRegistered) await controller.run()
  else if (controller.isIdle || controller.status === undefined) await run.startProcess(id)
  run.useSession(id, before)
  // A broker that replaces the node of its last session writes it twice.
  for (const [index, path] of written.entries()) {
    if (index > 0) await controller.run()
    await controller.write([path])
  }
}

const hasFormerNode = (state: ClusterState, id: BrokerId): boolean =>
  metadataInZooKeeper(state).controller?.broker === id &&
  nodeOf(state, paths.controller)?.ephemeralOwner !== state.zkClients[brokerProcess(id)]?.session

/** Kafka's broker reads later than the model's, so it can win where that one loses. Its write therefore waits for a win of the model. */
async function standForElection(id: BrokerId, { run, before, after }: StepContext): Promise<void> {
  if (nodeOf(before, paths.controller) !== undefined || nodeOf(after, paths.controller) === undefined) return
  const controller = run.controllerOf(id)
  await controller.lookUpController()
  if (controller.isIdle && controller.hasMissedDeletion) throw listed.otherWatch
  await controller.write([paths.controller, paths.controllerEpoch])
}

/** Whether the model will learn that it is deposed before it gets the response to its next read. That event then never begins. */
function isAboutToResign(state: ClusterState, id: BrokerId): boolean {
  const { session } = state.zkClients[brokerProcess(id)] ?? {}
  return fromServer(state, id)
    .filter((message) => message.kind === "Response")
    .some(
      ({ results: [node] }, index) =>
        purposeAt(state, id, index).kind === "controllerLookup" && !(node?.ok && node.ephemeralOwner === session),
    )
}

/** The nodes that Kafka writes next if it turns to another reassignment than the model's task, or removes a finished one first. */
function listNodesOfOtherReassignments({ task, reassignments, finished }: ZkController): readonly string[] {
  if (task?.kind !== "assigning" && task?.kind !== "reassigning") return []
  const current = task.kind === "assigning" ? task.partition : task.transition.partition
  const nodes = Object.entries(reassignments)
    .filter(([partition, { kind }]) => partition !== current && kind !== "waiting" && kind !== "stalled")
    .map(([partition, { kind }]) => (kind === "asked" ? paths.topic(topicOf(partition)) : paths.state(partition)))
  return Object.keys(finished ?? {}).some((partition) => partition !== current)
    ? [...nodes, paths.reassignments]
    : nodes
}

/** The nodes with which Kafka begins to create the states that are missing. */
const listParentsOfNewStates = ({ topics, states }: ZkController): readonly string[] =>
  Object.entries(topics)
    .filter(([topic, { assignment }]) => assignment.some((_, index) => !states[partitionName(topic, index)]))
    .map(([topic]) => paths.partitions(topic))

/** Ends the run if Kafka waits to do other work of the same event first. Any other write is a difference. */
function checkOrder(controller: RealController, known: ZkController, written: readonly string[]): void {
  const waitsForOneOf = (nodes: readonly string[]): boolean => nodes.some((path) => controller.waitsFor("write", path))
  if (waitsForOneOf(written)) return
  if (waitsForOneOf(listNodesOfOtherReassignments(known))) throw listed.otherReassignment
  if (known.task?.kind === "restoring" && waitsForOneOf(listParentsOfNewStates(known))) throw listed.laterRestoration
}

async function serveTask(id: BrokerId, operations: readonly ZkOperation[], context: StepContext): Promise<void> {
  const { run, before, after } = context
  const controller = run.controllerOf(id)
  const task = before.controllers[id]?.task
  if (task?.kind === "endingFailover") return controller.endFailover(isDeposed(before, id))
  if (task?.kind !== "reading") {
    const written = listWrittenPaths(operations)
    if (task?.kind === "assigning" && task.assignment.adding.length > 0 && before.controllers[id]?.failsReplicaChanges)
      throw listed.unknownReplica
    checkOrder(controller, controllerIn(before, id), written)
    await controller.write(written, isReplaced(before, id))
    return
  }
  if (task.event !== "failover" && isAboutToResign(before, id)) return
  const response = fromServer(after, id).at(-1)
  const input = response?.kind === "Response" ? response.results : []
  if (controller.eventInput !== undefined && !sameData(controller.eventInput, input)) throw listed.changedRead
  if (controller.eventInput !== undefined) return
  controller.eventInput = input
  controller.isInFailover ||= task.event === "failover"
  const watched = watchedPaths[task.event]
  if (watched !== undefined) await controller.handleWatchEvents(watched)
  else if (task.event === "failover") await controller.run()
  else if (task.event === "uncleanElections")
    for (const topic of Object.keys(before.controllers[id]?.topics ?? {}))
      if (allowsUncleanElection(nodeOf(before, paths.topicConfig(topic))))
        await controller.submit("EnableUncleanElection", { topic })
}

export async function handleResponse(id: BrokerId, { run, before, after }: StepContext): Promise<void> {
  if (fromServer(before, id)[0]?.kind !== "Response") return
  const controller = run.controllerOf(id)
  const { kind } = purposeAt(before, id, 0)
  if (kind === "register" && controller.waitsFor("response")) await controller.run({ holdsRead: true })
  else if (before.controllers[id] === null && after.controllers[id] !== null) {
    // The failover begins with a read, which the model sends now.
    while (controller.status?.waitsFor && !controller.status.isActive) await controller.run({ holdsRead: true })
  } else if (kind === "controllerTask" && before.controllers[id] !== null) {
    controller.eventInput = undefined
    if (controller.waitsFor("response")) await controller.run()
  }
  const hasResigned = before.controllers[id] !== null && after.controllers[id] === null
  if (!hasResigned) return
  if (controller.status?.isActive) await controller.handleWatchEvents(paths.controller)
  // Kafka sets its watch as it resigns. The model has done so with an earlier read.
  controller.hasMissedDeletion = fromServer(after, id).some(isControllerDeletion)
}

const isControllerDeletion = (message: ZkMessage): boolean =>
  message.kind === "WatchEvent" && message.event.path === paths.controller && message.event.type === "NodeDeleted"
