import { convention, defineRules, guarantee } from "../../core/rule.ts"

export const offsetRules = defineRules({
  "commits-are-accepted": guarantee(
    "A group without members accepts offsets for partitions that exist",
    "Kafka's GroupCoordinator.handleCommitOffsets; OffsetMetadataManager.validateOffsetCommit",
  ),
  "committed-offsets-are-kept": guarantee(
    "OffsetFetch returns the last offset that the group committed for each partition, and -1 if there is none",
    "Kafka's OffsetMetadataManager.fetchOffsets",
  ),
  "commit-metadata-is-kept": guarantee(
    "OffsetFetch returns the metadata that was committed with an offset",
    "Kafka's OffsetMetadataManager.fetchOffsets",
  ),
  "commit-leader-epochs-are-kept": convention(
    "OffsetFetch returns the leader epoch that was committed with an offset",
    "Kafka's OffsetFetchResponse.json, version 5; OffsetMetadataManager.fetchOffsets",
  ),
  "new-groups-have-no-offsets": convention(
    "OffsetFetch for a group that does not exist returns -1, and no error",
    "Kafka's OffsetMetadataManager.fetchOffsets",
  ),
  "all-offsets-can-be-fetched": convention(
    "OffsetFetch without topics returns all offsets of the group",
    "Kafka's OffsetFetchRequest.json, version 2",
  ),
  "groups-are-fetched-together": convention(
    "OffsetFetch for several groups returns the offsets of each under its own id",
    "Kafka's OffsetFetchRequest.json, version 8",
  ),
  "refused-commits-change-nothing": guarantee(
    "After a rejected commit, the group has the offsets that it had before",
    "Kafka's GroupCoordinator.doCommitOffsets",
  ),
  "commits-need-a-partition": convention(
    "A commit for a partition or a topic that does not exist gets UNKNOWN_TOPIC_OR_PARTITION",
    "Kafka's KafkaApis.handleOffsetCommitRequest",
  ),
  "commit-metadata-is-limited": convention(
    "A commit with 32,000 bytes of metadata gets OFFSET_METADATA_TOO_LARGE. Kafka allows 4,096 by default",
    "Kafka's OffsetMetadataManager.commitOffset; offset.metadata.max.bytes",
  ),
  "deleted-topics-lose-their-offsets": convention(
    "A topic that is deleted and created again has no committed offsets",
    "Kafka's GroupCoordinator.handleDeletedPartitions",
  ),
  "empty-groups-can-be-deleted": convention(
    "DeleteGroups deletes a group that has offsets and no members",
    "Kafka's GroupCoordinator.handleDeleteGroups",
  ),
  "deleted-groups-lose-their-offsets": guarantee(
    "A group that was deleted has no committed offsets",
    "Kafka's GroupCoordinator.handleDeleteGroups",
  ),
  "unknown-groups-cannot-be-deleted": convention(
    "DeleteGroups for a group that does not exist gets GROUP_ID_NOT_FOUND",
    "Kafka's GroupCoordinator.handleDeleteGroups",
  ),
  "groups-have-one-coordinator": convention(
    "Every broker names the same broker of the cluster as the coordinator of a group",
    "Kafka's KafkaApis.getCoordinator",
  ),
  "only-the-coordinator-takes-commits": convention(
    "A broker that is not the group coordinator rejects a commit with NOT_COORDINATOR",
    "Kafka's GroupCoordinator.validateGroupStatus",
  ),
})
