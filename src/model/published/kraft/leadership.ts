import type { Action } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import { actionOfOne, receives } from "./define-actions.ts"
import { type BeginQuorumRequest, send, wasSent } from "./messages.ts"
import { isQuorum } from "./quorum.ts"
import { afterNews, take } from "./standing.ts"
import { type KraftServer, type KraftState, noOffsets, othersThan, type ServerId, serverIn } from "./state.ts"

/** A candidate with enough votes leads, and the others learn of it. */
export function leadershipActions(config: KraftConfig): readonly Action<KraftState>[] {
  const newsOf = (id: ServerId, mepoch: number): readonly BeginQuorumRequest[] =>
    othersThan(config, id).map((mdest) => ({ mtype: "BeginQuorumRequest", mepoch, msource: id, mdest }))

  const becomeLeader = actionOfOne(config, "BecomeLeader", {
    kind: "protocol",
    cites: ["published.kraft-become-leader", "published.kraft-quorum"],
    guard(state, id) {
      const { state: role, votesGranted, currentEpoch } = serverIn(state, id)
      if (role !== "Candidate" || !isQuorum(votesGranted, config)) return false
      return !newsOf(id, currentEpoch).some((news) => wasSent(state, news))
    },
    effect(draft, id) {
      const server = serverIn(draft, id)
      server.state = "Leader"
      server.leader = id
      server.endOffset = noOffsets(config)
      for (const news of newsOf(id, server.currentEpoch)) send(draft, news)
    },
  })

  const handleNews = receives(config, "HandleBeginQuorumRequest", {
    type: "BeginQuorumRequest",
    cites: ["published.kraft-handle-begin-quorum-request", "published.kraft-transitions"],
    effect(draft, { mdest: id, msource: leader, mepoch }) {
      const server = serverIn(draft, id)
      const answer = { mtype: "BeginQuorumResponse", msource: id, mdest: leader } as const
      if (mepoch < server.currentEpoch) {
        send(draft, { ...answer, mepoch: server.currentEpoch, merror: "FencedLeaderEpoch" })
        return
      }
      take(server, afterNews(id, server as KraftServer, leader, mepoch))
      server.pendingFetch = null
      send(draft, { ...answer, mepoch, merror: null })
    },
  })

  return [becomeLeader, handleNews]
}
