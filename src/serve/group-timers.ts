import type { GroupMetadata } from "../model/groups/coordinator/group.ts"
import type { GroupTimeout } from "../model/groups/coordinator/requests.ts"
import { computeTimerDuration, listTimers, timerName } from "../model/groups/coordinator/timers.ts"
import type { BrokerRequestContext } from "./api.ts"
import type { ClusterServer } from "./server.ts"
import type { ServerTimer } from "./timers.ts"

type Coordinator = Pick<BrokerRequestContext, "server" | "broker">

/** Has the epoch of the coordinator, because a new one starts all timers again. */
const keyOf = (
  { server, broker }: Coordinator,
  groupId: string,
  group: GroupMetadata,
  timeout: Omit<GroupTimeout, "kind">,
): string => JSON.stringify([server.driver.groups.at(broker)?.leaderEpoch, groupId, timerName(group, timeout)])

/** Puts a timer of the model on the clock. */
const createTimer = (context: Coordinator, id: string, group: GroupMetadata, timeout: GroupTimeout): ServerTimer => ({
  kind: timeout.timer,
  id,
  memberIds: timeout.memberIds,
  key: keyOf(context, id, group, timeout),
  ms: computeTimerDuration(group, timeout, context.server.number("group.initial.rebalance.delay.ms")),
  fire: () => context.server.driver.groups.timeOut(context.broker, id, timeout),
})

export function* groupTimers(server: ClusterServer): Iterable<ServerTimer> {
  for (const broker of server.driver.brokers)
    for (const [id, { group }] of server.driver.groups.at(broker)?.groups ?? [])
      if (group !== null)
        for (const timeout of listTimers(group)) yield createTimer({ server, broker }, id, group, timeout)
}

export function restartSession(context: Coordinator, groupId: string, group: GroupMetadata, memberId: string): void {
  context.server.timerStarts.delete(keyOf(context, groupId, group, { timer: "session", memberIds: [memberId] }))
}

/** A join phase without any time to wait ends at once, not at the next tick. */
export function endDueJoinPhase(context: Coordinator, groupId: string, group: GroupMetadata | undefined): void {
  const timeout = group && listTimers(group).find(({ timer }) => timer === "initialDelay" || timer === "join")
  const timer = timeout && createTimer(context, groupId, group, timeout)
  if (timer?.ms === 0) timer.fire()
}
