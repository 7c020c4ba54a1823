/**
 * The timeouts of a group. The coordinator has no clock: the timers that are running follow from the group's state, and
 * the caller decides when one of them fires and passes it to `expire`.
 */
import type { GroupMetadata } from "./group.ts"
import { rebalanceMsOf } from "./group.ts"
import { cancelTimer, isKept, type KeptTimer } from "./kept-timers.ts"
import type { GroupOperation } from "./operation.ts"
import { completeJoin, hasAllJoined, isInInitialDelay, rebalance, removeFromClassic } from "./rebalance.ts"
import { fenceMembers } from "./removal.ts"
import type { GroupError, GroupInput, GroupTimeout } from "./requests.ts"

/**
 * The timers that follow from the state of a group, each with the members that it waits for. Kept timers are not among
 * them.
 */
export function listTimers(group: GroupMetadata | null): readonly GroupTimeout[] {
  const timeout = (timer: GroupTimeout["timer"], ...memberIds: string[]): GroupTimeout => ({
    kind: "Timeout",
    timer,
    memberIds,
  })
  if (group?.type !== "classic")
    return (group?.members ?? []).flatMap(({ memberId, state, protocols }) => [
      timeout("session", memberId),
      ...(state === "UNREVOKED_PARTITIONS" && protocols === null ? [timeout("revocation", memberId)] : []),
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

/** A timer is over. */
export function expire(op: GroupOperation, timeout: GroupTimeout): void {
  const { group } = op
  const { timer, memberIds } = timeout
  if (isKept(timeout)) expireKept(op, timeout)
  else if (group === null) return
  else if (group.type === "consumer") fenceMembers(op, group, memberIds)
  else if (timer === "initialDelay" && group.delay?.hasNewMember)
    group.delay = { extensions: group.delay.extensions + 1, hasNewMember: false }
  else if (timer === "initialDelay" || timer === "join") completeJoin(op, group)
  else {
    removeFromClassic(op, group, memberIds)
    if (group.state === "PreparingRebalance") {
      if (hasAllJoined(group)) completeJoin(op, group)
    } else if (timer !== "pendingId") rebalance(op, group)
  }
}

/**
 * Expires a timer that is stored beside the group, and that can outlive a change of the group's protocol. `oldJoin` is
 * the join timer of a classic rebalance, and acts only if the group is classic now. The others wait for the JoinGroup
 * or SyncGroup of a classic member, and remove that member only if the group uses KIP-848 now.
 */
function expireKept(op: GroupOperation, { timer, memberIds }: KeptTimer): void {
  const { group } = op
  if (timer === "oldJoin" && group?.type === "classic") completeJoin(op, group)
  else cancelTimer(op, timer, memberIds[0])
  if (timer !== "oldJoin" && group?.type === "consumer") fenceMembers(op, group, memberIds)
}

/** How long a timer runs, for a caller with a clock. */
export function computeTimerDuration(group: GroupMetadata, timeout: GroupTimeout, initialDelayMs: number): number {
  const { timer } = timeout
  const [id = ""] = timeout.memberIds
  const profile = group.members.find(({ memberId }) => memberId === id)?.profile
  if (timer === "session") return profile?.sessionMs ?? 0
  if (isKept(timeout)) return timeout.phase?.ms ?? profile?.rebalanceMs ?? 0
  if (group.type === "consumer") return profile?.rebalanceMs ?? 0
  if (timer === "pendingId") return group.pendingSessionMs?.[id] ?? 0
  const joinMs = group.joinMs ?? rebalanceMsOf(group)
  if (timer !== "initialDelay") return joinMs
  // Extensions end at the rebalance timeout (tryCompleteInitialRebalanceElseSchedule).
  const spentMs = (group.delay?.extensions ?? 0) * initialDelayMs
  return spentMs === 0 ? initialDelayMs : Math.min(initialDelayMs, Math.max(joinMs - spentMs, 0))
}

/** A timer starts again when its name changes. So a new generation renews the sessions of all members, even of absent ones. */
export function timerName(group: GroupMetadata, timeout: GroupTimeout): string {
  const { timer } = timeout
  const [id] = timeout.memberIds
  if (timer === "pendingId" || isKept(timeout)) return `${timer} ${id}`
  if (group.type === "classic")
    return `${timer} ${group.generation} ${timer === "session" ? id : (group.delay?.extensions ?? 0)}`
  return `${timer} ${timer === "session" ? "" : group.members.find(({ memberId }) => memberId === id)?.epoch} ${id}`
}

/** Whether a request with this outcome restarts the session timer of its member. */
export function renewsSession({ type }: GroupMetadata, input: GroupInput<unknown>, error: GroupError): boolean {
  if (error !== "NONE") return error === "REBALANCE_IN_PROGRESS" && input.kind === "Heartbeat"
  if (input.kind === "OffsetCommit") return type === "classic" && !input.isTransactional
  if (input.kind === "ConsumerGroupHeartbeat") return input.memberEpoch >= 0
  return input.kind === "Heartbeat" || input.kind === "JoinGroup" || input.kind === "SyncGroup"
}
