import type { Draft } from "immer"
import { partitionName, topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName, TopicName } from "../../broker/state.ts"
import type { ZkBehaviour, ZkKafka } from "../kafka.ts"
import type { ControlMessage } from "../messages.ts"
import type { ClusterState } from "../state.ts"
import { liveBrokers, replicasOf } from "./context.ts"
import { sendLeaderAndIsr, sendStopReplica, sendUpdateMetadata } from "./control-requests.ts"
import { enqueue } from "./event-queue.ts"
import { controllerIn, type ZkController } from "./state.ts"
import { isTracked } from "./untracked-replicas.ts"

/** The brokers that have a replica of a topic. */
export const hostsOf = (controller: Draft<ZkController>, topic: TopicName): BrokerId[] =>
  [...new Set(controller.topics[topic]?.assignment.flat() ?? [])].sort((a, b) => a - b)

const hasReassignment = ({ reassignments }: Draft<ZkController>, topic: TopicName): boolean =>
  Object.keys(reassignments).some((partition) => topicOf(partition) === topic)

/**
 * Continues all topic deletions. The controller tells all brokers that the topic is gone, and asks the live replicas to
 * delete their logs, again if their broker has restarted. A dead replica holds the deletion up. A deletion that a new controller
 * has found waits for a reassignment until it is `released`. With `ifAllLive`, as at a new controller, a deletion does not start
 * while any of its brokers is dead (TopicDeletionManager, KafkaController.fetchTopicDeletionsInProgress).
 */
export function resumeDeletions(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  { ifAllLive = false, released = [] }: { readonly ifAllLive?: boolean; readonly released?: readonly TopicName[] } = {},
): void {
  const controller = controllerIn(draft, me)
  const live = liveBrokers(controller)
  for (const topic of Object.keys(controller.deletions).sort()) {
    const isHeld = controller.deletions[topic] === null && hasReassignment(controller, topic)
    if (isHeld && !overridesReassignment(kafka.behaviour, released.includes(topic))) continue
    const hosts = hostsOf(controller, topic)
    if (ifAllLive && !hosts.every((broker) => live.includes(broker))) continue
    const remaining = controller.deletions[topic] ?? hosts
    controller.deletions[topic] = skipsDeadBrokers(kafka.behaviour)
      ? remaining.filter((broker) => live.includes(broker))
      : remaining
    const partitions = (controller.topics[topic]?.assignment ?? []).map((_, index) => partitionName(topic, index))
    sendUpdateMetadata(draft, me, live, partitions)
    for (const broker of controller.deletions[topic] ?? []) {
      const hosted = partitions.filter((partition) => replicasOf(controller, partition).includes(broker))
      if (hosted.every((partition) => isTracked(controller, partition, broker)))
        sendStopReplica(draft, me, [broker], hosted, true)
    }
    if (controller.deletions[topic]?.length === 0) enqueue(kafka, draft, me, "completeDeletion")
  }
}

/**
 * The controller also resumes a reassignment whose topic it is deleting. So live replicas that are deleted already get a new log
 * without a leader, which nothing deletes (KafkaController.maybeResumeReassignments).
 */
export function recreateDeletedReplicas(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  resumed: readonly PartitionName[],
): void {
  const controller = draft.controllers[me]
  for (const partition of resumed) {
    const stored = controller?.states[partition]
    if (!stored || !controller.deletions[topicOf(partition)] || skipsReassignment(kafka.behaviour)) continue
    stored.leader = null
    sendLeaderAndIsr(draft, me, liveBrokers(controller), [partition])
  }
}

/** A broker has deleted its replicas of a topic. Once all have, the topic can be removed from ZooKeeper. */
export function handleReplicaDeletion(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  broker: BrokerId,
  response: Extract<ControlMessage, { kind: "StopReplicaResponse" }>,
): void {
  const controller = draft.controllers[me]
  const remaining = controller?.deletions[response.topic]
  if (!controller || !remaining || controller.epoch !== response.controllerEpoch) return
  if (controller.topics[response.topic]?.topicId !== response.topicId) return
  if (failsWithoutState(kafka.behaviour) && hostsStateless(controller, response.topic, broker)) return
  controller.deletions[response.topic] = remaining.filter((other) => other !== broker)
  if (controller.deletions[response.topic]?.length === 0) enqueue(kafka, draft, me, "completeDeletion")
}

/**
 * Whether a broker hosts a replica of a partition that never had a state. Before KAFKA-6650 such a replica was never
 * counted as deleted.
 */
const hostsStateless = (controller: Draft<ZkController>, topic: TopicName, broker: BrokerId): boolean =>
  controller.topics[topic]?.assignment.some(
    (replicas, index) => replicas.includes(broker) && controller.states[partitionName(topic, index)] === undefined,
  ) ?? false

/**
 * Kafka means to hold a new deletion back, but does so before it has queued the topic, which has no effect. The start of a
 * broker and the end of any reassignment release the topic too (TopicDeletionManager.markTopicIneligibleForDeletion).
 */
const overridesReassignment = (behaviour: ZkBehaviour, isReleased: boolean): boolean =>
  deletesInReassignment(behaviour) || (isReleased && behaviour.deletionInReassignment === "starts")

/** A mutant: a deletion does not wait for dead brokers. */
const skipsDeadBrokers = ({ topicDeletion }: ZkBehaviour): boolean => topicDeletion === "liveReplicas"

/** Older controllers never finished the deletion of a partition that had never had a leader. */
const failsWithoutState = ({ statelessReplicas }: ZkBehaviour): boolean => statelessReplicas === "stuck"

/** A fix that no release has: a deletion never waits for a reassignment, and ends it. */
export const deletesInReassignment = ({ deletionInReassignment }: ZkBehaviour): boolean =>
  deletionInReassignment === "proceeds"

/** A fix that no release has: the controller resumes no reassignment of a topic that it is deleting. */
const skipsReassignment = ({ reassignmentInDeletion }: ZkBehaviour): boolean => reassignmentInDeletion === "skipped"
