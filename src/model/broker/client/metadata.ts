import type { Draft } from "immer"
import type { Visible } from "../../../engine/model.ts"
import type { ProcessName } from "../../network/state.ts"
import type { Kafka } from "../config.ts"
import type { BrokerId, CachedMetadata, CachedPartition, DataPlane, KafkaClientState } from "../state.ts"
import { canReach } from "./connection.ts"
import { findsFollower, forgetPreferred } from "./consumer.ts"
import {
  epochsOfUnmentioned,
  ignoresEpochs,
  ignoresTopicId,
  namesDeadLeaders,
  throwsForUnlistedLeader,
} from "./metadata.variants.ts"
import { dropMissing } from "./producer.ts"

/**
 * A client receives metadata. The response replaces what it knew, except where it knows a later leader epoch of a partition
 * (Metadata.updateLatestMetadata).
 */
export function updateMetadata(kafka: Kafka, client: Draft<KafkaClientState>, response: CachedMetadata): void {
  const known = client.metadata
  const newest = Object.entries(response.partitions).map(([partition, next]) => {
    const before = known?.partitions[partition]
    return [partition, before !== undefined && isOlder(kafka, next, before) ? before : next] as const
  })
  // Some releases also remember the leader epochs of partitions that the response lacks. By the current rules, there are none.
  const partitions = { ...epochsOfUnmentioned(kafka, known), ...Object.fromEntries(newest) }
  const metadata = copyMetadata({ brokers: response.brokers, partitions })
  if (throwsForUnlistedLeader(kafka, client, metadata, response)) return
  // The consumer forgets the follower that a replaced leader has named, and the producer gives up its batches for missing
  // partitions.
  forgetPreferred(client, metadata)
  client.metadata = metadata
  dropMissing(client, response)
}

/** Whether a response is from an earlier leader epoch of the same topic than the client knows. */
const isOlder = (kafka: Kafka, response: CachedPartition, known: CachedPartition): boolean =>
  !ignoresEpochs(kafka) && !isOtherTopic(kafka, response, known) && known.leaderEpoch > response.leaderEpoch

/** Whether a response is about another topic of the same name. */
const isOtherTopic = (kafka: Kafka, response: CachedPartition, known: CachedPartition): boolean =>
  !ignoresTopicId(kafka, known) && response.topicId !== known.topicId

/**
 * Whether a response about a partition is newer than what the client knows: from a later leader epoch, with a leader where the
 * client knew none, or from another topic of the same name.
 */
const isNewer = (kafka: Kafka, response: CachedPartition, known: CachedPartition): boolean =>
  isOtherTopic(kafka, response, known) ||
  ((response.leaderEpoch !== known.leaderEpoch || known.leader === null) && !isOlder(kafka, response, known))

/**
 * Whether a client requests metadata from a broker. It does if it has none, if a response showed that its metadata is
 * out of date, or if the broker knows a newer leader where the client knows none that it can reach. Real clients also
 * ask on a timer. Here they ask only if it helps.
 */
export function needsMetadata(kafka: Kafka, state: Visible<DataPlane>, name: ProcessName, broker: BrokerId): boolean {
  const client = state.clients[name]
  if (client === undefined || client.stale || client.metadata === null) return true
  const metadata = state.metadata[broker]
  if (metadata === undefined) return false
  // The consumer was sent to a follower that its metadata lacks, and that this broker knows.
  if (findsFollower(kafka, client, metadata)) return true
  const { partitions } = metadata
  for (const partition in partitions) {
    const known = client.metadata.partitions[partition]
    const response = partitions[partition]
    if (response === undefined || leaderNamedBy(kafka, metadata, response) === null) continue
    if (known !== undefined && !isNewer(kafka, response, known)) continue
    if (known?.leader == null || !canReach(state, name, known.leader)) return true
  }
  return false
}

/** Whether a client can ask a broker (NetworkClient.leastLoadedNode). It ignores a response without brokers. */
export const knowsBroker = (
  { behaviour }: Kafka,
  metadata: Visible<CachedMetadata> | null,
  broker: BrokerId,
): boolean =>
  behaviour.metadataRecovery === "rebootstrap" ||
  metadata === null ||
  metadata.brokers.length === 0 ||
  metadata.brokers.includes(broker)

/** What a broker responds to a request for metadata. */
export function buildMetadataResponse(kafka: Kafka, metadata: CachedMetadata): CachedMetadata {
  const response = copyMetadata(metadata)
  for (const partition of Object.values(response.partitions))
    partition.leader = leaderNamedBy(kafka, response, partition)
  return response
}

/** The leader that a broker names to clients: none if it knows that the leader is dead (MetadataCache.getPartitionMetadata). */
const leaderNamedBy = (
  kafka: Kafka,
  known: Pick<CachedMetadata, "brokers">,
  { leader }: CachedPartition,
): BrokerId | null => (leader === null || namesDeadLeaders(kafka) || known.brokers.includes(leader) ? leader : null)

const copyMetadata = ({ brokers, partitions }: CachedMetadata): Draft<CachedMetadata> => ({
  brokers: [...brokers],
  partitions: Object.fromEntries(Object.entries(partitions).map(([partition, known]) => [partition, { ...known }])),
})
