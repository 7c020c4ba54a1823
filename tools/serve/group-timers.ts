// Puts the timeouts of consumer groups on the server's clock. The model says which of them are running.

import { emptyClassicGroup, type GroupMetadata } from "../../src/model/groups/coordinator/group.ts"
import type { KeptTimer } from "../../src/model/groups/coordinator/kept-timers.ts"
import type { GroupTimeout } from "../../src/model/groups/coordinator/requests.ts"
import { computeTimerDuration, listTimers, timerName } from "../../src/model/groups/coordinator/timers.ts"
import type { BrokerRequestContext } from "./api.ts"
import type { ClusterServer } from "./server.ts"
import type { ServerTimer } from "./timers.ts"

type Coordinator = Pick<BrokerRequestContext, "server" | "broker">

/** The key of a timer includes the coordinator's leader epoch, because a new coordinator starts all timers again. */
const keyOf = ({ server, broker }: Coordinator, groupId: string, group: GroupMetadata, timeout: GroupTimeout): string =>
  JSON.stringify([server.driver.groups.at(broker)?.leaderEpoch, groupId, timerName(group, timeout)])

/** Puts a timer of the model on the clock. */
const createTimer = (context: Coordinator, id: string, group: GroupMetadata, timeout: GroupTimeout): ServerTimer => ({
  kind: timeout.timer,
  id,
  memberIds: timeout.memberIds,
  key: keyOf(context, id, group, timeout),
  ms: computeTimerDuration(group, timeout, context.server.number("group.initial.rebalance.delay.ms")),
  fire: () => context.server.driver.groups.timeOut(context.broker, id, timeout),
})

/**
 * The running timeouts of all groups. `listTimers` derives most from a group's state. `timers` has those that the
 * coordinator keeps beside that state, such as one from before the group changed its protocol.
 */
export function* groupTimers(server: ClusterServer): Iterable<ServerTimer> {
  for (const broker of server.driver.brokers)
    for (const [id, { group, timers = [] }] of server.driver.groups.at(broker)?.groups ?? []) {
      if (group === null) continue
      for (const timer of timers) inheritStart({ server, broker }, id, group, timer)
      for (const timeout of [...listTimers(group), ...timers]) yield createTimer({ server, broker }, id, group, timeout)
    }
}

/**
 * A classic group can be upgraded to the KIP-848 protocol during a join phase, and its join timer keeps running. Only
 * such a timer has a `phase`. It has another key after the upgrade, so this rebuilds the old key and copies the start
 * time from it.
 */
function inheritStart(context: Coordinator, groupId: string, group: GroupMetadata, timer: KeptTimer): void {
  if (timer.phase === undefined) return
  const { timerStarts } = context.server
  const upgraded = { ...emptyClassicGroup(), generation: timer.phase.generation }
  const start = timerStarts.get(keyOf(context, groupId, upgraded, { ...timer, timer: "join" }))
  if (start !== undefined) timerStarts.set(keyOf(context, groupId, group, timer), start)
}

export function restartTimer(
  context: Coordinator,
  groupId: string,
  group: GroupMetadata,
  timer: "session" | "memberSync",
  memberId: string,
): void {
  context.server.timerStarts.delete(keyOf(context, groupId, group, { kind: "Timeout", timer, memberIds: [memberId] }))
}

/** A join phase without any time to wait ends at once, not at the next tick. */
export function endDueJoinPhase(context: Coordinator, groupId: string, group: GroupMetadata | undefined): void {
  const timeout = group && listTimers(group).find(({ timer }) => timer === "initialDelay" || timer === "join")
  const timer = timeout && createTimer(context, groupId, group, timeout)
  if (timer?.ms === 0) timer.fire()
}
