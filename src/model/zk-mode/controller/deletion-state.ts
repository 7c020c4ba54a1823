/** What the controller remembers about the topics that it deletes. `topic-deletion.ts` has the steps. */

import type { Draft } from "immer"
import { topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName, TopicName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ReplicaDeletion, ZkController } from "./state.ts"
import { deletesInReassignment, waitsForReassignment } from "./topic-deletion.variants.ts"

/** The brokers that have a replica of a topic. */
export const hostsOf = ({ topics }: ZkController, topic: TopicName): BrokerId[] =>
  [...new Set(topics[topic]?.assignment.flat() ?? [])].sort((a, b) => a - b)

export const isBeingAsked = ({ replicaDeletions }: ZkController, topic: TopicName, broker: BrokerId): boolean =>
  replicaDeletions?.[topic]?.[broker] === "started"

/**
 * Whether a broker was asked to delete its replica. The controller then rejects every other change of that replica.
 * Once a deletion has started, `deletions[topic]` lists the brokers that have not confirmed it, so any other broker has
 * been asked.
 */
export function wasAskedToDelete(controller: ZkController, partition: PartitionName, broker: BrokerId): boolean {
  const topic = topicOf(partition)
  return controller.deletions[topic]?.includes(broker) === false || isBeingAsked(controller, topic, broker)
}

/**
 * Sets how far the deletion of a broker's replicas of a topic is: `started` while the broker is being asked,
 * `ineligible` if it was dead at its turn or died before it confirmed, and `online` if it died before its turn.
 * Undefined removes the entry. Empty tables are removed too, so that equal situations are equal states.
 */
export function setReplicaDeletion(
  controller: Draft<ZkController>,
  topic: TopicName,
  broker: BrokerId,
  state: ReplicaDeletion | undefined,
): void {
  const { [topic]: { [broker]: _, ...brokers } = {}, ...topics } = controller.replicaDeletions ?? {}
  const ofTopic = state === undefined ? brokers : { ...brokers, [broker]: state }
  const all = Object.keys(ofTopic).length > 0 ? { ...topics, [topic]: ofTopic } : topics
  if (Object.keys(all).length > 0) controller.replicaDeletions = all
  else delete controller.replicaDeletions
}

/**
 * Makes the deletion of a topic wait until it is released. It has no effect on a topic that is not queued for deletion
 * (TopicDeletionManager.markTopicIneligibleForDeletion).
 */
export function holdDeletion(controller: Draft<ZkController>, topic: TopicName): void {
  const { heldDeletions = [] } = controller
  if (controller.deletions[topic] !== undefined && !heldDeletions.includes(topic))
    controller.heldDeletions = [...heldDeletions, topic].sort()
}

export function dropHolds(controller: Draft<ZkController>, topics: readonly TopicName[]): void {
  const held = controller.heldDeletions?.filter((topic) => !topics.includes(topic)) ?? []
  if (held.length > 0) controller.heldDeletions = held
  else delete controller.heldDeletions
}

const hasReassignment = ({ reassignments }: ZkController, topic: TopicName): boolean =>
  Object.keys(reassignments).some((partition) => topicOf(partition) === topic)

/** Holds those of the topics that are queued and have a reassignment. */
export function holdForReassignments(
  kafka: ZkKafka,
  controller: Draft<ZkController>,
  topics: readonly TopicName[],
): void {
  for (const topic of topics)
    if (hasReassignment(controller, topic) && !deletesInReassignment(kafka)) holdDeletion(controller, topic)
}

/** Releases queued topics, whatever has held them (TopicDeletionManager.resumeDeletionForTopics). */
export function releaseDeletions(kafka: ZkKafka, controller: Draft<ZkController>, topics: readonly TopicName[]): void {
  dropHolds(controller, topics)
  if (waitsForReassignment(kafka)) holdForReassignments(kafka, controller, topics)
}
