// Tracks which servers are up, paused or down, and decides from that which moves a real cluster can run. A move is
// rejected if it would hang, or if a race would decide its result, because it could not be compared with the model.

import { type ActiveCut, findActiveCut } from "../../../src/driver/instance/cuts.ts"
import type { ClusterShape, LockstepMove, ServerEvent } from "../../../src/driver/instance/recording.ts"
import { upTo } from "../../../src/model/up-to.ts"

export type ServerStatus = "up" | "paused" | "down"

/** The status of each server. They are in the order of their ids. */
export type ServerStatuses = { readonly [role in ServerEvent["role"]]: readonly ServerStatus[] } & {
  readonly cut?: ActiveCut
  /** Default: brokers count from 1, as the servers of the quorum do. */
  readonly brokerIds?: readonly number[] | undefined
}

/** The ids of all servers of a role. */
export const idsOf = (statuses: ServerStatuses, role: ServerEvent["role"]): readonly number[] =>
  (role === "broker" ? statuses.brokerIds : undefined) ?? upTo(statuses[role].length)

/** Undefined if there is no such server. */
export const statusOf = (statuses: ServerStatuses, role: ServerEvent["role"], id: number): ServerStatus | undefined =>
  statuses[role][idsOf(statuses, role).indexOf(id)]

/** The statuses after one event, without its effect on the network. */
export const withStatusAfter = (statuses: ServerStatuses, event: ServerEvent): ServerStatuses => ({
  ...statuses,
  [event.role]: idsOf(statuses, event.role).map((id, at) =>
    id === event.id ? statusAfter(event) : statuses[event.role][at],
  ),
})

const preconditions: { readonly [is in ServerEvent["is"]]: readonly ServerStatus[] } = {
  kill: ["up", "paused"],
  stop: ["up"],
  pause: ["up"],
  resume: ["paused"],
  start: ["down"],
  "start-empty": ["down"],
  cut: ["up"],
  heal: ["up"],
}

/** The positions, counted from 1, of the servers that run and are not paused. */
export const upOf = (statuses: readonly ServerStatus[]): readonly number[] =>
  statuses.flatMap((status, index) => (status === "up" ? [index + 1] : []))

export const hasQuorum = ({ quorum }: ServerStatuses): boolean => upOf(quorum).length > quorum.length / 2

/** Whether anybody can describe the topics. With KRaft, only a broker can. */
export const canDescribe = (statuses: ServerStatuses, mode: ClusterShape["mode"]): boolean =>
  hasQuorum(statuses) && (mode === "zookeeper" || statuses.broker.includes("up"))

export function statusAfter({ is }: ServerEvent): ServerStatus {
  if (is === "kill" || is === "stop") return "down"
  return is === "pause" ? "paused" : "up"
}

/** The status of each server after some moves. At first all are up. */
export function statusesAfter(
  { brokers, brokerIds, quorum }: ClusterShape,
  moves: readonly LockstepMove[],
): ServerStatuses {
  const allUp = (count: number): readonly ServerStatus[] => Array<ServerStatus>(count).fill("up")
  let statuses: ServerStatuses = { broker: allUp(brokers), quorum: allUp(quorum), brokerIds }
  for (const { server } of moves) if (server !== undefined) statuses = withStatusAfter(statuses, server)
  return { ...statuses, cut: findActiveCut(moves) }
}

/** Why an event makes no sense for its server. Undefined if it does. */
export function whyImpossible(statuses: ServerStatuses, { is, role, id }: ServerEvent): string | undefined {
  const status = statusOf(statuses, role, id)
  const server = role === "broker" ? `broker ${id}` : `server ${id} of the quorum`
  if (status === undefined) return `there is no ${server}`
  return preconditions[is].includes(status) ? undefined : `${server} is ${status}`
}

/** Why a move cannot be played in lockstep: it would hang, or a race would decide it. Undefined if it can be played. */
export function whyUnrunnable(statuses: ServerStatuses, { server, requests }: LockstepMove): string | undefined {
  if (server !== undefined)
    return whyImpossible(statuses, server) ?? whyNetworkForbids(statuses, server) ?? whyNeverSettles(statuses, server)
  if (Object.values(requests).every(({ is }) => is === "write")) return undefined
  if (statuses.cut?.from === "brokers")
    return "while brokers are cut from each other, an admin request races with the lag timer"
  if (!hasQuorum(statuses)) return "without a quorum, an admin request waits and may take effect later"
  return statuses.broker.includes("up") ? undefined : "no broker is up to take an admin request"
}

function whyNetworkForbids(
  { cut, broker, quorum }: ServerStatuses,
  { is, role, id, from }: ServerEvent,
): string | undefined {
  if (is === "heal") return cut?.role === role && cut.id === id ? undefined : "this server is not cut off"
  if (cut !== undefined) return "a network partition must heal before the next event of a server"
  if (is !== "cut") return undefined
  if (role === "broker") return upOf(broker).length > 1 ? undefined : "a cut needs a second broker that is up"
  if (from !== "quorum") return "a server of the quorum can only be cut from the quorum"
  return hasQuorum({ broker, quorum: quorum.with(id - 1, "down") })
    ? undefined
    : "a cut must leave a majority of the quorum"
}

function whyNeverSettles(statuses: ServerStatuses, { is, role, id }: ServerEvent): string | undefined {
  if (role === "broker")
    return is === "kill" || hasQuorum(statuses) ? undefined : `without a quorum, the ${is} of a broker does not finish`
  if (hasQuorum({ ...statuses, quorum: statuses.quorum.with(id - 1, "down") })) return undefined
  if (is === "pause") return "after a pause of the whole quorum, its timers race with the heartbeats of the brokers"
  return is === "start-empty" ? "without a quorum of other servers, an empty disk can lose all metadata" : undefined
}
