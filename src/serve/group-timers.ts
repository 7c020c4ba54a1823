import type { GroupMetadata } from "../model/groups/coordinator/group.ts"
import type { GroupTimeout } from "../model/groups/coordinator/requests.ts"
import { computeTimerDuration, listTimers, timerName } from "../model/groups/coordinator/timers.ts"
import type { Arrived } from "./api.ts"
import type { Server } from "./server.ts"
import type { Timer } from "./timers.ts"

type Place = Pick<Arrived, "server" | "broker">

/** Has the epoch of the coordinator, because a new one starts all timers again. */
const keyOf = (
  { server, broker }: Place,
  groupId: string,
  group: GroupMetadata,
  timeout: Omit<GroupTimeout, "kind">,
): string => JSON.stringify([server.driver.groups.at(broker)?.leaderEpoch, groupId, timerName(group, timeout)])

/** Puts a timer of the model on the clock. */
const timerOf = (at: Place, id: string, group: GroupMetadata, timeout: GroupTimeout): Timer => ({
  kind: timeout.timer,
  id,
  memberIds: timeout.memberIds,
  key: keyOf(at, id, group, timeout),
  ms: computeTimerDuration(group, timeout, at.server.number("group.initial.rebalance.delay.ms")),
  fire: () => at.server.driver.groups.timeOut(at.broker, id, timeout),
})

export function* groupTimers(server: Server): Iterable<Timer> {
  for (const broker of server.driver.brokers)
    for (const [id, { group }] of server.driver.groups.at(broker)?.groups ?? [])
      if (group !== null) for (const timeout of listTimers(group)) yield timerOf({ server, broker }, id, group, timeout)
}

export function restartSession(at: Place, groupId: string, group: GroupMetadata, memberId: string): void {
  at.server.timerStarts.delete(keyOf(at, groupId, group, { timer: "session", memberIds: [memberId] }))
}

/** A join phase without any time to wait ends at once, not at the next tick. */
export function endDueJoinPhase(at: Place, groupId: string, group: GroupMetadata | undefined): void {
  const timeout = group && listTimers(group).find(({ timer }) => timer === "initialDelay" || timer === "join")
  const timer = timeout && timerOf(at, groupId, group, timeout)
  if (timer?.ms === 0) timer.fire()
}
