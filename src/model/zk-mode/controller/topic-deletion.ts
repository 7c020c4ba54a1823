/**
 * How the controller deletes topics (TopicDeletionManager).
 *
 * - A topic is queued from its request until all replicas have confirmed. It gets no elections meanwhile.
 * - A round takes the live replicas offline, which leaves the partitions without a leader, and then asks their brokers to delete
 *   them. It begins only while no broker is being asked, and the topic is not held.
 * - A dead replica or a reassignment holds the topic. Only the start of one of its brokers, or the end of a reassignment,
 *   releases it.
 * - Nothing happens between the events that resume deletions: a request, a response, a failure, a release and a failover.
 */

import type { Draft } from "immer"
import { replicaName } from "../../broker/names.ts"
import { listPartitionNames } from "../../broker/partition-ids.ts"
import type { BrokerId, PartitionName, TopicName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ControlMessage } from "../messages.ts"
import type { ClusterState } from "../state.ts"
import { isEligible, liveBrokers, replicasOf, viewForPartition } from "./context.ts"
import { sendStopReplica, sendUpdateMetadata } from "./control-requests.ts"
import {
  holdDeletion,
  holdForReassignments,
  hostsOf,
  isBeingAsked,
  releaseDeletions,
  setReplicaDeletion,
} from "./deletion-state.ts"
import { startTask } from "./event-queue.ts"
import { takeReplicasOffline } from "./offline-replicas.ts"
import { controllerIn, type DeletionPhase, type ZkController } from "./state.ts"
import { failsWithoutState, skipsDeadBrokers, waitsForReassignment } from "./topic-deletion.variants.ts"
import { isTracked } from "./untracked-replicas.ts"

const queuedTopics = ({ deletions }: ZkController): TopicName[] => Object.keys(deletions).sort()

const partitionsOf = ({ topics }: ZkController, topic: TopicName): PartitionName[] =>
  listPartitionNames(topic, topics[topic])

const hostedBy = (controller: ZkController, topic: TopicName, broker: BrokerId): PartitionName[] =>
  partitionsOf(controller, topic).filter((partition) => replicasOf(controller, partition).includes(broker))

/**
 * The brokers that have not confirmed the deletion of their replicas. `deletions[topic]` is null while a topic is only
 * queued, and lists these brokers from its first round on.
 */
const listUnconfirmed = (controller: ZkController, topic: TopicName): BrokerId[] =>
  hostsOf(controller, topic).filter((broker) => controller.deletions[topic]?.includes(broker) ?? true)

const isOnline = (controller: ZkController, topic: TopicName, broker: BrokerId): boolean =>
  hostedBy(controller, topic, broker).every((partition) => isEligible(viewForPartition(controller, partition), broker))

/** Whether a topic has a replica that the controller cannot ask. A broker that is shutting down counts as dead. */
export const hasOfflineReplica = (controller: ZkController, topic: TopicName): boolean =>
  !hostsOf(controller, topic).every((broker) => isOnline(controller, topic, broker))

/** Goes through all queued topics before the event does anything else (TopicDeletionManager.resumeDeletions). */
export function resumeDeletions(controller: Draft<ZkController>): void {
  if (queuedTopics(controller).length > 0) controller.deletionPhase = "removing"
}

/**
 * Queues the topics that are marked for deletion. Kafka means to hold those with a reassignment, but does so before it has queued
 * them, which has an effect only on those that were queued earlier (KafkaController.processTopicDeletion).
 */
export function queueDeletions(kafka: ZkKafka, controller: Draft<ZkController>, marked: readonly TopicName[]): void {
  holdForReassignments(kafka, controller, marked)
  for (const topic of marked) controller.deletions[topic] ??= null
  if (waitsForReassignment(kafka)) holdForReassignments(kafka, controller, marked)
  resumeDeletions(controller)
}

/** Resumes the deletions once the elections and reassignments of this event are done. */
export function resumeDeletionsLater(controller: Draft<ZkController>, released: readonly TopicName[] = []): void {
  if (queuedTopics(controller).length > 0) controller.deletionsDue = [...released]
}

/** Releases the topics and resumes the deletions, if `resumeDeletionsLater` has asked for that. Returns whether it had. */
export function resumeDueDeletions(kafka: ZkKafka, controller: Draft<ZkController>): boolean {
  if (!controller.deletionsDue) return false
  releaseDeletions(kafka, controller, controller.deletionsDue)
  delete controller.deletionsDue
  resumeDeletions(controller)
  return true
}

/**
 * Brokers have died. Their queued topics are held (TopicDeletionManager.failReplicaDeletion). A broker that was being
 * asked becomes `ineligible`, so `retryReplicas` takes its replicas offline. Those of any other stay `online`.
 */
export function failDeletions(controller: Draft<ZkController>, dead: readonly BrokerId[]): void {
  for (const topic of queuedTopics(controller))
    for (const broker of hostsOf(controller, topic).filter((host) => dead.includes(host))) {
      const state = isBeingAsked(controller, topic, broker) ? "ineligible" : "online"
      if (listUnconfirmed(controller, topic).includes(broker)) setReplicaDeletion(controller, topic, broker, state)
      holdDeletion(controller, topic)
      resumeDeletionsLater(controller)
    }
}

/** A broker has deleted its replicas of a topic. The controller ignores a response to an earlier controller, or about an earlier topic. */
export function receiveConfirmation(
  controller: Draft<ZkController>,
  broker: BrokerId,
  { topic, topicId, controllerEpoch }: Extract<ControlMessage, { kind: "StopReplicaResponse" }>,
): void {
  if (
    controller.deletions[topic] &&
    controller.epoch === controllerEpoch &&
    controller.topics[topic]?.topicId === topicId
  )
    controller.confirmations = [...(controller.confirmations ?? []), { topic, broker }]
}

/** Handles the oldest response of a broker that has deleted its replicas. Returns whether there was one. */
export function takeConfirmation(kafka: ZkKafka, controller: Draft<ZkController>): boolean {
  const confirmation = controller.confirmations?.shift()
  if (controller.confirmations?.length === 0) delete controller.confirmations
  if (!confirmation) return false
  const { topic, broker } = confirmation
  const isStateless = hostedBy(controller, topic, broker).some((partition) => !controller.states[partition])
  if (isBeingAsked(controller, topic, broker) && !(isStateless && failsWithoutState(kafka))) {
    setReplicaDeletion(controller, topic, broker, undefined)
    controller.deletions[topic] = listUnconfirmed(controller, topic).filter((other) => other !== broker)
  }
  resumeDeletions(controller)
  return true
}

/**
 * One of the four passes over the queued topics, which run in the order of `phases`. Each sets `deletionPhase` to the
 * next one, so that the controller can write to ZooKeeper in between.
 */
type Phase = (kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, controller: Draft<ZkController>) => void

/** Removes a topic from ZooKeeper once all its replicas are deleted, even if it is held. */
const removeTopic: Phase = (kafka, draft, me, controller) => {
  const topic = queuedTopics(controller).find((queued) => listUnconfirmed(controller, queued).length === 0)
  if (topic === undefined) controller.deletionPhase = "retrying"
  else startTask(kafka, draft, me, { kind: "deleting", topic })
}

const listIdleTopics = (controller: ZkController): TopicName[] =>
  queuedTopics(controller).filter(
    (topic) => !hostsOf(controller, topic).some((broker) => isBeingAsked(controller, topic, broker)),
  )

/** Takes the replicas offline whose deletion has failed, so that a later round can ask for them again. */
const retryReplicas: Phase = (kafka, _draft, _me, controller) => {
  const replicas = listIdleTopics(controller).flatMap((topic) =>
    hostsOf(controller, topic).flatMap((broker) => {
      if (controller.replicaDeletions?.[topic]?.[broker] !== "ineligible") return []
      setReplicaDeletion(controller, topic, broker, undefined)
      return hostedBy(controller, topic, broker).map((partition) => replicaName(broker, partition))
    }),
  )
  takeReplicasOffline(kafka, controller, replicas)
  controller.deletionPhase = "stopping"
}

const listEligibleTopics = (controller: ZkController): TopicName[] =>
  listIdleTopics(controller).filter((topic) => !controller.heldDeletions?.includes(topic))

/** Tells all brokers that the topics are gone, and takes their live replicas offline (TopicDeletionManager.onTopicDeletion). */
const stopReplicas: Phase = (kafka, draft, me, controller) => {
  const replicas = listEligibleTopics(controller).flatMap((topic) => {
    const unconfirmed = listUnconfirmed(controller, topic)
    const online = unconfirmed.filter((broker) => isOnline(controller, topic, broker))
    controller.deletions[topic] = skipsDeadBrokers(kafka) ? online : unconfirmed
    sendUpdateMetadata(draft, me, liveBrokers(controller), partitionsOf(controller, topic))
    return online.flatMap((broker) => hostedBy(controller, topic, broker).map((one) => replicaName(broker, one)))
  })
  takeReplicasOffline(kafka, controller, replicas)
  controller.deletionPhase = "asking"
}

/** Asks the live brokers to delete their replicas. The others fail, and hold the topic. */
const askBrokers: Phase = (_kafka, draft, me, controller) => {
  for (const topic of listEligibleTopics(controller)) {
    for (const broker of listUnconfirmed(controller, topic)) {
      const hosted = hostedBy(controller, topic, broker)
      if (controller.failsReplicaChanges || !hosted.every((one) => isTracked(controller, one, broker))) continue
      if (isOnline(controller, topic, broker)) {
        setReplicaDeletion(controller, topic, broker, "started")
        sendStopReplica(draft, me, [broker], hosted, true)
      } else if (controller.live[broker] === undefined && !controller.replicaDeletions?.[topic]?.[broker])
        setReplicaDeletion(controller, topic, broker, "ineligible")
    }
    if (hasOfflineReplica(controller, topic)) holdDeletion(controller, topic)
  }
  delete controller.deletionPhase
}

const phases: Readonly<Record<DeletionPhase, Phase>> = {
  removing: removeTopic,
  retrying: retryReplicas,
  stopping: stopReplicas,
  asking: askBrokers,
}

/** Runs the next phase of `resumeDeletions`, which may start a task. Returns whether there was one. */
export function continueDeletions(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): boolean {
  const controller = controllerIn(draft, me)
  if (!controller.deletionPhase) return false
  phases[controller.deletionPhase](kafka, draft, me, controller)
  return true
}
