import type { PartitionName } from "../../broker/ids.ts"
import { subscribedAmong } from "../assignors.ts"
import type { Offsets } from "./group.ts"
import { metadataOf } from "./group.ts"
import type { Operation, Reply } from "./operation.ts"

/** The offset −1 stands for a tombstone. */
function writeTombstones(op: Operation, partitions: readonly PartitionName[]): void {
  op.records.push({ groupId: op.groupId, offsets: Object.fromEntries(partitions.map((one) => [one, -1])) })
}

/** Only a group without members can be deleted. Its offsets go with it (GroupCoordinatorShard.deleteGroups). */
export function deleteGroup(op: Operation, offsets: Offsets): Reply {
  if (op.group === null) return "GROUP_ID_NOT_FOUND"
  if (op.group.members.length > 0) return "NON_EMPTY_GROUP"
  writeTombstones(op, Object.keys(offsets))
  op.group = null
  op.records.push({ groupId: op.groupId, group: null })
  return "NONE"
}

/** The offsets of a topic stay while a member subscribes to it (OffsetMetadataManager.deleteOffsets). */
export function deleteOffsets(op: Operation, asked: readonly PartitionName[]): Reply {
  const { group, codec } = op
  if (group === null) return "GROUP_ID_NOT_FOUND"
  if (group.type === "classic" && group.members.length > 0 && group.protocolType !== "consumer")
    return "NON_EMPTY_GROUP"
  const members =
    group.type === "consumer"
      ? group.members
      : group.members.map((one) => codec.subscriptionOf(metadataOf(one, group.protocolName)))
  const kept = new Set(subscribedAmong(asked, members))
  const partitions = asked.filter((one) => !kept.has(one))
  writeTombstones(op, partitions)
  return { error: "NONE", partitions }
}
