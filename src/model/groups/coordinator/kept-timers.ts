// The timers that do not follow from the state of a group, so the coordinator keeps them beside it. They are never written.
// A conversion cancels none of them. One that expires while the group has the other type does nothing, but the group may have its
// old type again by then.

import type { CoordinatorRules } from "./behaviour.ts"
import { type ClassicGroupMetadata, type GroupMetadata, rebalanceMsOf } from "./group.ts"
import type { GroupOperation } from "./operation.ts"
import type { GroupInput, GroupTimeout, MemberRequestStored } from "./requests.ts"

export interface KeptTimer extends GroupTimeout {
  /**
   * `oldJoin` is the join timer of a classic rebalance that an upgrade has ended. The other two limit how long a classic member of a
   * KIP-848 group may take for its JoinGroup and for its SyncGroup.
   */
  readonly timer: "oldJoin" | "memberJoin" | "memberSync"
  /** Whether it has outlived its purpose: an upgrade has ended its rebalance, or a classic group has got the request that it waits for. */
  readonly isLeftover?: true
  /** The join phase of `oldJoin`. Only for real clients. */
  readonly phase?: { readonly generation: number; readonly ms: number }
}

type TimerKind = KeptTimer["timer"]

export const isKept = (timeout: GroupTimeout): timeout is KeptTimer =>
  timeout.timer === "oldJoin" || timeout.timer === "memberJoin" || timeout.timer === "memberSync"

const isNamed = (one: KeptTimer, timer: TimerKind, memberId?: string): boolean =>
  one.timer === timer && one.memberIds[0] === memberId

/** The order is fixed, so that equal sets of timers are equal states. */
const sortKey = ({ timer, memberIds }: KeptTimer): string => `${timer} ${memberIds}`

function addTimer(op: GroupOperation, timer: KeptTimer): void {
  op.timers = [...op.timers, timer].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
}

export function cancelTimer(op: GroupOperation, timer: TimerKind, memberId?: string): void {
  op.timers = op.timers.filter((one) => !isNamed(one, timer, memberId))
}

/** The first response that asks a classic member to rejoin starts its timer (scheduleConsumerGroupJoinTimeoutIfAbsent). */
export function awaitMemberJoin(op: GroupOperation, memberId: string): void {
  if (!op.timers.some((one) => isNamed(one, "memberJoin", memberId)))
    addTimer(op, { kind: "Timeout", timer: "memberJoin", memberIds: [memberId] })
}

/**
 * A classic member of a KIP-848 group gets its response, and the group stops waiting for that request. This runs when
 * the request's records are committed. `ends` is the timer that waited for the request, and `awaitsSync` says whether a
 * SyncGroup must follow.
 */
export function completeMemberRequest(op: GroupOperation, { memberId, ends, awaitsSync }: MemberRequestStored): void {
  cancelTimer(op, ends, memberId)
  if (!awaitsSync) return
  cancelTimer(op, "memberSync", memberId)
  addTimer(op, { kind: "Timeout", timer: "memberSync", memberIds: [memberId] })
}

/**
 * Ends a decision: notes the timers that have outlived their purpose, and drops those whose member is gone. `op.timers`
 * is the list that the decision stores. An upgrade turns a classic group into a KIP-848 group and a downgrade turns it
 * back, and both are called conversions.
 */
export function carryTimers(
  op: GroupOperation,
  input: GroupInput<unknown>,
  before: GroupMetadata | null,
  after: GroupMetadata | null,
): void {
  const isUpgrade = before?.type === "classic" && after?.type === "consumer"
  if (isUpgrade && before.state === "PreparingRebalance" && !cancelsAtUpgrade(op.rules)) addTimer(op, oldJoinOf(before))
  op.timers = op.timers.flatMap((one): KeptTimer[] => {
    if (one.timer === "oldJoin") return [one]
    if (!after?.members.some(({ memberId }) => memberId === one.memberIds[0])) return []
    if (after.type === "consumer") return [one]
    if (cancelsAtDowngrade(op.rules)) return []
    return [before?.type === "classic" && isAwaited(one, input) ? { ...one, isLeftover: true } : one]
  })
}

/** Whether a request would have ended or restarted this timer in a KIP-848 group. */
function isAwaited({ timer, memberIds }: KeptTimer, input: GroupInput<unknown>): boolean {
  const isAwaitedKind = input.kind === "JoinGroup" || (input.kind === "SyncGroup" && timer === "memberSync")
  return isAwaitedKind && memberIds.includes(input.memberId)
}

function oldJoinOf(group: ClassicGroupMetadata): KeptTimer {
  const phase = { generation: group.generation, ms: group.joinMs ?? rebalanceMsOf(group) }
  const isTimed = group.members[0]?.profile !== undefined
  return { kind: "Timeout", timer: "oldJoin", memberIds: [], isLeftover: true, ...(isTimed && { phase }) }
}

/** The fix of `leftover-join-timer`. */
const cancelsAtUpgrade = ({ upgradeTimers }: CoordinatorRules): boolean => upgradeTimers === "cancelled"

/** The fix of `leftover-member-timer`. */
const cancelsAtDowngrade = ({ downgradeTimers }: CoordinatorRules): boolean => downgradeTimers === "cancelled"
