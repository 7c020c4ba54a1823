/**
 * Assignment in a KIP-848 group. The coordinator computes a `target` for each member once per group epoch, and each
 * heartbeat moves its member towards that target. A partition is in `assigned` or `revoking` of at most one member, so
 * a new owner gets it only after the old one has reported its revocation or has left the group.
 */
import type { PartitionName } from "../../broker/ids.ts"
import { topicOf } from "../../broker/names.ts"
import { assignRanges, assignSticky } from "../assignors.ts"
import {
  assignsAtOnce,
  assignsHeldPartitions,
  keepsUnsubscribedTopics,
  raiseEpochAtSecondRevocation,
  refusesSuccessorWhenFull,
  skipsPreviousEpoch,
  waitsForItself,
} from "./consumer-group.variants.ts"
import {
  type ConsumerGroupMetadata,
  type ConsumerMember,
  findStaticMember,
  type HeldPartitions,
  heldSince,
  isHeldByOther,
  isOfDeletedTopic,
  type MemberIdentity,
  newConsumerMember,
  partitionsIn,
  validateMember,
} from "./group.ts"
import type { GroupOperation } from "./operation.ts"
import { preferredAssignor, subscribedTopics } from "./subscription.ts"

/** Computes the target assignment of a new group epoch (maybeUpdateTargetAssignment). */
export function updateTarget({ mayAssign, rules }: GroupOperation, group: ConsumerGroupMetadata): void {
  if (group.assignmentEpoch >= group.groupEpoch) return
  if (!mayAssign && !group.isTargetUndated && !assignsAtOnce(rules)) return
  const isRange = preferredAssignor(group) === "range"
  const members = isRange ? group.members.toSorted((a, b) => (rangeKey(a) < rangeKey(b) ? -1 : 1)) : group.members
  const assign = isRange ? assignRanges : assignSticky
  const shares = assign(
    group.partitions,
    members.map((one) => ({ topics: subscribedTopics(one), owned: one.target })),
  )
  for (const [at, member] of members.entries()) member.target = shares[at] ?? []
  group.assignmentEpoch = group.groupEpoch
  delete group.isTargetUndated
}

/** Static members come first, so that they keep their ranges under new member ids (RangeAssignor.sortMemberIds). */
const rangeKey = ({ memberId, instanceId }: MemberIdentity): string =>
  instanceId === null ? `1${memberId}` : `0${instanceId}`

const filterHeld = (held: HeldPartitions, isKept: (partition: PartitionName) => boolean): HeldPartitions =>
  Object.fromEntries(Object.entries(held).filter(([partition]) => isKept(partition)))

/**
 * Moves a member one step towards its target. It first gives up what it must, in its old epoch. Then it enters the new epoch, and gets
 * the partitions that nobody else holds. `owned` is what it says it has; null claims everything (CurrentAssignmentBuilder.build).
 */
export function reconcile(
  { rules }: GroupOperation,
  group: ConsumerGroupMetadata,
  member: ConsumerMember,
  owned: readonly PartitionName[] | null,
): void {
  const claimsAny = (held: HeldPartitions): boolean =>
    owned === null ? partitionsIn(held).length > 0 : owned.some((one) => one in held)
  const topics = subscribedTopics(member)
  const isSubscribed = (partition: PartitionName): boolean =>
    topics.includes(topicOf(partition)) || keepsUnsubscribedTopics(rules)
  // The member stays in its epoch if it is up to date, or if it still claims a partition that it must revoke. It then
  // only loses the partitions of topics that it has unsubscribed from.
  const stays = member.state === "STABLE" ? member.epoch === group.assignmentEpoch : claimsAny(member.revoking)
  const wanted = stays
    ? partitionsIn(member.assigned).filter((one) => isOfDeletedTopic(one) || isSubscribed(one))
    : member.target.filter(isSubscribed)
  const leaving = filterHeld(member.assigned, (one) => !wanted.includes(one))
  if (stays && partitionsIn(leaving).length === 0) return

  const revoking = { ...(stays && member.revoking), ...leaving }
  if (!stays || !skipsPreviousEpoch(rules)) member.previousEpoch = member.epoch
  member.assigned = filterHeld(member.assigned, (one) => wanted.includes(one))
  if (claimsAny(revoking)) {
    if (!stays) raiseEpochAtSecondRevocation(rules, member)
    member.state = "UNREVOKED_PARTITIONS"
    member.revoking = revoking
  } else if (!stays) {
    const missing = wanted.filter((one) => !(one in member.assigned))
    const isHeld = (one: PartitionName): boolean =>
      isHeldByOther(group, member, one) || waitsForItself(rules, member, one)
    const free = missing.filter((one) => !isHeld(one) || assignsHeldPartitions(rules))
    member.epoch = group.assignmentEpoch
    member.assigned = { ...member.assigned, ...heldSince(member.epoch, free) }
    member.revoking = {}
    member.state = free.length < missing.length ? "UNRELEASED_PARTITIONS" : "STABLE"
  }
}

/** Finds or adds the member that joins. A static one inherits from its predecessor (getOrMaybeSubscribeStaticConsumerGroupMember). */
export function admit(group: ConsumerGroupMetadata, from: MemberIdentity): ConsumerMember {
  const { memberId, instanceId } = from
  const known = group.members.find((one) => one.memberId === memberId)
  const predecessor = findStaticMember(group.members, from)
  if (predecessor !== undefined) {
    group.members = group.members.filter((one) => one === predecessor || one !== known)
    return Object.assign(predecessor, { memberId, epoch: 0, previousEpoch: 0 })
  }
  if (known !== undefined) return Object.assign(known, { instanceId: instanceId ?? known.instanceId })
  const member = newConsumerMember({ memberId, instanceId })
  group.members.push(member)
  return member
}

/**
 * Whether the size limit refuses this request. A known member, or the successor of a static one, needs no new place.
 */
export function isFullFor(
  { rules }: GroupOperation,
  members: readonly MemberIdentity[],
  from: MemberIdentity,
): boolean {
  if (members.length < (rules.maxSize ?? Number.POSITIVE_INFINITY)) return false
  const member = validateMember(members, from)
  return member === "UNKNOWN_MEMBER_ID" || (member === "FENCED_INSTANCE_ID" && refusesSuccessorWhenFull(rules))
}
