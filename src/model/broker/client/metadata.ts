import type { Draft } from "immer"
import type { Visible } from "../../../engine/model.ts"
import type { ProcessName } from "../../network/state.ts"
import type { Kafka } from "../config.ts"
import type { BrokerId, Client, DataPlane, Metadata, PartitionMetadata } from "../state.ts"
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
export function updateMetadata(kafka: Kafka, client: Draft<Client>, answer: Metadata): void {
  const known = client.metadata
  const newest = Object.entries(answer.partitions).map(([partition, next]) => {
    const before = known?.partitions[partition]
    return [partition, before !== undefined && isOlder(kafka, next, before) ? before : next] as const
  })
  const partitions = { ...epochsOfUnmentioned(kafka, known), ...Object.fromEntries(newest) }
  const metadata = copy({ brokers: answer.brokers, partitions })
  if (throwsForUnlistedLeader(kafka, client, metadata, answer)) return
  forgetPreferred(client, metadata)
  client.metadata = metadata
  dropMissing(client, answer)
}

/** Whether a response is from an earlier leader epoch of the same topic than the client knows. */
const isOlder = (kafka: Kafka, answer: PartitionMetadata, known: PartitionMetadata): boolean =>
  !ignoresEpochs(kafka) && !isOtherTopic(kafka, answer, known) && known.leaderEpoch > answer.leaderEpoch

/** Whether a response is about another topic of the same name. */
const isOtherTopic = (kafka: Kafka, answer: PartitionMetadata, known: PartitionMetadata): boolean =>
  !ignoresTopicId(kafka, known) && answer.topicId !== known.topicId

/**
 * Whether a response about a partition is newer than what the client knows: from a later leader epoch, with a leader where the
 * client knew none, or from another topic of the same name.
 */
const isNewer = (kafka: Kafka, answer: PartitionMetadata, known: PartitionMetadata): boolean =>
  isOtherTopic(kafka, answer, known) ||
  ((answer.leaderEpoch !== known.leaderEpoch || known.leader === null) && !isOlder(kafka, answer, known))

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
  if (findsFollower(kafka, client, metadata)) return true
  const { partitions } = metadata
  for (const partition in partitions) {
    const known = client.metadata.partitions[partition]
    const answer = partitions[partition]
    if (answer === undefined || leaderNamedBy(kafka, metadata, answer) === null) continue
    if (known !== undefined && !isNewer(kafka, answer, known)) continue
    if (known?.leader == null || !canReach(state, name, known.leader)) return true
  }
  return false
}

/** Whether a client can ask a broker (NetworkClient.leastLoadedNode). It ignores a response without brokers. */
export const knows = ({ behaviour }: Kafka, metadata: Visible<Metadata> | null, broker: BrokerId): boolean =>
  behaviour.metadataRecovery === "rebootstrap" ||
  metadata === null ||
  metadata.brokers.length === 0 ||
  metadata.brokers.includes(broker)

/** What a broker responds to a request for metadata. */
export function answerFrom(kafka: Kafka, metadata: Metadata): Metadata {
  const answer = copy(metadata)
  for (const partition of Object.values(answer.partitions)) partition.leader = leaderNamedBy(kafka, answer, partition)
  return answer
}

/** The leader that a broker names to clients: none if it knows that the leader is dead (MetadataCache.getPartitionMetadata). */
const leaderNamedBy = (
  kafka: Kafka,
  known: Pick<Metadata, "brokers">,
  { leader }: PartitionMetadata,
): BrokerId | null => (leader === null || namesDeadLeaders(kafka) || known.brokers.includes(leader) ? leader : null)

const copy = ({ brokers, partitions }: Metadata): Draft<Metadata> => ({
  brokers: [...brokers],
  partitions: Object.fromEntries(Object.entries(partitions).map(([partition, known]) => [partition, { ...known }])),
})
