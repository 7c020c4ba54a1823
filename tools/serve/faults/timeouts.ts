import { clusterStatus } from "../contents.ts"
import { modelId } from "../server.ts"
import { fireTimers, runningTimers, type ServerTimer } from "../timers.ts"
import { refuse } from "../usage.ts"
import type { ClusterFaultContext } from "./context.ts"
import type { RunningTimeout } from "./types.ts"

/* Timeouts that expire early. `Faults` and `ServedCluster` describe each. */

/** Users see only the timers of coordinators, which have an id. */
const toRunningTimeouts = ({ kind, key, id, memberIds, ms }: ServerTimer): readonly RunningTimeout[] =>
  id === undefined ? [] : [{ kind, key, memberIds, ms, id: kind === "transaction" ? id.slice(modelId("").length) : id }]

export const listTimeouts = ({ server }: ClusterFaultContext): RunningTimeout[] =>
  [...runningTimers(server)].flatMap(toRunningTimeouts)

export function expire(
  { server, settle }: ClusterFaultContext,
  isChosen: (timeout: RunningTimeout) => boolean,
): number {
  const count = fireTimers(server, (timer) => toRunningTimeouts(timer).some(isChosen))
  if (count > 0) settle()
  return count
}

export function expireBroker({ driver }: ClusterFaultContext, broker: number): undefined {
  if (driver.quorum.leader === null) refuse("only an active controller can fence a broker. Restart one")
  // `ExpireLostSession` is for a broker that is down or cut off, and `ExpireSession` for one that still reaches the controller.
  if (!driver.tryEvent("ExpireLostSession", { broker }) && !driver.tryEvent("ExpireSession", { broker }))
    refuse(`broker ${broker} has no session`)
}

export function expireMember(context: ClusterFaultContext, group: string, member?: string): undefined {
  const members = clusterStatus(context.server).groups[group]?.members ?? []
  // `member` is a member id or a client id. Without it, every member is meant.
  const isMeant = (id: string): boolean =>
    [undefined, id, members.find((one) => one.memberId === id)?.clientId].includes(member)
  if (
    expire(context, ({ kind, id, memberIds = [] }) => kind === "session" && id === group && memberIds.some(isMeant)) ===
    0
  )
    refuse(`the group ${group} has no session${member === undefined ? "" : ` of ${member}`} that could expire`)
}

export function expireTransaction(context: ClusterFaultContext, wanted: string): undefined {
  if (expire(context, ({ kind, id }) => kind === "transaction" && id === wanted) === 0)
    refuse(`${wanted} has no open transaction`)
}
