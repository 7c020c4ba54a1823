/**
 * The join phase of a classic rebalance. In the state PreparingRebalance the coordinator holds each member's JoinGroup
 * in `awaitingJoin`. When all members have joined, or a timer expires, it begins the next generation, chooses the
 * leader and the assignor, and responds to the held requests. The group is then in CompletingRebalance.
 */
import { keepsGeneration } from "./classic.variants.ts"
import { noteSubscribedTopics } from "./deletion.ts"
import { type ClassicGroupMetadata, type ClassicMember, metadataOf, rebalanceMsOf } from "./group.ts"
import { updateFixNotes } from "./group.variants.ts"
import { cancelTimer } from "./kept-timers.ts"
import { type GroupOperation, release, writeGroup } from "./operation.ts"
import { toStoredGroup } from "./records.ts"
import type { GroupResponse } from "./requests.ts"
import { selectProtocol } from "./vote.ts"

/**
 * Whether a group that was empty waits for more members (group.initial.rebalance.delay.ms). An empty group has no
 * assignor, which is how the model recognises this phase.
 */
export const isInInitialDelay = ({ state, protocolName }: ClassicGroupMetadata): boolean =>
  state === "PreparingRebalance" && protocolName === null

export const hasAllJoined = ({ members, pendingMembers }: ClassicGroupMetadata): boolean =>
  pendingMembers.length === 0 && members.every(({ awaitingJoin }) => awaitingJoin !== null)

/** A member that joins during the initial delay extends it. Before Kafka 4.0, that holds only for the first generation (newMemberAdded). */
export function noteNewMember({ rules }: GroupOperation, group: ClassicGroupMetadata): void {
  if (isInInitialDelay(group) && (group.generation === 0 || !rules.isOldCoordinator))
    group.delay = { extensions: group.delay?.extensions ?? 0, hasNewMember: true }
}

/** Begins a rebalance unless one is being prepared, and ends its joining if nobody is missing (maybePrepareRebalanceOrCompleteJoin). */
export function rebalance(op: GroupOperation, group: ClassicGroupMetadata): void {
  if (group.state === "CompletingRebalance")
    for (const member of group.members) {
      member.assignment = ""
      release(op, member, "awaitingSync", "REBALANCE_IN_PROGRESS")
    }
  // Only real clients have a `profile` with timeouts. The join phase keeps the timeout with which it began.
  if (group.state !== "PreparingRebalance" && group.members[0]?.profile) group.joinMs = rebalanceMsOf(group)
  cancelTimer(op, "oldJoin")
  group.pendingSync = []
  group.state = "PreparingRebalance"
  if (!isInInitialDelay(group) && hasAllJoined(group)) completeJoin(op, group)
}

/**
 * Begins the next generation. Absent dynamic members are removed, and absent static ones stay. If no member has joined, the join timer
 * starts again. Kafka does not check the state first, and a leftover timer gets here in a stable or empty group (completeClassicGroupJoin).
 */
export function completeJoin(op: GroupOperation, group: ClassicGroupMetadata): void {
  const isPrepared = group.state === "PreparingRebalance"
  group.members = group.members.filter(({ awaitingJoin, instanceId }) => awaitingJoin !== null || instanceId !== null)
  if (!isPrepared && !group.members.some(({ memberId }) => memberId === group.leader))
    group.leader = group.members[0]?.memberId ?? null
  const joined = group.members.filter(({ awaitingJoin }) => awaitingJoin !== null)
  const leader = joined.find(({ memberId }) => memberId === group.leader) ?? joined[0]
  if (leader === undefined && group.members.length > 0) return
  cancelTimer(op, "oldJoin")
  delete group.joinMs
  delete group.delay
  group.leader = leader?.memberId ?? null
  if (!keepsGeneration(op.rules, group)) group.generation += 1
  updateFixNotes(op.rules, group)
  group.protocolName = selectProtocol(op.rules, group.members)
  noteSubscribedTopics(op, group)
  // Kafka throws at the change of state, and keeps what it has done so far.
  if (!isPrepared) return
  group.state = leader === undefined ? "Empty" : "CompletingRebalance"
  group.pendingSync = group.members.map(({ memberId }) => memberId)
  if (leader === undefined) writeGroup(op, toStoredGroup(op.rules, group))
  for (const member of joined) release(op, member, "awaitingJoin", buildJoinResponse(group, member))
}

/** Only the leader learns who the members are. */
export function buildJoinResponse(group: ClassicGroupMetadata, { memberId }: ClassicMember): GroupResponse {
  const { generation, protocolName, leader } = group
  const members = (memberId === leader ? group.members : []).map((one) => ({
    memberId: one.memberId,
    instanceId: one.instanceId,
    metadata: metadataOf(one, protocolName),
  }))
  return { error: "NONE", memberId, generation, protocolName, leader, members }
}

/** Forgets members and pending ids. A held SyncGroup of theirs gets no response (removeMemberAndUpdateClassicGroup). */
export function removeFromClassic(op: GroupOperation, group: ClassicGroupMetadata, memberIds: readonly string[]): void {
  for (const member of group.members.filter(({ memberId }) => memberIds.includes(memberId)))
    release(op, member, "awaitingJoin", "UNKNOWN_MEMBER_ID")
  group.members = group.members.filter(({ memberId }) => !memberIds.includes(memberId))
  removePendingIds(group, memberIds)
}

export function removePendingIds(group: ClassicGroupMetadata, memberIds: readonly string[]): void {
  const stays = (id: string): boolean => !memberIds.includes(id)
  group.pendingMembers = group.pendingMembers.filter(stays)
  group.pendingSessionMs &&= Object.fromEntries(Object.entries(group.pendingSessionMs).filter(([id]) => stays(id)))
}
