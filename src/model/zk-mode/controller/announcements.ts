/**
 * When the controller sends brokers the list of live brokers (UpdateMetadata) and new partition states (LeaderAndIsr),
 * including the cases in which older releases sent nothing. `me` is the broker on which the controller runs.
 */
import type { Draft } from "immer"
import { noBroker } from "../../broker/ids.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { activePartitions, liveBrokers } from "./context.ts"
import { sendLeaderAndIsr, sendUpdateMetadata } from "./control-requests.ts"
import type { ZkController } from "./state.ts"

/** Sends brokers the list of live brokers, and the leaders of some partitions. */
export function sendMetadata(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  me: BrokerId,
  brokers: readonly BrokerId[],
  partitions: readonly PartitionName[] = [],
): void {
  const controller = draft.controllers[me]
  if (!controller || dropsEmptyMetadata(kafka, controller)) return
  sendUpdateMetadata(draft, me, brokers, partitions, allTopics(kafka, controller))
}

/** Sends all live brokers the new list after brokers have left. */
export function sendMetadataAfterFailure(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = draft.controllers[me]
  if (controller && !withholdsFailure(kafka, controller)) sendMetadata(kafka, draft, me, liveBrokers(controller))
}

/**
 * Sends the new state of partitions to their replicas, except to those that `isRecipient` leaves out, and the leaders
 * to all live brokers.
 */
export function sendPartitionStates(
  draft: Draft<ClusterState>,
  me: BrokerId,
  partitions: readonly PartitionName[],
  isRecipient: (broker: BrokerId, partition: PartitionName) => boolean = () => true,
): void {
  const controller = draft.controllers[me]
  if (!controller || partitions.length === 0) return
  const live = liveBrokers(controller)
  sendLeaderAndIsr(draft, me, live, partitions, isRecipient)
  sendUpdateMetadata(draft, me, live, partitions)
}

/**
 * A fix that no release has: the request names all topics that are not being deleted, so that a broker can drop those whose
 * deletion it has missed.
 */
function allTopics(
  { behaviour }: ZkKafka,
  { topics, deletions }: ZkController,
): { readonly topicIds?: readonly number[] } {
  if (behaviour.missedDeletion !== "dropped") return {}
  const staying = Object.entries(topics).filter(([topic]) => deletions[topic] === undefined)
  return { topicIds: staying.map(([, { topicId }]) => topicId).sort((a, b) => a - b) }
}

/** Before KAFKA-1867 a cluster without partitions got no metadata. */
const dropsEmptyMetadata = ({ behaviour }: ZkKafka, controller: ZkController): boolean =>
  behaviour.emptyMetadata === "dropped" && activePartitions(controller).length === 0

/** Before KAFKA-972 the list of live brokers waited for the next change of a partition. */
export const delaysBrokerList = ({ behaviour }: ZkKafka): boolean => behaviour.brokerNews === "withStates"

/**
 * Before KAFKA-13225 the controller sent no list if a partition had no live leader, because it expected to send that
 * partition's new state. There is no new state if nobody can lead.
 */
function withholdsFailure(kafka: ZkKafka, controller: ZkController): boolean {
  if (delaysBrokerList(kafka)) return true
  const isLed = (partition: PartitionName) =>
    controller.live[controller.states[partition]?.leader ?? noBroker] !== undefined
  return kafka.behaviour.brokerNews === "unlessLeaderless" && !activePartitions(controller).every(isLed)
}
