/**
 * The ZooKeeper requests for each kind of controller task: the reads with which an event begins, and the writes that
 * follow. Every write is a multi that first checks the version of /controller_epoch, so that ZooKeeper rejects the
 * writes of a controller that has been replaced.
 */

import { indexOf, topicOf } from "../../broker/names.ts"
import { listPartitionNames } from "../../broker/partition-ids.ts"
import type { PartitionName, TopicName } from "../../broker/state.ts"
import type { ZkOperation, ZkWrite } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import { paths } from "../paths.ts"
import { withAssignment } from "./assignments.ts"
import type {
  ControllerEvent,
  ControllerTask,
  PartitionTransition,
  ReassignmentTargets,
  ReceivedAlterPartition,
  ZkController,
} from "./state.ts"

/** The operations that a task sends to ZooKeeper. */
export function buildOperations(
  kafka: ZkKafka,
  controller: ZkController,
  task: ControllerTask,
): readonly ZkOperation[] {
  if (task.kind === "reading") return buildReads(kafka, task.event, task.partitions)
  if (task.kind === "writing")
    return task.transitions.map((transition) => fenceWrites(kafka, controller, stateWrites(transition)))
  if (task.kind === "restoring")
    return task.topics.map((topic) => fenceWrites(kafka, controller, topicRestoration(controller, topic)))
  if (task.kind === "reassigning") return [fenceWrites(kafka, controller, stateWrites(task.transition))]
  if (task.kind === "assigning") return [fenceWrites(kafka, controller, assignmentWrites(controller, task))]
  if (task.kind === "listing") return [fenceWrites(kafka, controller, [requestsWrite(task.remaining)])]
  if (task.kind === "endingFailover")
    return [fenceWrites(kafka, controller, [{ op: "delete", path: paths.preferredElections, version: -1 }])]
  if (task.kind === "altering")
    return [fenceWrites(kafka, controller, [isrWrite(controller, task.asked), ...memberChecks(controller, task.asked)])]
  if (task.kind === "confirming") return [fenceWrites(kafka, controller, [])]
  if (task.kind === "comparing") return [{ op: "getData", path: paths.state(task.asked.partition) }]
  return [fenceWrites(kafka, controller, topicRemoval(controller, task.topic))]
}

/**
 * Writes of the controller succeed together or not at all, and only if no other controller has been elected since
 * (KAFKA-6082).
 */
export function fenceWrites(kafka: ZkKafka, controller: ZkController, writes: readonly ZkWrite[]): ZkOperation {
  const fence: ZkWrite = { op: "check", path: paths.controllerEpoch, version: controller.epochVersion }
  return { op: "multi", operations: writesUnfenced(kafka) ? writes : [fence, ...writes] }
}

function stateWrites({ partition, next, expected }: PartitionTransition): ZkWrite[] {
  const data = { ...next, isr: [...next.isr] }
  if (expected !== null) return [{ op: "setData", path: paths.state(partition), data, version: expected }]
  return [
    { op: "create", path: paths.partition(partition), data: null },
    { op: "create", path: paths.state(partition), data },
  ]
}

/** Overwrites the assignment of a topic with the one that the controller knows. */
function topicRestoration(controller: ZkController, topic: TopicName): ZkWrite[] {
  const known = controller.topics[topic]
  if (known === undefined) return []
  const { version: _, ...node } = known
  return [{ op: "setData", path: paths.topic(topic), data: node, version: -1 }]
}

/**
 * Stores a new assignment of one partition. The assignments of the topic's other partitions are written as the
 * controller knows them, whatever the version of the node (KafkaController.updateReplicaAssignmentForPartition).
 */
function assignmentWrites(
  controller: ZkController,
  { partition, assignment }: Extract<ControllerTask, { kind: "assigning" }>,
): ZkWrite[] {
  const topic = controller.topics[topicOf(partition)]
  if (!topic) return []
  const data = withAssignment(topic, indexOf(partition), assignment)
  return [{ op: "setData", path: paths.topic(topicOf(partition)), data, version: -1 }]
}

/** Stores the remaining requests for reassignments, whatever a tool has written since the controller read them. */
const requestsWrite = (remaining: ReassignmentTargets): ZkWrite =>
  Object.keys(remaining).length === 0
    ? { op: "delete", path: paths.reassignments, version: -1 }
    : { op: "setData", path: paths.reassignments, data: remaining, version: -1 }

/** Stores a new ISR, conditional on the version that the leader knows. */
function isrWrite({ epoch }: ZkController, { broker, partition, change }: ReceivedAlterPartition): ZkWrite {
  const { leaderEpoch, partitionEpoch, isr } = change
  const data = { leader: broker, leaderEpoch, isr: [...isr], controllerEpoch: epoch }
  return { op: "setData", path: paths.state(partition), data, version: partitionEpoch }
}

/**
 * A fix that no release has: if the request has broker epochs, each new member must still have that registration when ZooKeeper
 * stores the ISR. The controller's own comparison is not enough, because it learns of restarts late. These checks come after the
 * write, so that a repeated write fails by its version.
 */
function memberChecks({ states }: ZkController, { partition, change }: ReceivedAlterPartition): ZkWrite[] {
  return change.isr.flatMap((member): ZkWrite[] => {
    const czxid = change.brokerEpochs?.[member]
    if (czxid === undefined || states[partition]?.isr.includes(member)) return []
    return [{ op: "check", path: paths.brokerId(member), version: -1, czxid }]
  })
}

/**
 * Removes a topic, its configuration, and the request to delete it. The removal is recursive (KafkaZkClient.deleteTopicZNode),
 * so it includes states that the controller has created without knowing it.
 */
function topicRemoval(controller: ZkController, topic: TopicName): ZkWrite[] {
  const partitions = listPartitionNames(topic, controller.topics[topic]).filter(
    (partition) => controller.states[partition] || controller.notCreated?.includes(partition),
  )
  const nodes = [
    ...partitions.flatMap((partition) => [paths.state(partition), paths.partition(partition)]),
    ...(controller.topics[topic] ? [paths.partitions(topic), paths.topic(topic), paths.topicConfig(topic)] : []),
    paths.deletion(topic),
  ]
  return nodes.map((path) => ({ op: "delete", path, version: -1 }))
}

/**
 * What the controller reads for an event. The reads set the watches again, so that no later change is missed. The default case is
 * the failover, which reads everything.
 */
function buildReads(kafka: ZkKafka, event: ControllerEvent, partitions: readonly PartitionName[]): ZkOperation[] {
  const brokers: ZkOperation[] = [
    { op: "getChildren", path: paths.brokerIds, watch: true },
    ...kafka.brokers.map((broker): ZkOperation => ({ op: "getData", path: paths.brokerId(broker) })),
  ]
  const topics: ZkOperation[] = [
    { op: "getChildren", path: paths.topics, watch: true },
    ...kafka.topics.map((topic): ZkOperation => ({ op: "getData", path: paths.topic(topic), watch: true })),
  ]
  const states = partitions.map((partition): ZkOperation => ({ op: "getData", path: paths.state(partition) }))
  const isrChanges: ZkOperation[] = [{ op: "getChildren", path: paths.isrChanges, watch: true }]
  const deletions: ZkOperation[] = [{ op: "getChildren", path: paths.deletions, watch: true }]
  const settings = kafka.behaviour.altersUncleanElection
    ? kafka.topics.map((topic): ZkOperation => ({ op: "getData", path: paths.topicConfig(topic) }))
    : []
  const requests: ZkOperation = { op: "getData", path: paths.reassignments }
  const watchedRequests: ZkOperation[] = kafka.behaviour.reassignsThroughZooKeeper
    ? [{ op: "exists", path: paths.reassignments, watch: true }, requests]
    : []
  switch (event) {
    case "uncleanElections":
      return settings
    case "requestedReassignments":
      return watchedRequests
    case "finishedReassignments":
      return [requests]
    case "brokers":
      return [...brokers, ...settings]
    case "topics":
      return topics
    case "deletions":
      return deletions
    case "states":
      return states
    case "isrChanges":
      return [...isrChanges, ...states]
    default:
      return [...brokers, ...topics, ...isrChanges, ...states, ...deletions, ...settings, ...watchedRequests]
  }
}

/** Before 2.1 (KAFKA-6082), writes did not check the controller epoch, so a replaced controller could still write. */
export const writesUnfenced = ({ behaviour }: ZkKafka): boolean => behaviour.controllerWriteFencing === "off"
