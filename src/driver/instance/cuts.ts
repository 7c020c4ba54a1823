// Says who reaches whom during the network partition ("cut") of a recording or a plan. A cut separates one server from
// the quorum, from the other brokers, or from both.

import type { LockstepMove, PartitionView, ServerEvent } from "./recording.ts"

/** The event that began the current network partition. There is at most one at a time. */
export type ActiveCut = ServerEvent | undefined

const isNetworkEvent = ({ is }: ServerEvent): boolean => is === "cut" || is === "heal"

export function findActiveCut(moves: readonly LockstepMove[]): ActiveCut {
  const last = moves.findLast(({ server }) => server !== undefined && isNetworkEvent(server))?.server
  return last?.is === "cut" ? last : undefined
}

/** Whether this server is cut off from the quorum. Such a broker loses its session, and does not learn of that. */
export const isCutFromQuorum = (cut: ActiveCut, role: ServerEvent["role"], id: number): boolean =>
  cut?.role === role && cut.id === id && cut.from !== "brokers"

export const separatesBrokers = (cut: ActiveCut, one: number, other: number): boolean =>
  cut?.role === "broker" && cut.from !== "quorum" && (one === cut.id) !== (other === cut.id)

const notLeading: readonly PartitionView["end"][] = [null, "NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_OR_PARTITION"]

/** Adds the replicas that still respond as leaders, although they are not. `endAt` is their response to ListOffsets. */
export function withStaleLeaders(view: PartitionView, endAt: (broker: number) => PartitionView["end"]): PartitionView {
  const others = Object.keys(view.logs)
    .map(Number)
    .filter((broker) => broker !== view.leader)
  const claims = others.flatMap((broker) => (notLeading.includes(endAt(broker)) ? [] : [[broker, endAt(broker)]]))
  return { ...view, staleLeaders: Object.fromEntries(claims) }
}

/** `controller` is the broker that has this role with ZooKeeper. */
export const reachesController = (cut: ActiveCut, broker: number, controller: number | undefined): boolean =>
  !isCutFromQuorum(cut, "broker", broker) && !separatesBrokers(cut, broker, controller ?? broker)
