import type { PartitionName, TopicName } from "../../broker/ids.ts"
import { indexOf, partitionName, topicOf } from "../../broker/names.ts"
import { type OffsetStore, storedIn } from "../../transactions/offsets/offset-store.ts"
import {
  type ClassicGroupMetadata,
  type ConsumerGroupMetadata,
  deletedTopic,
  type GroupMetadata,
  groupState,
  type HeldPartitions,
  metadataOf,
} from "./group.ts"
import { endsWithLastOffset } from "./old-coordinator.variants.ts"
import type { ConsumerCodec, GroupOperation, GroupReply } from "./operation.ts"
import type { TopicsDeleted } from "./requests.ts"
import { subscribedTopics } from "./subscription.ts"

/**
 * Writes a tombstone for each committed or pending offset of the chosen partitions. In this file `op` is the
 * coordinator's decision that is being made, with a copy of the group, and `store` holds the group's committed offsets
 * and the pending ones of open transactions.
 */
export function writeTombstones(
  op: GroupOperation,
  store: OffsetStore<unknown>,
  isChosen: (partition: PartitionName) => boolean,
): void {
  const tombstones = storedIn(store).filter(isChosen)
  if (tombstones.length > 0) op.records.push({ groupId: op.groupId, tombstones })
}

/** Only a group without members can be deleted. Its offsets go with it (GroupCoordinatorShard.deleteGroups). */
export function deleteGroup(op: GroupOperation, store: OffsetStore<unknown>): GroupReply {
  if (op.group === null) return "GROUP_ID_NOT_FOUND"
  if (groupState(op.group) !== "Empty") return "NON_EMPTY_GROUP"
  writeTombstones(op, store, () => true)
  op.group = null
  op.records.push({ groupId: op.groupId, group: null })
  return "NONE"
}

/** Deletes offsets. The coordinator before Kafka 4.0 also deleted an empty group together with its last offset. */
function deleteChosen(
  op: GroupOperation,
  store: OffsetStore<unknown>,
  isChosen: (partition: PartitionName) => boolean,
): void {
  if (endsWithLastOffset(op, store) && storedIn(store).every(isChosen)) deleteGroup(op, store)
  else writeTombstones(op, store, isChosen)
}

/** The offsets of a topic stay while a member subscribes to it (OffsetMetadataManager.deleteOffsets). */
export function deleteOffsets(
  op: GroupOperation,
  store: OffsetStore<unknown>,
  asked: readonly PartitionName[],
): GroupReply {
  const { group } = op
  if (group === null) return "GROUP_ID_NOT_FOUND"
  if (group.type === "classic" && group.state !== "Empty" && group.protocolType !== "consumer") return "NON_EMPTY_GROUP"
  const inUse = topicsInUse(op.codec, group)
  const deleted = new Set(asked.filter((one) => inUse !== null && !inUse.includes(topicOf(one))))
  if (deleted.size > 0) deleteChosen(op, store, (one) => deleted.has(one))
  return { error: "NONE", partitions: [...deleted] }
}

/** No offset expires while a classic group rebalances, because its topics are not known then (offsetExpirationCondition). */
export function mayExpire(codec: ConsumerCodec, group: GroupMetadata, partition: PartitionName): boolean {
  if (group.type === "classic" && group.state !== "Empty" && group.state !== "Stable") return false
  return topicsInUse(codec, group)?.includes(topicOf(partition)) === false
}

/** Null stands for all topics. */
function topicsInUse(codec: ConsumerCodec, group: GroupMetadata): readonly TopicName[] | null {
  if (group.type === "consumer") return group.members.flatMap(subscribedTopics)
  if (group.state === "Empty") return []
  return group.topics === undefined ? readTopics(codec, group) : group.topics
}

/**
 * The topics of all members, or null if a subscription is unreadable. It reads only the fields of version 0, which has
 * the topics (ClassicGroup.computeSubscribedTopics).
 */
function readTopics(
  codec: ConsumerCodec,
  { members, protocolName }: ClassicGroupMetadata,
): readonly TopicName[] | null {
  const all = members.map((one) => codec.subscriptionOf(metadataOf(one, protocolName), 0))
  return protocolName !== null && all.every((one) => one !== null)
    ? [...new Set(all.flatMap(({ topics }) => topics))]
    : null
}

/**
 * Remembers the subscribed topics when a generation begins, because their offsets must not be deleted during the next
 * rebalance either. Only real clients, whose members have a `profile`, can delete offsets, so the states of a search
 * leave the topics out.
 */
export function noteSubscribedTopics(op: GroupOperation, group: ClassicGroupMetadata): void {
  if (group.members[0]?.profile) group.topics = readTopics(op.codec, group)
  else delete group.topics
}

/** Offsets end with their topic, so a new topic of that name starts without any (OffsetMetadataManager.onPartitionsDeleted). */
export function deleteTopicOffsets(op: GroupOperation, store: OffsetStore<unknown>, input: TopicsDeleted): GroupReply {
  deleteChosen(op, store, (one) => input.topics.includes(topicOf(one)))
  if (op.group?.type === "consumer") markDeleted(op.group, input)
  return null
}

/**
 * Members must revoke the deleted partitions, even if a new topic has taken their names. So they are renamed after the
 * id of their topic, as in `#7-0`.
 */
function markDeleted(group: ConsumerGroupMetadata, { topics, ids }: TopicsDeleted): void {
  function mark(one: PartitionName): PartitionName {
    const at = topics.indexOf(topicOf(one))
    return at < 0 ? one : partitionName(deletedTopic(ids?.[at] ?? 0), indexOf(one))
  }
  const markHeld = (held: HeldPartitions): HeldPartitions =>
    Object.fromEntries(Object.entries(held).map(([one, epoch]) => [mark(one), epoch]))
  group.partitions = group.partitions.map(mark)
  for (const member of group.members) {
    member.target = member.target.map(mark)
    member.assigned = markHeld(member.assigned)
    member.revoking = markHeld(member.revoking)
  }
}
