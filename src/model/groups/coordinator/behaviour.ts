import * as z from "zod"
import { choice } from "../../choice.ts"

export const coordinatorBehaviour = z.strictObject({
  maxSize: z
    .int()
    .min(1)
    .optional()
    .describe("group.max.size: the maximum number of members in a group. Default: no limit."),
  newcomer: choice(
    { getsIdFirst: "current", admitted: "older" },
    "What a dynamic member's first JoinGroup gets. `admitted`: it is a member immediately, so each retry adds another.",
  ),
  lastPendingId: choice(
    { endsJoining: "current", unnoticed: "wrong" },
    "Whether the join phase ends when the last pending member joins with its id. `unnoticed`: the group waits for the rebalance timeout.",
  ),
  generation: choice({ raised: "current", kept: "wrong" }, "Whether each classic rebalance begins a new generation."),
  predecessor: choice(
    { replaced: "current", kept: "wrong" },
    "What happens to a static member of a classic group when a new process joins with its instance id.",
  ),
  returnWhileCompleting: choice(
    { rebalances: "current", answered: "older" },
    "What happens when a static member returns while the leader computes the assignment. `answered`: it gets the current generation.",
  ),
  returningLeader: choice(
    { told: "current", untold: "older" },
    "Whether a static leader that returns to a stable group learns that it leads, and so watches for new partitions.",
  ),
  staticSubscription: choice(
    { ignored: "current", compared: "unreleased" },
    "Whether a classic group rebalances when a static member returns with other topics.",
  ),
  partitionsWhileAway: choice(
    { missed: "current", noticed: "unreleased" },
    "Whether a classic group rebalances when a static member returns, and a subscribed partition is assigned to nobody.",
  ),
  secondAssignment: choice(
    { unchecked: "current", rebalances: "unreleased" },
    "What a classic group does when its leader sends a second assignment in one generation. `unchecked`: the members get the first one.",
  ),
  absentMember: choice(
    { admitted: "current", refused: "unreleased" },
    "What happens when a static member returns with its old id after a classic rebalance has ended without it. `refused`: UNKNOWN_MEMBER_ID.",
  ),
  replacedSync: choice(
    { awaited: "current", forgotten: "unreleased", untimed: "older" },
    "Whether a stable classic group still waits for the SyncGroup of a static member that was replaced. `untimed`: it does not, because it has no timer for SyncGroup.",
  ),
  unwrittenSuccessor: choice(
    { fenced: "current", rejoins: "unreleased" },
    "What a static member gets from a new coordinator whose log has another id for it: FENCED_INSTANCE_ID, or UNKNOWN_MEMBER_ID.",
  ),
  storedAssignors: choice(
    { chosen: "current", all: "unreleased" },
    "Which of a member's assignors are stored in the metadata record of a classic group.",
  ),
  heldPartitions: choice(
    { awaited: "current", assigned: "wrong" },
    "Whether a KIP-848 member waits for a partition until its owner has released it.",
  ),
  unsubscribedTopics: choice(
    { revoked: "current", stayAssigned: "older" },
    "Whether a KIP-848 member loses the partitions of a topic as soon as it unsubscribes.",
  ),
  epochZero: choice(
    { accepted: "current", fenced: "older" },
    "What a KIP-848 member gets when it joins again while the group still has it. `fenced`: FENCED_MEMBER_EPOCH, unless its previous epoch is 0.",
  ),
  revokedAndWanted: choice(
    { returned: "current", awaited: "older" },
    "Whether a KIP-848 member gets a partition back in the heartbeat in which it releases that partition. `awaited`: only in the next one.",
  ),
  secondRevocation: choice(
    { keepsEpoch: "current", raisesEpoch: "older" },
    "The epoch of a KIP-848 member that has released partitions, and must release more.",
  ),
  epochAtUnsubscribing: choice(
    { noted: "current", skipped: "older" },
    "Whether the epoch of a KIP-848 member also becomes its previous one when it loses only the partitions of an unsubscribed topic.",
  ),
  targets: choice(
    { batched: "current", atOnce: "older" },
    "Whether a KIP-848 group can delay its next target assignment. `atOnce`: it cannot. Its epochs then begin at 0, and its classic members join again at each new group epoch.",
  ),
  emptyTarget: choice(
    { updated: "current", stale: "older" },
    "Whether the target assignment of a KIP-848 group reaches the group epoch when its last member leaves.",
  ),
  staticInFullGroup: choice(
    { admitted: "current", refused: "older" },
    "What the successor of a static member gets from a full KIP-848 group. `refused`: GROUP_MAX_SIZE_REACHED.",
  ),
  repeatedStaticJoin: choice(
    { refused: "current", accepted: "unreleased" },
    "What a static KIP-848 member gets when it joins again with the member id that holds its instance id.",
  ),
  earlyUpgrade: choice(
    { fails: "current", works: "unreleased" },
    "What happens when a KIP-848 member joins a classic group that has chosen no assignor yet.",
  ),
  upgradeClaims: choice(
    { ignored: "current", kept: "unreleased" },
    "Whether an upgrade to KIP-848 waits for the partitions that classic members have claimed, beyond their stored assignment.",
  ),
  upgradeTarget: choice(
    { stored: "current", computed: "older" },
    "Whether an upgrade to KIP-848 always computes a new target assignment. `stored`: only if a subscription changes.",
  ),
  removedClaimant: choice(
    { admitted: "current", refused: "unreleased" },
    "What a KIP-848 group does with a classic member that it has removed, and that joins again with its old id and partitions.",
  ),
  rebalanceAtDowngrade: choice(
    { ifTargetIsOld: "current", ifTopicsChange: "older", never: "older", always: "unreleased" },
    "Whether a group rebalances when a classic static member replaces its last KIP-848 member.",
  ),
  currentTargetAtDowngrade: choice(
    { trusted: "current", rebalances: "unreleased" },
    "What a downgrade does if the target assignment is up to date. `trusted`: it assumes that each member has its target. `rebalances`: the group rebalances.",
  ),
  unrevokedAtDowngrade: choice(
    { ignored: "current", rebalances: "unreleased" },
    "Whether a group rebalances when a classic static member replaces its last KIP-848 member, while another member holds a partition outside its target assignment.",
  ),
  downgradeEpochs: choice(
    { forgotten: "current", kept: "unreleased" },
    "Whether classic members keep their own epochs and partitions from a downgrade until its rebalance ends.",
  ),
  downgradeRecord: choice(
    { stable: "current", rebalancing: "unreleased" },
    "Whether the record of a downgrade says that the group still has to rebalance.",
  ),
  heartbeatAfterDowngrade: choice(
    { fatal: "current", rejoins: "unreleased" },
    "What a removed KIP-848 member gets from a group that has become classic: GROUP_ID_NOT_FOUND, or UNKNOWN_MEMBER_ID.",
  ),
  repeatedJoin: choice(
    { timed: "current", untimed: "unreleased" },
    "Whether a KIP-848 group waits for a classic member's SyncGroup after a JoinGroup that has changed nothing.",
  ),
  upgradeTimers: choice(
    { kept: "current", cancelled: "unreleased" },
    "Whether the join timer of a classic rebalance goes on after an upgrade to KIP-848.",
  ),
  downgradeTimers: choice(
    { kept: "current", cancelled: "unreleased" },
    "Whether the timers for a classic member's JoinGroup and SyncGroup go on after its KIP-848 group has become classic.",
  ),
  refusedConversion: choice(
    { dropsGroup: "current", keepsGroup: "unreleased" },
    "What happens to an empty KIP-848 group when a JoinGroup with a member id is refused. `dropsGroup`: the coordinator no longer finds it, or its offsets.",
  ),
  commitCheck: choice(
    { member: "current", none: "wrong", anyGeneration: "wrong" },
    "Whether the coordinator checks who commits an offset. `anyGeneration`: a classic group checks only the member id.",
  ),
  commitEpoch: choice(
    { sinceAssignment: "current", exact: "older" },
    "The member epochs with which a KIP-848 group accepts a commit.",
  ),
  memberErrors: choice(
    { afterReplication: "current", atOnce: "older" },
    "When the coordinator sends REBALANCE_IN_PROGRESS for a Heartbeat, and a member's error for a LeaveGroup.",
  ),
  commitAnswer: choice(
    { afterReplication: "current", atOnce: "wrong" },
    "When the coordinator acknowledges an offset commit.",
  ),
})

export type CoordinatorRules = z.output<typeof coordinatorBehaviour> & {
  /** The coordinator before Kafka 4.0. Only a served cluster sets it, and no search. */
  readonly isOldCoordinator?: boolean
}
