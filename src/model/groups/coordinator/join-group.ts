/**
 * JoinGroup for a classic group. A new dynamic member first gets its id with MEMBER_ID_REQUIRED, and is pending until
 * it joins with that id. The coordinator holds a JoinGroup in `awaitingJoin` until the join phase ends, and the
 * handlers return null for a held request. A static member that returns takes the place of its predecessor. `op`
 * collects the records and responses of the decision.
 */
import { sameData } from "../../../engine/data.ts"
import {
  admitsWhileCompleting,
  admitsWithoutId,
  forgetReplacedSync,
  keepsPredecessor,
  overlooksPendingMember,
  rebalancesAtReturn,
} from "./classic.variants.ts"
import {
  type ClassicGroupMetadata,
  type ClassicMember,
  emptyClassicGroup,
  findStaticMember,
  isSupported,
  newClassicMember,
  validateMember,
} from "./group.ts"
import { keepsEmptyGroup } from "./migration.variants.ts"
import { type GroupOperation, type GroupReply, release, writeGroup } from "./operation.ts"
import { buildJoinResponse, noteNewMember, rebalance, removeFromClassic, removePendingIds } from "./rebalance.ts"
import { toStoredGroup } from "./records.ts"
import type { JoinGroup } from "./requests.ts"
import { isBefore } from "./requests.ts"
import { selectProtocol } from "./vote.ts"

/** JoinGroup for a classic group. An empty group of KIP-848 becomes one (classicGroupJoinToClassicGroup). */
export function joinClassicGroup(op: GroupOperation, request: JoinGroup): GroupReply {
  if (op.group?.type !== "classic") {
    if (request.memberId !== "") {
      // Kafka has already dropped the empty group from its memory, and now writes no tombstones.
      if (op.group !== null && !keepsEmptyGroup(op.rules)) op.group = null
      return "UNKNOWN_MEMBER_ID"
    }
    op.group = emptyClassicGroup()
    writeGroup(op, emptyClassicGroup())
  }
  const { group } = op
  if (!hasRoom(op, group, request)) {
    removeFromClassic(op, group, [request.memberId])
    return "GROUP_MAX_SIZE_REACHED"
  }
  const fitsType = group.state === "Empty" ? request.protocolType !== "" : request.protocolType === group.protocolType
  if (!fitsType || !request.protocols.some((one) => isSupported(group.members, one)))
    return "INCONSISTENT_GROUP_PROTOCOL"
  if (request.memberId === "") return joinAsNewcomer(op, group, { ...request, memberId: op.newMemberId })
  if (group.pendingMembers.includes(request.memberId))
    return request.instanceId === null ? addMember(op, group, request) : "UNKNOWN_SERVER_ERROR"

  const member = validateMember(group.members, request)
  if (typeof member === "string") return member
  const isRepeated =
    group.state === "CompletingRebalance" || (group.state === "Stable" && member.memberId !== group.leader)
  if (isRepeated && sameData(member.protocols, request.protocols)) return buildJoinResponse(group, member)
  holdJoin(op, member, request)
  rebalance(op, group)
  return null
}

/** A member that joins again brings new metadata and timeouts, but keeps its first client id and host (ClassicGroup.updateMember). */
function holdJoin(op: GroupOperation, member: ClassicMember, { memberId, protocols, profile }: JoinGroup): void {
  Object.assign(member, { memberId, protocols, awaitingJoin: op.connectionId })
  if (profile === undefined) return
  const { clientId, clientHost } = member.profile ?? profile
  member.profile = { ...profile, clientId, clientHost }
}

/**
 * Whether the group's size limit admits this member. While a rebalance is being prepared, only the members that have
 * already joined count (acceptJoiningMember).
 */
function hasRoom(
  { rules }: GroupOperation,
  { state, members }: ClassicGroupMetadata,
  { memberId }: JoinGroup,
): boolean {
  const counted = members.filter(({ awaitingJoin }) => state !== "PreparingRebalance" || awaitingJoin !== null)
  return (
    counted.length < (rules.maxSize ?? Number.POSITIVE_INFINITY) || counted.some((one) => one.memberId === memberId)
  )
}

function joinAsNewcomer(op: GroupOperation, group: ClassicGroupMetadata, request: JoinGroup): GroupReply {
  const predecessor = findStaticMember(group.members, request)
  if (predecessor !== undefined && !keepsPredecessor(op.rules)) return replaceMember(op, group, predecessor, request)
  if (request.instanceId !== null || isBefore(4, request) || admitsWithoutId(op.rules))
    return addMember(op, group, request)
  group.pendingMembers = [...group.pendingMembers, request.memberId]
  if (request.profile)
    group.pendingSessionMs = { ...group.pendingSessionMs, [request.memberId]: request.profile.sessionMs }
  return { error: "MEMBER_ID_REQUIRED", memberId: request.memberId }
}

function addMember(op: GroupOperation, group: ClassicGroupMetadata, request: JoinGroup): null {
  const isOverlooked = overlooksPendingMember(op.rules, group, request.memberId)
  removePendingIds(group, [request.memberId])
  if (request.profile) noteNewMember(op, group)
  group.members.push({ ...newClassicMember(request, request.protocols), awaitingJoin: op.connectionId })
  group.protocolType = request.protocolType
  if (!isOverlooked) rebalance(op, group)
  return null
}

/** A static member returns under a new id. A stable group continues without a rebalance (updateStaticMemberThenRebalanceOrCompleteJoin). */
function replaceMember(
  op: GroupOperation,
  group: ClassicGroupMetadata,
  member: ClassicMember,
  request: JoinGroup,
): GroupReply {
  const old = { ...member }
  const { memberId } = request
  release(op, member, "awaitingJoin", "FENCED_INSTANCE_ID")
  release(op, member, "awaitingSync", "FENCED_INSTANCE_ID")
  forgetReplacedSync(op.rules, group, old.memberId)
  if (group.leader === old.memberId) group.leader = memberId
  holdJoin(op, member, request)
  const staysStable = group.state === "Stable" && selectProtocol(op.rules, group.members) === group.protocolName
  if (staysStable && !rebalancesAtReturn(op, group, old, member)) {
    writeGroup(op, toStoredGroup(op.rules, group))
    op.deferred.push({ kind: "ReplacementStored", memberId, ...(isBefore(9, request) && { oldLeader: old.memberId }) })
  } else if (admitsWhileCompleting(op.rules, group))
    release(op, member, "awaitingJoin", buildJoinResponse(group, member))
  else rebalance(op, group)
  return null
}
