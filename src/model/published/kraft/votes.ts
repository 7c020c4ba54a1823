import type { Action } from "../../../engine/model.ts"
import { including } from "../kafka/replica-sets.ts"
import type { KraftConfig } from "./config.ts"
import { actionOfOne, receives } from "./define-actions.ts"
import { endOf, isUpTo } from "./logs.ts"
import { type RequestVoteRequest, send, wasSent } from "./messages.ts"
import { afterAnswer, type Standing, take, unattached } from "./standing.ts"
import { type Entry, type KraftServer, type KraftState, othersThan, type ServerId, serverIn } from "./state.ts"

/** Servers stand for election, and others vote for them. */
export function voteActions(config: KraftConfig): readonly Action<KraftState>[] {
  const requestsOf = (id: ServerId, { currentEpoch, log }: KraftServer): readonly RequestVoteRequest[] => {
    const { epoch: mlastLogEpoch, offset: mlastLogOffset } = endOf(log)
    const request = { mtype: "RequestVoteRequest", mepoch: currentEpoch + 1, mlastLogEpoch, mlastLogOffset } as const
    return othersThan(config, id).map((mdest) => ({ ...request, msource: id, mdest }))
  }

  const requestVote = actionOfOne(config, "RequestVote", {
    kind: "protocol",
    cites: ["published.kraft-request-vote"],
    guard(state, id) {
      if (state.electionCtr >= config.maxElections) return false
      const server = serverIn(state, id)
      if (server.state !== "Follower" && server.state !== "Candidate" && server.state !== "Unattached") return false
      return !requestsOf(id, server).some((request) => wasSent(state, request))
    },
    effect(draft, id) {
      const server = serverIn(draft, id)
      for (const request of requestsOf(id, server as KraftServer)) send(draft, request)
      take(server, { state: "Candidate", currentEpoch: server.currentEpoch + 1, leader: null })
      server.votedFor = id
      server.votesGranted = [id]
      server.pendingFetch = null
      draft.electionCtr += 1
    },
  })

  const handleRequest = receives(config, "HandleRequestVoteRequest", {
    type: "RequestVoteRequest",
    cites: ["published.kraft-handle-request-vote-request"],
    effect(draft, { mdest: id, msource: candidate, mepoch, mlastLogEpoch, mlastLogOffset }) {
      const server = serverIn(draft, id)
      const answer = { mtype: "RequestVoteResponse", msource: id, mdest: candidate } as const
      if (mepoch < server.currentEpoch) {
        const { currentEpoch, leader } = server
        const refusal = { mleader: leader, mvoteGranted: false, merror: "FencedLeaderEpoch" } as const
        send(draft, { ...answer, mepoch: currentEpoch, ...refusal })
        return
      }
      const { state, currentEpoch, leader } = server
      const before: Standing = mepoch > currentEpoch ? unattached(mepoch) : { state, currentEpoch, leader }
      const isFree = before.state === "Unattached" || (before.state === "Voted" && server.votedFor === candidate)
      const isComplete = isUpTo(endOf(server.log as readonly Entry[]), { epoch: mlastLogEpoch, offset: mlastLogOffset })
      const isGranted = isFree && (isComplete || config.votes === "anyLog")
      const after: Standing = isGranted ? { state: "Voted", currentEpoch: mepoch, leader: null } : before
      take(server, after)
      if (isGranted) server.votedFor = candidate
      if (after.state !== state) server.pendingFetch = null
      send(draft, { ...answer, mepoch, mleader: after.leader, mvoteGranted: isGranted, merror: null })
    },
  })

  const handleResponse = receives(config, "HandleRequestVoteResponse", {
    type: "RequestVoteResponse",
    cites: ["published.kraft-handle-request-vote-response", "published.kraft-common-response"],
    guard(state, answer) {
      const server = serverIn(state, answer.mdest)
      return server.state === "Candidate" || afterAnswer(answer.mdest, server, answer) !== null
    },
    effect(draft, answer) {
      const server = serverIn(draft, answer.mdest)
      const after = afterAnswer(answer.mdest, server as KraftServer, answer)
      if (after !== null) take(server, after)
      else if (answer.mvoteGranted) server.votesGranted = including(server.votesGranted, answer.msource)
    },
  })

  return [requestVote, handleRequest, handleResponse]
}
