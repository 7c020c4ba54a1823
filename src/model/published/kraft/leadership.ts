import type { Action } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import { defineReceiveAction, defineServerAction } from "./define-actions.ts"
import { maybeTransition, setElectionState } from "./election-state.ts"
import { type BeginQuorumRequest, send, wasSent } from "./messages.ts"
import { isQuorum } from "./quorum.ts"
import { type KraftServer, type KraftServerId, type KraftState, noOffsets, othersThan, serverIn } from "./state.ts"

/** A candidate with enough votes leads, and the others learn of it. */
export function leadershipActions(config: KraftConfig): readonly Action<KraftState>[] {
  const buildBeginQuorumRequests = (id: KraftServerId, mepoch: number): readonly BeginQuorumRequest[] =>
    othersThan(config, id).map((mdest) => ({ mtype: "BeginQuorumRequest", mepoch, msource: id, mdest }))

  const becomeLeader = defineServerAction(config, "BecomeLeader", {
    kind: "protocol",
    cites: ["published.kraft-become-leader", "published.kraft-quorum"],
    guard(state, id) {
      const { state: role, votesGranted, currentEpoch } = serverIn(state, id)
      if (role !== "Candidate" || !isQuorum(votesGranted, config)) return false
      return !buildBeginQuorumRequests(id, currentEpoch).some((request) => wasSent(state, request))
    },
    effect(draft, id) {
      const server = serverIn(draft, id)
      server.state = "Leader"
      server.leader = id
      server.endOffset = noOffsets(config)
      for (const request of buildBeginQuorumRequests(id, server.currentEpoch)) send(draft, request)
    },
  })

  const handleBeginQuorum = defineReceiveAction(config, "HandleBeginQuorumRequest", {
    type: "BeginQuorumRequest",
    cites: ["published.kraft-handle-begin-quorum-request", "published.kraft-transitions"],
    effect(draft, { mdest: id, msource: leader, mepoch }) {
      const server = serverIn(draft, id)
      const response = { mtype: "BeginQuorumResponse", msource: id, mdest: leader } as const
      if (mepoch < server.currentEpoch) {
        send(draft, { ...response, mepoch: server.currentEpoch, merror: "FencedLeaderEpoch" })
        return
      }
      setElectionState(server, maybeTransition(id, server as KraftServer, leader, mepoch))
      server.pendingFetch = null
      send(draft, { ...response, mepoch, merror: null })
    },
  })

  return [becomeLeader, handleBeginQuorum]
}
