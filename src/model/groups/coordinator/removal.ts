import { subscribedAmong } from "../assignors.ts"
import { keepsStaleTarget } from "./consumer-group.variants.ts"
import { type ConsumerGroup, type Group, type Identity, staticMember, validateMember } from "./group.ts"
import { downgrade, hasOnlyClassicMembers } from "./migration.ts"
import type { Operation, Reply } from "./operation.ts"
import { completeJoin, hasAllJoined, isInInitialDelay, rebalance, removeFromClassic } from "./rebalance.ts"
import type { LeaveGroup, Timeout } from "./requests.ts"

/** LeaveGroup for one member, in a group of either type. */
export function leaveGroup(op: Operation, request: LeaveGroup): Reply {
  const { group } = op
  if (group === null) return "UNKNOWN_MEMBER_ID"
  const memberId = request.memberId || (staticMember<Identity>(group.members, request)?.memberId ?? "")
  const member = validateMember<Identity>(group.members, { ...request, memberId })
  if (typeof member === "string" && !(group.type === "classic" && group.pendingMembers.includes(memberId)))
    return member
  if (group.type === "consumer") fenceMembers(op, group, [memberId])
  else {
    removeFromClassic(op, group, [memberId])
    if (group.state !== "Empty") rebalance(op, group)
  }
  return "NONE"
}

/** Removes members of a group of KIP-848. Their partitions are free at once (consumerGroupFenceMembers). */
export function fenceMembers(op: Operation, group: ConsumerGroup, memberIds: readonly string[]): void {
  group.members = group.members.filter(({ memberId }) => !memberIds.includes(memberId))
  if (hasOnlyClassicMembers(group)) downgrade(op, group, true)
  else {
    group.groupEpoch += 1
    group.partitions = subscribedAmong(op.partitions, group.members)
    if (group.members.length === 0 && !keepsStaleTarget(op.rules)) group.assignmentEpoch = group.groupEpoch
  }
}

/** The timers that run for a group. */
export function timersOf(group: Group | null): readonly Timeout[] {
  const timeout = (timer: Timeout["timer"], ...memberIds: string[]): Timeout => ({ kind: "Timeout", timer, memberIds })
  if (group?.type !== "classic")
    return (group?.members ?? []).flatMap(({ memberId, state }) => [
      timeout("session", memberId),
      ...(state === "UNREVOKED_PARTITIONS" ? [timeout("revocation", memberId)] : []),
    ])
  const absent = group.members
    .filter((one) => (one.awaitingJoin ?? one.awaitingSync) === null)
    .map(({ memberId }) => memberId)
  const timers = [
    ...absent.map((id) => timeout("session", id)),
    ...group.pendingMembers.map((id) => timeout("pendingId", id)),
  ]
  if (isInInitialDelay(group)) timers.push(timeout("initialDelay"))
  else if (group.state === "PreparingRebalance") timers.push(timeout("join", ...absent, ...group.pendingMembers))
  else if (group.pendingSync.length > 0) timers.push(timeout("sync", ...group.pendingSync))
  return timers
}

/** One of `timersOf` is over. */
export function expire(op: Operation, { timer, memberIds }: Timeout): void {
  const { group } = op
  if (group === null) return
  if (group.type === "consumer") fenceMembers(op, group, memberIds)
  else if (timer === "initialDelay" || timer === "join") completeJoin(op, group)
  else {
    removeFromClassic(op, group, memberIds)
    if (group.state === "PreparingRebalance") {
      if (hasAllJoined(group)) completeJoin(op, group)
    } else if (timer !== "pendingId") rebalance(op, group)
  }
}
