import { clusterStatus } from "../contents.ts"
import { modelId } from "../server.ts"
import { fireTimers, runningTimers, type Timer } from "../timers.ts"
import { refuse } from "../usage.ts"
import type { Scene } from "./scene.ts"
import type { RunningTimeout } from "./types.ts"

/* Timeouts that expire early. `Faults` and `ServedCluster` describe each. */

/** Users see only the timers of coordinators, which have an id. */
const shown = ({ kind, key, id, memberIds }: Timer): readonly RunningTimeout[] =>
  id === undefined ? [] : [{ kind, key, memberIds, id: kind === "transaction" ? id.slice(modelId("").length) : id }]

export const timeouts = ({ server }: Scene): RunningTimeout[] => [...runningTimers(server)].flatMap(shown)

export function expire({ server, settle }: Scene, isChosen: (timeout: RunningTimeout) => boolean): number {
  const count = fireTimers(server, (timer) => shown(timer).some(isChosen))
  if (count > 0) settle()
  return count
}

export function expireBroker({ driver }: Scene, broker: number): undefined {
  if (driver.quorum.leader === null) refuse("only an active controller can fence a broker. Restart one")
  if (!driver.tryEvent("ExpireLostSession", { broker }) && !driver.tryEvent("ExpireSession", { broker }))
    refuse(`broker ${broker} has no session`)
}

export function expireMember(scene: Scene, group: string, member?: string): undefined {
  const members = clusterStatus(scene.server).groups[group]?.members ?? []
  const isMeant = (id: string): boolean =>
    [undefined, id, members.find((one) => one.memberId === id)?.clientId].includes(member)
  if (
    expire(scene, ({ kind, id, memberIds = [] }) => kind === "session" && id === group && memberIds.some(isMeant)) === 0
  )
    refuse(`the group ${group} has no session${member === undefined ? "" : ` of ${member}`} that could expire`)
}

export function expireTransaction(scene: Scene, wanted: string): undefined {
  if (expire(scene, ({ kind, id }) => kind === "transaction" && id === wanted) === 0)
    refuse(`${wanted} has no open transaction`)
}
