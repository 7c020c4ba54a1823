/**
 * How the coordinator of a classic group handles SyncGroup. The request of the group's leader contains the assignment.
 * The requests of all members wait in `awaitingSync` until the record with that assignment is committed.
 */
import { hidesLeadership, rebalancesAtSecondAssignment, rebalancesAtSync } from "./classic.variants.ts"
import { type ClassicGroupMetadata, type ClassicMember, validateMember } from "./group.ts"
import { generationOf } from "./group.variants.ts"
import { type GroupOperation, type GroupReply, release, writeGroup } from "./operation.ts"
import { buildJoinResponse, rebalance } from "./rebalance.ts"
import { toStoredGroup } from "./records.ts"
import type {
  ClassicHeartbeat,
  GroupError,
  MemberRequestStored,
  PatternResolved,
  PostCommitInput,
  SyncGroup,
} from "./requests.ts"

/** Whether a member expects the protocol that it was told. */
export const fitsProtocol = ({ protocol }: SyncGroup, type: string | null, name: string | null): boolean =>
  protocol === undefined || (protocol.type === type && protocol.name === name)

function validateGeneration(
  group: ClassicGroupMetadata,
  request: SyncGroup | ClassicHeartbeat,
): ClassicMember | GroupError {
  const member = validateMember(group.members, request)
  if (typeof member === "string") return member
  if (request.generation !== generationOf(group, member)) return "ILLEGAL_GENERATION"
  if (request.kind === "SyncGroup" && !fitsProtocol(request, group.protocolType, group.protocolName))
    return "INCONSISTENT_GROUP_PROTOCOL"
  return group.state === "PreparingRebalance" ? "REBALANCE_IN_PROGRESS" : member
}

export function heartbeatToClassicGroup(group: ClassicGroupMetadata, request: ClassicHeartbeat): GroupReply {
  const member = validateGeneration(group, request)
  return typeof member === "string" ? member : "NONE"
}

const shareOf = ({ assignments }: Pick<SyncGroup, "assignments">, { memberId }: ClassicMember): string =>
  assignments.findLast((one) => one.memberId === memberId)?.assignment ?? ""

/** The leader's request brings the assignment, which nobody checks. All wait until it is committed (classicGroupSyncToClassicGroup). */
export function syncClassicGroup(op: GroupOperation, group: ClassicGroupMetadata, request: SyncGroup): GroupReply {
  const member = validateGeneration(group, request)
  if (typeof member === "string") return member
  group.pendingSync = group.pendingSync.filter((id) => id !== member.memberId)
  if (rebalancesAtSync(op, group, request) || rebalancesAtSecondAssignment(op.rules, group, member, request)) {
    rebalance(op, group)
    return "REBALANCE_IN_PROGRESS"
  }
  if (group.state === "Stable") return { error: "NONE", assignment: member.assignment }
  member.awaitingSync = op.connectionId
  if (member.memberId === group.leader) {
    writeGroup(
      op,
      toStoredGroup(op.rules, group, (one) => shareOf(request, one)),
    )
    op.deferred.push({ kind: "AssignmentStored", generation: request.generation, assignments: request.assignments })
  }
  return null
}

/** Responds to the requests that waited for a record of the group. */
export function completeStoredWrite(
  op: GroupOperation,
  group: ClassicGroupMetadata,
  stored: Exclude<PostCommitInput, MemberRequestStored | PatternResolved>,
): void {
  if (stored.kind === "ReplacementStored") welcomeSuccessor(op, group, stored)
  else if (group.state === "CompletingRebalance" && group.generation === stored.generation) {
    group.state = "Stable"
    for (const member of group.members) {
      member.assignment = shareOf(stored, member)
      release(op, member, "awaitingSync", { error: "NONE", assignment: member.assignment })
    }
  }
}

/**
 * A returning leader must watch the topics again, but assigns nothing (KIP-814). This responds to the held JoinGroup of
 * a static member that has replaced its predecessor, once that change is committed. A client that is too old to skip
 * the assignment is told that `oldLeader`, its former id, leads.
 */
function welcomeSuccessor(
  op: GroupOperation,
  group: ClassicGroupMetadata,
  { memberId, oldLeader }: Extract<PostCommitInput, { kind: "ReplacementStored" }>,
): void {
  const member = group.members.find((one) => one.memberId === memberId)
  if (member === undefined) return
  const response = buildJoinResponse(group, member)
  if (memberId !== group.leader) release(op, member, "awaitingJoin", response)
  else if (oldLeader !== undefined || hidesLeadership(op.rules))
    release(op, member, "awaitingJoin", { ...response, leader: oldLeader ?? null, members: [] })
  // Kafka cannot list the members while a rebalance is prepared. So the join stays held, and counts for that rebalance.
  else if (group.state !== "PreparingRebalance")
    release(op, member, "awaitingJoin", { ...response, skipAssignment: true })
}
