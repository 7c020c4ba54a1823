import { sameData } from "../../../engine/data.ts"
import { acceptsRepeatedJoin, assignsAtOnce, fencesEpochZero } from "./consumer-group.variants.ts"
import {
  type ClassicGroup,
  type ConsumerGroup,
  type ConsumerMember,
  emptyConsumerGroup,
  heldSince,
  partitionsIn,
  staticMember,
  validateMember,
} from "./group.ts"
import { upgrade } from "./migration.ts"
import { asksToRejoin } from "./migration.variants.ts"
import type { Operation, Reply } from "./operation.ts"
import { admit, isFullFor, reconcile, updateSubscription, updateTarget } from "./reconcile.ts"
import { fenceMembers } from "./removal.ts"
import type { ConsumerGroupHeartbeat, GroupError } from "./requests.ts"

/** The one request of KIP-848. It joins, leaves, and reports the partitions that a member has (consumerGroupHeartbeat). */
export function consumerGroupHeartbeat(op: Operation, request: ConsumerGroupHeartbeat): Reply {
  const { memberEpoch, owned } = request
  if (memberEpoch >= 0 && isFullFor(op, op.group?.members ?? [], request)) return "GROUP_MAX_SIZE_REACHED"
  const group = op.group?.type === "consumer" ? op.group : newGroupFor(op, op.group, request)
  if (typeof group === "string") return group
  op.group = group
  const member = memberEpoch === 0 ? joiningMember(op, group, request) : validateMember(group.members, request)
  if (typeof member === "string") return member
  const { memberId } = member
  if (memberEpoch < 0) {
    if (memberEpoch === -1 || member.instanceId === null) fenceMembers(op, group, [memberId])
    else Object.assign(member, { epoch: -2, revoking: {}, assigned: heldSince(0, partitionsIn(member.assigned)) })
    return { error: "NONE", memberId, generation: memberEpoch }
  }
  const missedAnswer =
    memberEpoch < member.epoch && memberEpoch === member.previousEpoch && owned?.every((one) => one in member.assigned)
  const isKnownEpoch = memberEpoch === member.epoch || missedAnswer
  if (!isKnownEpoch && (memberEpoch !== 0 || fencesEpochZero(op.rules))) return "FENCED_MEMBER_EPOCH"

  const before = member.assigned
  member.protocols = null
  updateSubscription(op, group, member, request.topics)
  updateTarget(op, group)
  reconcile(op, group, member, owned)
  const isNews = memberEpoch === 0 || request.isFull || !sameData(before, member.assigned)
  return {
    error: "NONE",
    memberId,
    generation: member.epoch,
    ...(isNews && { partitions: partitionsIn(member.assigned) }),
  }
}

function newGroupFor(
  op: Operation,
  classic: ClassicGroup | null,
  { memberEpoch }: ConsumerGroupHeartbeat,
): ConsumerGroup | GroupError {
  if (memberEpoch !== 0) return asksToRejoin(op.rules) ? "UNKNOWN_MEMBER_ID" : "GROUP_ID_NOT_FOUND"
  return classic === null || classic.state === "Empty"
    ? emptyConsumerGroup(assignsAtOnce(op.rules) ? 0 : 1)
    : upgrade(op, classic)
}

/** Unlike in a classic group, the newcomer loses if another member of KIP-848 still has its instance id. */
function joiningMember(
  op: Operation,
  group: ConsumerGroup,
  request: ConsumerGroupHeartbeat,
): ConsumerMember | GroupError {
  const holder = staticMember(group.members, request)
  if (holder?.protocols === null && holder.epoch !== -2 && !acceptsRepeatedJoin(op.rules, holder, request))
    return "UNRELEASED_INSTANCE_ID"
  return admit(group, { ...request, memberId: request.memberId || op.newMemberId })
}
