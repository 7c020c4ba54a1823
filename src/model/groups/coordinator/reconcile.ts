import { sameData } from "../../../engine/data.ts"
import type { PartitionName, TopicName } from "../../broker/ids.ts"
import { topicOf } from "../../broker/names.ts"
import { assignRanges, assignSticky, subscribedAmong } from "../assignors.ts"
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
  type ConsumerGroup,
  type ConsumerMember,
  type Held,
  heldSince,
  type Identity,
  isHeldByOther,
  newConsumerMember,
  partitionsIn,
  staticMember,
  validateMember,
} from "./group.ts"
import type { Operation } from "./operation.ts"

/** Takes a member's subscription, and raises the group epoch if that or the partitions have changed (updateSubscriptionMetadata). */
export function updateSubscription(
  op: Operation,
  group: ConsumerGroup,
  member: ConsumerMember,
  topics: readonly TopicName[] | null,
): void {
  const before = [member.topics, group.partitions]
  member.topics = topics?.toSorted() ?? member.topics
  group.partitions = subscribedAmong(op.partitions, group.members)
  if (!sameData(before, [member.topics, group.partitions])) group.groupEpoch += 1
}

export function updateTarget({ mayAssign, assignor, rules }: Operation, group: ConsumerGroup): void {
  if (group.assignmentEpoch >= group.groupEpoch || (!mayAssign && !assignsAtOnce(rules))) return
  const shares = (assignor === "range" ? assignRanges : assignSticky)(
    group.partitions,
    group.members.map(({ topics, target }) => ({ topics, owned: target })),
  )
  for (const [at, member] of group.members.entries()) member.target = shares[at] ?? []
  group.assignmentEpoch = group.groupEpoch
}

const only = (held: Held, isKept: (partition: PartitionName) => boolean): Held =>
  Object.fromEntries(Object.entries(held).filter(([partition]) => isKept(partition)))

/**
 * Moves a member one step towards its target. It first gives up what it must, in its old epoch. Then it enters the new epoch, and gets
 * the partitions that nobody else holds. `owned` is what it says it has; null claims everything (CurrentAssignmentBuilder.build).
 */
export function reconcile(
  { rules }: Operation,
  group: ConsumerGroup,
  member: ConsumerMember,
  owned: readonly PartitionName[] | null,
): void {
  const claimsAny = (held: Held): boolean =>
    owned === null ? partitionsIn(held).length > 0 : owned.some((one) => one in held)
  const isSubscribed = (partition: PartitionName): boolean =>
    member.topics.includes(topicOf(partition)) || keepsUnsubscribedTopics(rules)
  const stays = member.state === "STABLE" ? member.epoch === group.assignmentEpoch : claimsAny(member.revoking)
  const wanted = (stays ? partitionsIn(member.assigned) : member.target).filter(isSubscribed)
  const leaving = only(member.assigned, (one) => !wanted.includes(one))
  if (stays && partitionsIn(leaving).length === 0) return

  const revoking = { ...(stays && member.revoking), ...leaving }
  if (!stays || !skipsPreviousEpoch(rules)) member.previousEpoch = member.epoch
  member.assigned = only(member.assigned, (one) => wanted.includes(one))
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
export function admit(group: ConsumerGroup, from: Identity): ConsumerMember {
  const predecessor = staticMember(group.members, from)
  if (predecessor !== undefined)
    return Object.assign(predecessor, { memberId: from.memberId, epoch: 0, previousEpoch: 0 })
  const member = group.members.find(({ memberId }) => memberId === from.memberId) ?? newConsumerMember(from)
  if (!group.members.includes(member)) group.members.push(member)
  return member
}

export function isFullFor({ rules }: Operation, members: readonly Identity[], from: Identity): boolean {
  if (members.length < (rules.maxSize ?? Number.POSITIVE_INFINITY)) return false
  const member = validateMember(members, from)
  return member === "UNKNOWN_MEMBER_ID" || (member === "FENCED_INSTANCE_ID" && refusesSuccessorWhenFull(rules))
}
