/**
 * The expiry of the timers that a coordinator stores beside a group in which classic and KIP-848 members mix. They are
 * the timers for a classic member's JoinGroup and SyncGroup, and the join timer of a classic rebalance that was running
 * when the group was upgraded. A timer is a leftover if it has outlived its purpose, because an upgrade has ended its
 * rebalance or because the request that it waits for has arrived after a downgrade. The model has no clock, so the
 * guards decide from the state whether a timer can run out.
 */
import type { Draft } from "immer"
import { sameData } from "../../../engine/data.ts"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { isTimeoutExplained } from "../causes.ts"
import { listHolders } from "../codec.ts"
import { mustRebalanceClassic } from "../consumer/classic.ts"
import { viewConsumer } from "../consumer/process.ts"
import type { KeptTimer } from "../coordinator/kept-timers.ts"
import { entryOf } from "../coordinator/records.ts"
import { noteDisplaced } from "../faults.ts"
import { noteEvicted, noteIncident } from "../history.ts"
import {
  consumerOf,
  type GroupModelState,
  type GroupSetup,
  type GroupView,
  groupAt,
  groupId,
  without,
} from "../state.ts"
import { heartbeatHasEffect } from "./membership.ts"
import { execute, hasCommittedDecision, isServing, previewDecisionAt } from "./runtime.ts"
import { isInUse } from "./timeouts.ts"

export interface KeptTimerChoice {
  readonly broker: BrokerId
  /** Both are absent for the old join timer. */
  readonly timer?: "memberJoin" | "memberSync"
  readonly consumer?: string
}

/** Whether a member sees no reason to send JoinGroup or SyncGroup, however long it runs. */
function isAtRest(setup: GroupSetup, state: GroupView, id: string): boolean {
  const it = viewConsumer(setup, state, consumerOf(id))
  const { own, connection } = it
  if (own.memberId !== id || own.phase !== "stable" || own.tasks.length > 0 || connection.calls.length > 0) return false
  return !mustRebalanceClassic(it) && !heartbeatHasEffect(setup, it)
}

/**
 * A leftover timer can expire at any moment. Any other waits for a request that is on its way, unless its member is at rest, or is
 * silent. A silent member is removed by its session, so that needs no step here.
 */
export function findDueKeptTimer(setup: GroupSetup, state: GroupView, choice: KeptTimerChoice): KeptTimer | undefined {
  const { broker, timer = "oldJoin", consumer } = choice
  return current(groupAt(state, broker).timers)?.find(
    (one) =>
      one.timer === timer &&
      one.memberIds.every((id) => consumerOf(id) === consumer && (one.isLeftover || isAtRest(setup, state, id))),
  )
}

/**
 * Whether a timer can expire now and would change the group. In a group of static members the old join timer only
 * restarts, which is left out so that a run can settle.
 */
function isDue(setup: GroupSetup, state: GroupView, choice: KeptTimerChoice): boolean {
  const timer = findDueKeptTimer(setup, state, choice)
  if (timer === undefined || !isServing(setup, state, choice.broker)) return false
  // Kafka handles a new high watermark before any timer, and that may cancel this one.
  if (hasCommittedDecision(setup, state, choice.broker)) return false
  const { groups } = previewDecisionAt(setup, state, choice.broker, timer)
  return !sameData(entryOf(groups, groupId), current(groupAt(state, choice.broker)))
}

function expire(setup: GroupSetup, draft: Draft<GroupModelState>, choice: KeptTimerChoice): void {
  const { broker } = choice
  const timer = findDueKeptTimer(setup, draft, choice) as KeptTimer
  const after = entryOf(previewDecisionAt(setup, draft, broker, timer).groups, groupId)
  const idsIn = (group: typeof after.group): string[] => listHolders(group).map(({ memberId }) => memberId)
  // For the properties, each member that the timer removes is recorded. A removal that no fault explains is an
  // incident. One that a fault explains exempts its consumer as displaced. It is also evicted if a process still uses
  // that id.
  for (const id of without(idsIn(current(groupAt(draft, broker).group)), idsIn(after.group))) {
    if (!isTimeoutExplained(setup, draft, broker, [id]))
      noteIncident(draft, "timeout", { timer: timer.timer === "memberSync" ? "sync" : "join" })
    else if (setup.log.isLatest(draft, broker)) noteDisplaced(draft, id)
    if (isInUse(draft, broker, id)) noteEvicted(draft, [consumerOf(id)])
  }
  execute(setup, draft, broker, timer)
}

/** The timers that a coordinator keeps beside its group. Only a group with both protocols has any. */
export function keptTimerActions(setup: GroupSetup): readonly Action<GroupModelState>[] {
  const timeout = (name: string, cites: readonly string[], timers: readonly Omit<KeptTimerChoice, "broker">[]) =>
    action<GroupModelState, KeptTimerChoice>(name, {
      kind: "healing",
      cites,
      choices: setup.log.brokers.flatMap((broker) => timers.map((one) => ({ ...one, broker }))),
      guard: (state, choice) => isDue(setup, state, choice),
      effect: (draft, choice) => expire(setup, draft, choice),
    })
  const memberTimers = setup.names.flatMap((consumer) =>
    (["memberJoin", "memberSync"] as const).map((timer) => ({ consumer, timer })),
  )
  return [
    timeout("ExpireOldJoinTimer", ["groups.upgrade-timers"], [{}]),
    timeout("ExpireMemberTimer", ["groups.member-timers", "groups.downgrade-timers"], memberTimers),
  ]
}
