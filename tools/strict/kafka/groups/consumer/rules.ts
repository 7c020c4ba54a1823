import { convention, defineRules, guarantee } from "../../../core/rule.ts"

export const consumerRules = defineRules({
  "consumer-heartbeats-are-accepted": guarantee(
    "A consumer can join, send heartbeats in its current epoch, and leave",
    "Kafka's GroupMetadataManager.consumerGroupHeartbeat, consumerGroupLeave",
  ),
  "member-epochs-never-fall": guarantee(
    "The epoch of a member never decreases",
    "Kafka's CurrentAssignmentBuilder.build",
  ),
  "consumers-get-an-epoch-at-once": convention(
    "The response to a join gives the member an epoch above 0, even if it has no partitions yet",
    "Kafka's CurrentAssignmentBuilder.computeNextAssignment",
  ),
  "partitions-have-one-owner": guarantee(
    "A member gets only partitions that exist, and only after their last owner has reported that it revoked them, or has left",
    "Kafka's CurrentAssignmentBuilder.computeNextAssignment",
  ),
  "every-partition-gets-an-owner": guarantee(
    "While the members send heartbeats, each partition is assigned, including a new one and one whose owner has left",
    "Kafka's GroupMetadataManager.consumerGroupHeartbeat, updateTargetAssignment",
  ),
  "members-reach-a-new-epoch": convention(
    "After a member has joined or left, all members reach a new epoch",
    "Kafka's GroupMetadataManager.consumerGroupHeartbeat, consumerGroupFenceMember",
  ),
  "consumers-can-commit": guarantee(
    "A member can commit an offset for its own partition in its current epoch",
    "Kafka's ConsumerGroup.validateOffsetCommit",
  ),
  "zombie-consumers-are-refused": guarantee(
    "A heartbeat fails for a member that has left, and in an epoch that the member never had",
    "Kafka's GroupMetadataManager.throwIfConsumerGroupMemberEpochIsInvalid; ConsumerGroup.getOrMaybeCreateMember",
  ),
  "zombie-consumers-cannot-commit": guarantee(
    "A commit fails for a member that has left, in an epoch that it never had, and in an old epoch for another member's partition",
    "Kafka's ConsumerGroup.validateOffsetCommit; KAFKA-20066",
  ),
  "wrong-epochs-are-fenced": convention(
    "In a wrong epoch, a heartbeat gets FENCED_MEMBER_EPOCH and a commit gets STALE_MEMBER_EPOCH",
    "Kafka's GroupMetadataManager.throwIfConsumerGroupMemberEpochIsInvalid; ConsumerGroup.validateMemberEpoch",
  ),
  "former-consumers-are-unknown": convention(
    "A request of a consumer that has left gets UNKNOWN_MEMBER_ID",
    "Kafka's ConsumerGroup.getOrMaybeCreateMember",
  ),
  "consumers-are-described": convention(
    "ConsumerGroupDescribe returns each member with the epoch and the partitions of its last heartbeat, and may add those that it has yet to revoke",
    "Kafka's GroupMetadataManager.consumerGroupDescribe",
  ),
})
