/**
 * How a consumer chooses the replica to read from, finds its first position, and detects that the log was truncated
 * after a leader change (KIP-320). The functions whose names begin with `finds` or `would` look at the brokers' state,
 * which a real client cannot do. Guards use them to leave out requests whose responses would change nothing.
 */
import type { Draft } from "immer"
import type { Visible } from "../../../engine/model.ts"
import { send } from "../../network/channels.ts"
import type { ProcessName } from "../../network/state.ts"
import type { Kafka } from "../config.ts"
import { endOffsetForEpoch, epochsWith } from "../decisions/leader-epochs.ts"
import type { EpochEndOffset } from "../messages.ts"
import { brokerProcess, replicaName } from "../names.ts"
import { logEnd } from "../replica/log.ts"
import { latestOffset, leadingReplica } from "../replica/serve-consumer.ts"
import type { BrokerId, CachedMetadata, CachedPartition, DataPlane, KafkaClientState, PartitionName } from "../state.ts"
import { canReach } from "./connection.ts"

/**
 * Whether a consumer must look up the latest offset before it can read a partition, because it is new to the partition or its
 * position was out of range (SubscriptionState.requestOffsetReset).
 */
export const needsPosition = (
  { behaviour }: Kafka,
  { positions }: Pick<KafkaClientState, "positions">,
  partition: PartitionName,
): boolean => behaviour.offsetReset === "latest" && positions[partition] === undefined

/** Whether a leader would tell a consumer its latest offset, or that the consumer's metadata is out of date. */
export function findsLatestOffset(
  kafka: Kafka,
  state: Visible<DataPlane>,
  name: ProcessName,
  partition: PartitionName,
): boolean {
  const known = findReachableLeader(state, name, partition)
  const replica = known && state.replicas[replicaName(known.leader, partition)]
  if (replica == null) return false
  const result = latestOffset(kafka, replica, known?.leaderEpoch ?? 0)
  return !("error" in result && result.error === "OFFSET_NOT_AVAILABLE")
}

/** Asks the leader that a consumer knows for its latest offset. */
export function requestLatestOffset(draft: Draft<DataPlane>, name: ProcessName, partition: PartitionName): void {
  const consumer = draft.clients[name]
  const known = findReachableLeader(draft, name, partition)
  if (!consumer || known === null) return
  const { leader, leaderEpoch } = known
  consumer.outstanding.consumer = { kind: "ListOffsets", broker: leader, partition }
  send(draft.clientChannels, name, brokerProcess(leader), { kind: "ListOffsets", partition, leaderEpoch })
}

/** The next offset that a consumer reads. */
export const positionOf = ({ positions }: Pick<KafkaClientState, "positions">, partition: PartitionName): number =>
  positions[partition] ?? 0

type KnownLeader = CachedPartition & { readonly leader: BrokerId }

/** The leader that a client knows for a partition, if the client can send it a request now. */
export function findReachableLeader(
  state: Visible<DataPlane>,
  name: ProcessName,
  partition: PartitionName,
): KnownLeader | null {
  const metadata = state.clients[name]?.metadata?.partitions[partition]
  return metadata?.leader != null && canReach(state, name, metadata.leader) ? (metadata as KnownLeader) : null
}

/**
 * The broker that a consumer reads from: the follower that the leader has named, while the consumer can reach it, or
 * else the leader. A failed fetch makes the consumer forget the follower (AbstractFetch.selectReadReplica,
 * handleFetchFailure).
 */
export function selectReadReplica(
  state: Visible<DataPlane>,
  name: ProcessName,
  partition: PartitionName,
): BrokerId | null {
  const client = state.clients[name]
  const preferred = client?.preferred[partition]
  if (preferred !== undefined && client?.metadata?.brokers.includes(preferred) && canReach(state, name, preferred))
    return preferred
  return client?.metadata?.partitions[partition]?.leader ?? null
}

/**
 * Whether a consumer would find, by asking its leader where the epoch of its last record ends, that the leader lacks
 * records that it has read. A real consumer asks when it learns of a new leader or epoch
 * (SubscriptionState.maybeValidatePosition). Here it asks only if the response changes something. Within one
 * epoch of a leader the response stays the same.
 */
export function wouldFindTruncation(
  kafka: Kafka,
  state: Visible<DataPlane>,
  name: ProcessName,
  partition: PartitionName,
): boolean {
  if (skipsValidation(kafka)) return false
  const client = state.clients[name]
  const lastEpoch = client?.lastEpochs[partition]
  const metadata = client?.metadata?.partitions[partition]
  if (client === undefined || lastEpoch === undefined || metadata?.leader == null) return false
  const replica = state.replicas[replicaName(metadata.leader, partition)]
  if (replica == null) return false
  // A broker that does not know of its election yet may lead when a fetch arrives.
  const willLead = replica.leaderEpoch < metadata.leaderEpoch && replica.topicId === metadata.topicId
  if (!willLead && leadingReplica(state, metadata.leader, partition, metadata.leaderEpoch) === null) return false
  const epochs = willLead ? epochsWith(replica.epochs, metadata.leaderEpoch, logEnd(replica)) : replica.epochs
  const end = endOffsetForEpoch(epochs, logEnd(replica), lastEpoch)
  return (
    end === null || end.endOffset < positionOf(client, partition) || resetsAtOlderEpoch(kafka, client, partition, end)
  )
}

/**
 * Goes back to where the records that the consumer has read end at the leader, or starts over if the leader does
 * not know (SubscriptionState.maybeCompleteValidation).
 */
export function completeValidation(
  kafka: Kafka,
  client: Draft<KafkaClientState>,
  partition: PartitionName,
  end: EpochEndOffset | null,
): void {
  if (end === null && seeksToUndefinedOffset(kafka)) seekToUndefinedOffset(client, partition)
  else if (end === null || resetsAtOlderEpoch(kafka, client, partition, end)) resetOffset(kafka, client, partition, 0)
  else if (end.endOffset < positionOf(client, partition)) {
    client.positions[partition] = end.endOffset
    client.lastEpochs[partition] = end.epoch
  }
}

/**
 * Gives up a position. The consumer continues where auto.offset.reset says. `earliest` is the log start offset, or 0 if the
 * response does not tell it. For `latest`, the position is removed, so that the consumer looks it up.
 */
export function resetOffset(
  kafka: Kafka,
  client: Draft<KafkaClientState>,
  partition: PartitionName,
  earliest: number,
): void {
  if (kafka.behaviour.offsetReset === "earliest") client.positions[partition] = earliest
  else delete client.positions[partition]
  delete client.lastEpochs[partition]
}

/**
 * A consumer forgets the follower to read from when the leader that named it changes
 * (SubscriptionState.maybeValidatePosition).
 */
export function forgetPreferred(client: Draft<KafkaClientState>, metadata: CachedMetadata): void {
  for (const partition of Object.keys(client.preferred)) {
    const before = client.metadata?.partitions[partition]
    const after = metadata.partitions[partition]
    if (before?.leader !== after?.leader || before?.leaderEpoch !== after?.leaderEpoch)
      delete client.preferred[partition]
  }
}

/** Whether a consumer looks for a follower that the leader has named and its metadata lacks, and a broker knows that follower. */
export const findsFollower = (
  kafka: Kafka,
  client: KafkaClientState,
  known: Pick<CachedMetadata, "brokers">,
): boolean =>
  kafka.behaviour.consumerReplica === "follower" &&
  !waitsForUnknownFollower(kafka) &&
  Object.values(client.preferred).some((one) => !client.metadata?.brokers.includes(one) && known.brokers.includes(one))

/**
 * A fix that no release has: a leader without the epoch of the consumer's last record cannot have that record. The response
 * does not tell where the logs diverge (`unnoticed-truncation`).
 */
export const resetsAtOlderEpoch = (
  { behaviour }: Kafka,
  client: Pick<KafkaClientState, "positions" | "lastEpochs">,
  partition: PartitionName,
  end: EpochEndOffset | null,
): boolean =>
  end !== null &&
  end.epoch < (client.lastEpochs[partition] ?? -1) &&
  end.endOffset >= positionOf(client, partition) &&
  behaviour.olderEpochEnd === "resets"

/** Before KIP-320 a consumer read on after a change of leader. */
export const skipsValidation = ({ behaviour }: Kafka): boolean => behaviour.consumerValidation === "none"

/** Before KAFKA-14379 a consumer requested no metadata for a follower that it did not know. */
const waitsForUnknownFollower = ({ behaviour }: Kafka): boolean => behaviour.unknownFollower === "waits"

/** Before KAFKA-9840 a consumer took the −1 in the response for the offset at which the logs diverge. */
const seeksToUndefinedOffset = ({ behaviour }: Kafka): boolean => behaviour.undefinedEpochEnd === "seeks"

function seekToUndefinedOffset(client: Draft<KafkaClientState>, partition: PartitionName): void {
  client.positions[partition] = -1
  delete client.lastEpochs[partition]
}
