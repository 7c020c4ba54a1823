import type { Draft } from "immer"
import type { KraftServer, KraftServerId } from "./state.ts"

/** The role of a server in its epoch, and the leader that it knows. */
export type KraftElectionState = Pick<KraftServer, "state" | "currentEpoch" | "leader">

/** Marks a server that has attempted a forbidden transition, which the invariant NoIllegalState reports. */
const illegal: KraftElectionState = { state: "IllegalState", currentEpoch: 0, leader: null }

export const unattached = (epoch: number): KraftElectionState => ({
  state: "Unattached",
  currentEpoch: epoch,
  leader: null,
})

/** The role, epoch and leader of a server without the rest of it. */
const unchanged = ({ state, currentEpoch, leader }: KraftElectionState): KraftElectionState => ({
  state,
  currentEpoch,
  leader,
})

/** The election state of a server after it learns of an epoch, and maybe of its leader. */
export function maybeTransition(
  id: KraftServerId,
  server: KraftElectionState,
  leader: KraftServerId | null,
  epoch: number,
): KraftElectionState {
  if (!isConsistent(id, server, leader, epoch)) return illegal
  if (epoch > server.currentEpoch)
    return leader === null ? unattached(epoch) : transitionToFollower(server, leader, epoch)
  return leader !== null && server.leader === null ? transitionToFollower(server, leader, epoch) : unchanged(server)
}

/** Whether a server can believe that this is the leader of that epoch. */
function isConsistent(
  id: KraftServerId,
  server: KraftElectionState,
  leader: KraftServerId | null,
  epoch: number,
): boolean {
  if (leader === id) return server.state === "Leader"
  return epoch !== server.currentEpoch || leader === null || server.leader === null || server.leader === leader
}

/** Nobody becomes a follower in an epoch in which it already follows or leads. */
function transitionToFollower(server: KraftElectionState, leader: KraftServerId, epoch: number): KraftElectionState {
  const isLate = server.currentEpoch === epoch && (server.state === "Follower" || server.state === "Leader")
  return isLate ? illegal : { state: "Follower", currentEpoch: epoch, leader }
}

/** The part of a response to a vote request or a fetch that every server processes first. */
interface CommonResponse {
  readonly mleader: KraftServerId | null
  readonly mepoch: number
  readonly merror: string | null
}

/**
 * The checks that responses to votes and to fetches share. Returns the server's next election state if the response is
 * stale, has a later epoch or an error, or names a leader that the server did not know. The caller then ignores the
 * rest of the response. Returns null if the caller should process the vote or the records.
 */
export function handleCommonResponse(
  id: KraftServerId,
  server: KraftElectionState,
  { mleader, mepoch, merror }: CommonResponse,
): KraftElectionState | null {
  if (mepoch < server.currentEpoch) return unchanged(server)
  if (mepoch > server.currentEpoch || merror !== null) return maybeTransition(id, server, mleader, mepoch)
  if (mleader === null || server.leader !== null) return null
  return { state: "Follower", currentEpoch: mepoch, leader: mleader }
}

/** Gives a server its new role, epoch and leader. */
export function setElectionState(
  server: Draft<KraftServer>,
  { state, currentEpoch, leader }: KraftElectionState,
): void {
  server.state = state
  server.currentEpoch = currentEpoch
  server.leader = leader
}
