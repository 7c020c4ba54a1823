/**
 * Online migration of a group between the protocols. An upgrade turns a classic group into a KIP-848 group, whose
 * epochs start at the classic generation. A downgrade turns it back when only classic members are left. `op` is the
 * decision that is being made, and its `codec` reads and writes the subscriptions and assignments of classic members.
 */
import type { PartitionName } from "../../broker/ids.ts"
import { topicOf } from "../../broker/names.ts"
import { noteSubscribedTopics } from "./deletion.ts"
import {
  type BaseMember,
  type ClassicGroupMetadata,
  type ClassicMember,
  type ConsumerGroupMetadata,
  type ConsumerMember,
  emptyClassicGroup,
  heldSince,
  metadataOf,
  newClassicMember,
  newConsumerMember,
} from "./group.ts"
import { generationOf } from "./group.variants.ts"
import {
  forgetPartitions,
  keepClaims,
  keptAtDowngrade,
  storedRebalance,
  upgradesWithoutAssignor,
} from "./migration.variants.ts"
import { type GroupOperation, release, writeGroup } from "./operation.ts"
import { rebalance } from "./rebalance.ts"
import { toStoredGroup } from "./records.ts"
import type { GroupError } from "./requests.ts"
import { subscribedPartitions } from "./subscription.ts"
import { selectProtocol } from "./vote.ts"

/** Converts a classic group in any phase. Each member is taken to have just its stored assignment (ConsumerGroup.fromClassicGroup). */
export function upgrade(op: GroupOperation, classic: ClassicGroupMetadata): ConsumerGroupMetadata | GroupError {
  const { rules } = op
  const { generation, protocolName } = classic
  if (classic.protocolType !== "consumer") return "GROUP_ID_NOT_FOUND"
  // A classic group can be too large while it prepares a rebalance.
  if (classic.members.length > (rules.maxSize ?? Number.POSITIVE_INFINITY)) return "GROUP_ID_NOT_FOUND"
  for (const member of classic.members) {
    release(op, member, "awaitingJoin", "REBALANCE_IN_PROGRESS")
    release(op, member, "awaitingSync", "REBALANCE_IN_PROGRESS")
  }
  // Kafka reads each subscription under the group's assignor. During a rebalance there may be none, or a member may lack it.
  const hasAssignor = classic.members.every(({ protocols }) => protocols.some(({ name }) => name === protocolName))
  if (!hasAssignor && !upgradesWithoutAssignor(rules)) return "UNKNOWN_SERVER_ERROR"
  const members = classic.members.flatMap((member) => upgradeMember(op, classic, member) ?? [])
  if (members.length < classic.members.length) return "GROUP_ID_NOT_FOUND"
  const partitions = subscribedPartitions(op, members)
  const group: ConsumerGroupMetadata = {
    type: "consumer",
    groupEpoch: generation,
    assignmentEpoch: generation,
    isTargetUndated: true,
    partitions,
    members,
  }
  keepClaims(op, group)
  forgetPartitions(rules, group)
  return group
}

/** Null if its metadata or its assignment is not that of a plain consumer. */
function upgradeMember(
  op: GroupOperation,
  classic: ClassicGroupMetadata,
  member: ClassicMember,
): ConsumerMember | null {
  const subscription = op.codec.subscriptionOf(metadataOf(member, classic.protocolName))
  const assigned = op.codec.partitionsOf(member.assignment)
  if (subscription === null || assigned === null) return null
  const target = filterExistingTopics(op, assigned)
  const epoch = generationOf(classic, member)
  return {
    ...newConsumerMember(withRack(member, subscription.rackId)),
    epoch,
    previousEpoch: epoch,
    topics: [...new Set(subscription.topics)].sort(),
    target,
    assigned: heldSince(epoch, target),
    protocols: member.protocols,
  }
}

/** A classic member names its rack in its subscription. */
export const withRack = (member: BaseMember, rackId?: string | null): BaseMember =>
  member.profile && rackId ? { ...member, profile: { ...member.profile, rackId } } : member

/** One protocol knows topics by id and the other by name, so only those that exist can be translated. */
export function filterExistingTopics(
  op: GroupOperation,
  partitions: readonly PartitionName[],
): readonly PartitionName[] {
  const topics = new Set(op.partitions.map(topicOf))
  return partitions.filter((one) => topics.has(topicOf(one)))
}

/** A classic group stores neither a rack nor a server assignor. */
function downgradeMember(op: GroupOperation, from: ConsumerMember): ClassicMember {
  const assignment = op.codec.assignmentOf(filterExistingTopics(op, from.target), from.protocols?.[0]?.metadata)
  const member = newClassicMember(from, from.protocols ?? [], assignment)
  if (from.profile === undefined) return member
  const { rackId, assignor, ...profile } = from.profile
  return { ...member, profile }
}

export const hasOnlyClassicMembers = ({ members }: ConsumerGroupMetadata): boolean =>
  members.length > 0 && members.every(({ protocols }) => protocols !== null)

/** Converts a group to a classic one. Each member is taken to have its target already (ClassicGroup.fromConsumerGroup). */
export function downgrade(op: GroupOperation, group: ConsumerGroupMetadata, rebalances: boolean): void {
  const members = group.members.map(
    (one): ClassicMember => ({
      ...downgradeMember(op, one),
      ...(rebalances && keptAtDowngrade(op, one)),
    }),
  )
  const classic: ClassicGroupMetadata = {
    ...emptyClassicGroup(),
    state: "Stable",
    generation: group.groupEpoch,
    protocolType: "consumer",
    protocolName: selectProtocol(op.rules, members),
    leader: members[0]?.memberId ?? null,
    members,
  }
  op.group = classic
  noteSubscribedTopics(op, classic)
  writeGroup(op, { ...toStoredGroup(op.rules, classic), ...(rebalances && storedRebalance(op.rules)) })
  if (rebalances) rebalance(op, classic)
}
