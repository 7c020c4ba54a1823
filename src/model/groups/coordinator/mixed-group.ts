/**
 * Classic members in a KIP-848 group, as during a rolling upgrade of the consumers. The coordinator computes their
 * assignment, and translates its reconciliation into the classic requests: a heartbeat returns REBALANCE_IN_PROGRESS
 * when the member has something to do, JoinGroup moves it one step towards its target, and SyncGroup returns its
 * partitions. A member whose `protocols` is null uses KIP-848.
 */
import { isBehindGroupEpoch } from "./consumer-group.variants.ts"
import {
  type ConsumerGroupMetadata,
  type ConsumerMember,
  findStaticMember,
  isHeldByOther,
  isSupported,
  partitionsIn,
  validateMember,
} from "./group.ts"
import { awaitMemberJoin } from "./kept-timers.ts"
import { downgrade, filterExistingTopics, hasOnlyClassicMembers, withRack } from "./migration.ts"
import { checksClaimant, otherDowngradeRule, skipsSyncTimer } from "./migration.variants.ts"
import { type GroupOperation, type GroupReply, respondAtOnce } from "./operation.ts"
import { admit, isFullFor, reconcile, updateTarget } from "./reconcile.ts"
import type { ClassicHeartbeat, GroupError, JoinGroup, SyncGroup } from "./requests.ts"
import { isBefore } from "./requests.ts"
import { updateSubscription } from "./subscription.ts"
import { fitsProtocol } from "./sync-group.ts"

/** A classic member joins a group of KIP-848. Nobody leads, and its member epoch is its generation (classicGroupJoinToConsumerGroup). */
export function joinConsumerGroup(op: GroupOperation, group: ConsumerGroupMetadata, request: JoinGroup): GroupReply {
  const { protocols, instanceId } = request
  const [first] = protocols
  const isNew = request.memberId === ""
  const memberId = request.memberId || op.newMemberId
  if (isFullFor(op, group.members, request)) return "GROUP_MAX_SIZE_REACHED"
  if (
    first === undefined ||
    request.protocolType !== "consumer" ||
    !protocols.some((one) => isSupported(group.members, one))
  )
    return "INCONSISTENT_GROUP_PROTOCOL"
  if (isNew && instanceId === null && !isBefore(4, request))
    return respondAtOnce(op, { error: "MEMBER_ID_REQUIRED", memberId })
  const subscription = op.codec.subscriptionOf(first.metadata)
  const replacesKip848Member = findStaticMember(group.members, request)?.protocols === null
  const startsSession = !group.members.some((one) => one.memberId === memberId)
  const mustBeKnown = instanceId !== null || checksClaimant(op.rules, subscription?.owned ?? [])
  const member = mustBeKnown && !isNew ? validateMember(group.members, request) : admit(group, { memberId, instanceId })
  if (typeof member === "string") return member
  if (subscription === null) return "INCONSISTENT_GROUP_PROTOCOL"

  const { topics, owned, rackId } = subscription
  // A downgrade makes this epoch the generation, even if `updateSubscription` raises it. The empty `regex` below ends a
  // subscription by pattern, which a static member may have inherited from its predecessor.
  const { groupEpoch } = group
  const old = { ...member }
  member.protocols = protocols
  updateSubscription(op, group, member, { ...withRack(request, rackId), topics, regex: "" })
  const downgrades = replacesKip848Member && hasOnlyClassicMembers(group)
  if (downgrades) {
    const isTargetOld = group.assignmentEpoch < group.groupEpoch
    const rebalances = otherDowngradeRule(op.rules, group, old, member) ?? isTargetOld
    if (!rebalances) reconcile(op, group, member, owned)
    downgrade(op, { ...group, groupEpoch }, rebalances)
  } else {
    updateTarget(op, group)
    reconcile(op, group, member, owned)
  }
  const awaitsSync = !downgrades && !skipsSyncTimer(op.rules, old, member)
  op.deferred.push({ kind: "MemberRequestStored", memberId, ends: "memberJoin", awaitsSync, startsSession })
  return { error: "NONE", memberId, generation: member.epoch, protocolName: first.name, leader: null, members: [] }
}

function validateClassicMember(
  group: ConsumerGroupMetadata,
  request: SyncGroup | ClassicHeartbeat,
): ConsumerMember | GroupError {
  const member = validateMember(group.members, request)
  if (typeof member === "string") return member
  if (member.protocols === null) return "UNKNOWN_MEMBER_ID"
  return member.epoch === request.generation ? member : "ILLEGAL_GENERATION"
}

const isBehind = ({ rules }: GroupOperation, group: ConsumerGroupMetadata, member: ConsumerMember): boolean =>
  member.epoch < group.assignmentEpoch || isBehindGroupEpoch(rules, group, member)

function askToRejoin(op: GroupOperation, { memberId }: ConsumerMember): GroupError {
  awaitMemberJoin(op, memberId)
  return "REBALANCE_IN_PROGRESS"
}

export function syncConsumerGroup(op: GroupOperation, group: ConsumerGroupMetadata, request: SyncGroup): GroupReply {
  const member = validateClassicMember(group, request)
  if (typeof member === "string") return member
  const [first] = member.protocols ?? []
  if (!fitsProtocol(request, "consumer", first?.name ?? null)) return "INCONSISTENT_GROUP_PROTOCOL"
  if (isBehind(op, group, member) && member.state !== "UNREVOKED_PARTITIONS") return askToRejoin(op, member)
  op.deferred.push({ kind: "MemberRequestStored", memberId: member.memberId, ends: "memberSync", awaitsSync: false })
  return {
    error: "NONE",
    assignment: op.codec.assignmentOf(filterExistingTopics(op, partitionsIn(member.assigned)), first?.metadata),
  }
}

/** Only JoinGroup reconciles a classic member. So its heartbeat asks it to rejoin whenever it can get closer to its target. */
export function heartbeatToConsumerGroup(
  op: GroupOperation,
  group: ConsumerGroupMetadata,
  request: ClassicHeartbeat,
): GroupReply {
  const member = validateClassicMember(group, request)
  if (typeof member === "string") return member
  const waits =
    member.state === "UNRELEASED_PARTITIONS" && member.target.some((one) => isHeldByOther(group, member, one))
  return isBehind(op, group, member) || (member.state !== "STABLE" && !waits) ? askToRejoin(op, member) : "NONE"
}
