import { convention, guarantee, named } from "../../../../model/rule.ts"

export const classicRules = named({
  "members-can-join": guarantee(
    "A member that shares a protocol with the group can join it",
    "GroupCoordinator.handleJoinGroup",
  ),
  "new-members-get-an-id-first": convention(
    "From JoinGroup v4 on, a dynamic member without an id gets MEMBER_ID_REQUIRED and an id to join with",
    "GroupCoordinator.doDynamicNewMemberJoinGroup",
  ),
  "heartbeats-announce-a-rebalance": guarantee(
    "When a member joins, leaves or changes its metadata, the heartbeats of the others get REBALANCE_IN_PROGRESS",
    "GroupCoordinator.handleHeartbeat, maybePrepareRebalance",
  ),
  "generations-rise": guarantee(
    "After a rebalance all members have the same generation, and it is higher than the last one",
    "GroupCoordinator.onCompleteJoin",
  ),
  "generations-have-one-leader": guarantee(
    "All members of a generation learn the same leader, which is one of them",
    "GroupCoordinator.onCompleteJoin",
  ),
  "generations-have-a-common-protocol": guarantee(
    "All members of a generation learn the same protocol, which each of them supports",
    "ClassicGroup.selectProtocol",
  ),
  "leaders-get-all-metadata": guarantee(
    "The leader gets the current metadata of every member for the chosen protocol, and of nobody else",
    "GroupCoordinator.onCompleteJoin",
  ),
  "members-need-a-common-protocol": convention(
    "A member that shares no protocol with the group gets INCONSISTENT_GROUP_PROTOCOL",
    "GroupCoordinator.doNewMemberJoinGroup",
  ),
  "members-get-their-own-assignment": guarantee(
    "SyncGroup gives each member the assignment that the leader sent for it in this generation",
    "GroupCoordinator.doSyncGroup",
  ),
  "rebalances-refuse-a-sync": convention(
    "During a rebalance, SyncGroup gets REBALANCE_IN_PROGRESS",
    "GroupCoordinator.doSyncGroup",
  ),
  "heartbeats-are-accepted": guarantee(
    "A heartbeat of a member in the current generation succeeds while the group is stable",
    "GroupCoordinator.handleHeartbeat",
  ),
  "members-can-leave": convention("LeaveGroup of a member succeeds", "GroupCoordinator.handleLeaveGroup"),
  "absent-members-are-dropped": guarantee(
    "A member that does not join again within its rebalance timeout is removed from the group",
    "GroupCoordinator.onCompleteJoin",
  ),
  "members-can-commit": guarantee(
    "A member of a stable group can commit offsets in the current generation",
    "GroupCoordinator.doCommitOffsets",
  ),
  "members-commit-before-they-rejoin": convention(
    "A member can still commit offsets after a rebalance has begun",
    "GroupCoordinator.doCommitOffsets",
  ),
  "commits-wait-for-the-assignment": convention(
    "Between JoinGroup and the leader's SyncGroup, a commit gets REBALANCE_IN_PROGRESS",
    "GroupCoordinator.doCommitOffsets",
  ),
  "outsiders-cannot-commit": convention(
    "While a group has members, a commit without a member id gets UNKNOWN_MEMBER_ID",
    "GroupCoordinator.validateOffsetCommit",
  ),
  "zombies-are-refused": guarantee(
    "Heartbeat and SyncGroup fail for an old generation, a member that has left, and a static member that was replaced",
    "GroupCoordinator.validateHeartbeat, validateSyncGroup",
  ),
  "zombies-cannot-commit": guarantee(
    "A commit fails for an old generation, a member that has left, and a static member that was replaced",
    "GroupCoordinator.validateOffsetCommit",
  ),
  "old-generations-are-illegal": convention(
    "A request of a member in an old generation gets ILLEGAL_GENERATION",
    "GroupCoordinator.validateHeartbeat, validateSyncGroup, validateOffsetCommit",
  ),
  "former-members-are-unknown": convention(
    "A request of a member that has left gets UNKNOWN_MEMBER_ID",
    "GroupCoordinator.validateCurrentMember",
  ),
  "replaced-instances-are-fenced": convention(
    "A request of a static member whose instance id has joined again gets FENCED_INSTANCE_ID",
    "GroupCoordinator.validateCurrentMember",
  ),
  "static-members-return-quietly": convention(
    "A static member that restarts keeps the generation of a stable group, and causes no rebalance",
    "GroupCoordinator.updateStaticMemberAndRebalance",
  ),
  "groups-are-described": convention(
    "DescribeGroups returns the state and the members of a group, and their assignments once it is stable",
    "GroupMetadataManager.describeGroups",
  ),
  "groups-are-listed": convention(
    "ListGroups of one of the brokers returns a group that has members, with its state",
    "GroupCoordinator.handleListGroups",
  ),
  "groups-with-members-stay": convention(
    "DeleteGroups for a group with members gets NON_EMPTY_GROUP",
    "GroupCoordinator.handleDeleteGroups",
  ),
})
