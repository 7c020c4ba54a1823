import { sameData } from "../../../engine/data.ts"
import { acceptsRepeatedJoin, assignsAtOnce, fencesEpochZero } from "./consumer-group.variants.ts"
import {
  type ClassicGroupMetadata,
  type ConsumerGroupMetadata,
  type ConsumerMember,
  emptyConsumerGroup,
  findStaticMember,
  heldSince,
  partitionsIn,
  validateMember,
} from "./group.ts"
import { upgrade } from "./migration.ts"
import { asksToRejoin } from "./migration.variants.ts"
import type { GroupOperation, GroupReply } from "./operation.ts"
import { admit, isFullFor, reconcile, updateTarget } from "./reconcile.ts"
import { fenceMembers } from "./removal.ts"
import type { ConsumerGroupHeartbeat, GroupError } from "./requests.ts"
import { updateSubscription } from "./subscription.ts"

/**
 * The one request of KIP-848. It joins, leaves, and reports the partitions that a member has (consumerGroupHeartbeat).
 *
 * `op` is the decision that is being made, and `op.group` is a copy that this function changes. The member epoch 0
 * joins, and a negative one leaves. `owned` is what the consumer reports to have, or null if that is unchanged, and
 * `isFull` means that the request has every field. A member's `protocols` is null unless it uses the classic protocol.
 * A string result is an error.
 */
export function consumerGroupHeartbeat(op: GroupOperation, request: ConsumerGroupHeartbeat): GroupReply {
  const { memberEpoch, owned } = request
  const group = op.group?.type === "consumer" ? op.group : newGroupFor(op, op.group, request)
  if (typeof group === "string") return group
  // A full classic group stays as it is, but the attempt to upgrade it has already failed its held requests.
  if (memberEpoch >= 0 && isFullFor(op, group.members, request)) return "GROUP_MAX_SIZE_REACHED"
  const member = memberEpoch === 0 ? admitJoiningMember(op, group, request) : validateMember(group.members, request)
  if (typeof member === "string") return member
  if (memberEpoch < 0) return leave(op, group, member, memberEpoch)
  if (!hasKnownEpoch(member, request) && (memberEpoch !== 0 || fencesEpochZero(op.rules))) return "FENCED_MEMBER_EPOCH"
  if (request.regex && !op.compile?.(request.regex)) return "INVALID_REGULAR_EXPRESSION"

  op.group = group
  const before = member.assigned
  member.protocols = null
  updateSubscription(op, group, member, request)
  updateTarget(op, group)
  reconcile(op, group, member, owned)
  const hasChanged = memberEpoch === 0 || request.isFull || !sameData(before, member.assigned)
  return {
    error: "NONE",
    memberId: member.memberId,
    generation: member.epoch,
    ...(hasChanged && { partitions: partitionsIn(member.assigned) }),
  }
}

/** A member that has missed a response still has its previous epoch. That is harmless unless it claims a revoked partition. */
function hasKnownEpoch(member: ConsumerMember, { memberEpoch, owned }: ConsumerGroupHeartbeat): boolean {
  if (memberEpoch >= member.epoch) return memberEpoch === member.epoch
  return memberEpoch === member.previousEpoch && (owned?.every((one) => one in member.assigned) ?? false)
}

/** With the epoch −2, a static member keeps its place and its partitions for a successor (consumerGroupLeave). */
function leave(
  op: GroupOperation,
  group: ConsumerGroupMetadata,
  member: ConsumerMember,
  memberEpoch: number,
): GroupReply {
  const { memberId, instanceId, assigned } = member
  if (memberEpoch === -1 || instanceId === null) fenceMembers(op, group, [memberId])
  else Object.assign(member, { epoch: -2, revoking: {}, assigned: heldSince(0, partitionsIn(assigned)) })
  return { error: "NONE", memberId, generation: memberEpoch }
}

function newGroupFor(
  op: GroupOperation,
  classic: ClassicGroupMetadata | null,
  { memberEpoch }: ConsumerGroupHeartbeat,
): ConsumerGroupMetadata | GroupError {
  if (memberEpoch !== 0) return asksToRejoin(op.rules) ? "UNKNOWN_MEMBER_ID" : "GROUP_ID_NOT_FOUND"
  return classic === null || classic.state === "Empty"
    ? emptyConsumerGroup(assignsAtOnce(op.rules) ? 0 : 1)
    : upgrade(op, classic)
}

/** Unlike in a classic group, the newcomer loses if another member of KIP-848 still has its instance id. */
function admitJoiningMember(
  op: GroupOperation,
  group: ConsumerGroupMetadata,
  request: ConsumerGroupHeartbeat,
): ConsumerMember | GroupError {
  const holder = findStaticMember(group.members, request)
  if (holder?.protocols === null && holder.epoch !== -2 && !acceptsRepeatedJoin(op.rules, holder, request))
    return "UNRELEASED_INSTANCE_ID"
  return admit(group, { ...request, memberId: request.memberId || op.newMemberId })
}
