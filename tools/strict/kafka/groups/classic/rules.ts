import { convention, defineRules, guarantee } from "../../../core/rule.ts"

export const classicRules = defineRules({
  "members-can-join": guarantee(
    "A member that shares a protocol with the group can join it",
    "Kafka's GroupCoordinator.handleJoinGroup",
  ),
  "new-members-get-an-id-first": convention(
    "From JoinGroup v4 on, a dynamic member without an id gets MEMBER_ID_REQUIRED and an id to join with",
    "Kafka's GroupCoordinator.doDynamicNewMemberJoinGroup",
  ),
  "heartbeats-announce-a-rebalance": guarantee(
    "When a member joins, leaves or changes its metadata, the heartbeats of the others get REBALANCE_IN_PROGRESS",
    "Kafka's GroupCoordinator.handleHeartbeat, maybePrepareRebalance",
  ),
  "generations-rise": guarantee(
    "A rebalance gives each member a generation that is higher than the last one",
    "Kafka's GroupCoordinator.onCompleteJoin",
  ),
  "rebalances-take-one-round": convention(
    "A rebalance waits for all members. So they get the same generation, and none has to join again before its sync succeeds",
    "Kafka's GroupCoordinator.tryCompleteJoin",
  ),
  "generations-have-one-leader": guarantee(
    "All members of a generation learn the same leader, which is one of them",
    "Kafka's GroupCoordinator.onCompleteJoin",
  ),
  "generations-have-a-common-protocol": guarantee(
    "All members of a generation learn the same protocol, which each of them supports",
    "Kafka's ClassicGroup.selectProtocol",
  ),
  "leaders-get-all-metadata": guarantee(
    "The leader gets the current metadata of every member for the chosen protocol, and of nobody else",
    "Kafka's GroupCoordinator.onCompleteJoin",
  ),
  "members-need-a-common-protocol": convention(
    "A member that shares no protocol with the group gets INCONSISTENT_GROUP_PROTOCOL",
    "Kafka's GroupCoordinator.doNewMemberJoinGroup",
  ),
  "members-get-their-own-assignment": guarantee(
    "SyncGroup gives each member the assignment that the leader sent for it in this generation",
    "Kafka's GroupCoordinator.doSyncGroup",
  ),
  "rebalances-refuse-a-sync": convention(
    "During a rebalance, SyncGroup gets REBALANCE_IN_PROGRESS",
    "Kafka's GroupCoordinator.doSyncGroup",
  ),
  "heartbeats-are-accepted": guarantee(
    "A heartbeat of a member in the current generation succeeds while the group is stable",
    "Kafka's GroupCoordinator.handleHeartbeat",
  ),
  "members-can-leave": convention("LeaveGroup of a member succeeds", "Kafka's GroupCoordinator.handleLeaveGroup"),
  "absent-members-are-dropped": guarantee(
    "A member that does not join again within its rebalance timeout is removed from the group",
    "Kafka's GroupCoordinator.onCompleteJoin",
  ),
  "members-can-commit": guarantee(
    "A member of a stable group can commit offsets in the current generation",
    "Kafka's GroupCoordinator.doCommitOffsets",
  ),
  "members-commit-before-they-rejoin": convention(
    "A member can still commit offsets after a rebalance has begun",
    "Kafka's GroupCoordinator.doCommitOffsets",
  ),
  "commits-wait-for-the-assignment": convention(
    "Between JoinGroup and the leader's SyncGroup, a commit gets REBALANCE_IN_PROGRESS",
    "Kafka's GroupCoordinator.doCommitOffsets",
  ),
  "outsiders-cannot-commit": convention(
    "While a group has members, a commit without a member id gets UNKNOWN_MEMBER_ID",
    "Kafka's GroupCoordinator.validateOffsetCommit",
  ),
  "zombies-are-refused": guarantee(
    "Heartbeat and SyncGroup fail for an old generation, a member that has left, and a static member that was replaced",
    "Kafka's GroupCoordinator.validateHeartbeat, validateSyncGroup",
  ),
  "zombies-cannot-commit": guarantee(
    "A commit fails for an old generation, a member that has left, and a static member that was replaced",
    "Kafka's GroupCoordinator.validateOffsetCommit",
  ),
  "old-generations-are-illegal": convention(
    "A request of a member in an old generation gets ILLEGAL_GENERATION",
    "Kafka's GroupCoordinator.validateHeartbeat, validateSyncGroup, validateOffsetCommit",
  ),
  "former-members-are-unknown": convention(
    "A request of a member that has left gets UNKNOWN_MEMBER_ID",
    "Kafka's GroupCoordinator.validateCurrentMember",
  ),
  "replaced-instances-are-fenced": convention(
    "A request of a static member whose instance id has joined again gets FENCED_INSTANCE_ID",
    "Kafka's GroupCoordinator.validateCurrentMember",
  ),
  "static-members-return-quietly": convention(
    "A static member that restarts keeps the generation of a stable group, and causes no rebalance",
    "Kafka's GroupCoordinator.updateStaticMemberAndRebalance",
  ),
  "groups-are-described": convention(
    "DescribeGroups returns the state and the members of a group, and their assignments once it is stable",
    "Kafka's GroupMetadataManager.describeGroups",
  ),
  "groups-are-listed": convention(
    "ListGroups of one of the brokers returns a group that has members, with its state",
    "Kafka's GroupCoordinator.handleListGroups",
  ),
  "groups-with-members-stay": convention(
    "DeleteGroups for a group with members gets NON_EMPTY_GROUP",
    "Kafka's GroupCoordinator.handleDeleteGroups",
  ),
})
