import type { PartitionName, TopicName } from "../../broker/ids.ts"
import { topicOf } from "../../broker/names.ts"
import { type OffsetStore, storedIn } from "../../transactions/group/offset-store.ts"
import { subscribedAmong } from "../assignors.ts"
import { metadataOf } from "./group.ts"
import type { Operation, Reply } from "./operation.ts"

/** Writes a tombstone for each committed or pending offset of the chosen partitions. */
function writeTombstones(
  op: Operation,
  store: OffsetStore<unknown>,
  isChosen: (partition: PartitionName) => boolean,
): void {
  const tombstones = storedIn(store).filter(isChosen)
  if (tombstones.length > 0) op.records.push({ groupId: op.groupId, tombstones })
}

/** Only a group without members can be deleted. Its offsets go with it (GroupCoordinatorShard.deleteGroups). */
export function deleteGroup(op: Operation, store: OffsetStore<unknown>): Reply {
  if (op.group === null) return "GROUP_ID_NOT_FOUND"
  if (op.group.members.length > 0) return "NON_EMPTY_GROUP"
  writeTombstones(op, store, () => true)
  op.group = null
  op.records.push({ groupId: op.groupId, group: null })
  return "NONE"
}

/** The offsets of a topic stay while a member subscribes to it (OffsetMetadataManager.deleteOffsets). */
export function deleteOffsets(op: Operation, store: OffsetStore<unknown>, asked: readonly PartitionName[]): Reply {
  const { group, codec } = op
  if (group === null) return "GROUP_ID_NOT_FOUND"
  if (group.type === "classic" && group.members.length > 0 && group.protocolType !== "consumer")
    return "NON_EMPTY_GROUP"
  const members =
    group.type === "consumer"
      ? group.members
      : group.members.map((one) => codec.subscriptionOf(metadataOf(one, group.protocolName)))
  const kept = new Set(subscribedAmong(asked, members))
  const deleted = new Set(asked.filter((one) => !kept.has(one)))
  writeTombstones(op, store, (one) => deleted.has(one))
  return { error: "NONE", partitions: [...deleted] }
}

/** Offsets end with their topic, so a new topic of that name starts without any (OffsetMetadataManager.onPartitionsDeleted). */
export function deleteTopicOffsets(op: Operation, store: OffsetStore<unknown>, topics: readonly TopicName[]): Reply {
  writeTombstones(op, store, (one) => topics.includes(topicOf(one)))
  return null
}
