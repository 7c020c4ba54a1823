import type { Action } from "../../../engine/model.ts"
import { including } from "../kafka/replica-sets.ts"
import type { KraftConfig } from "./config.ts"
import { defineReceiveAction, defineServerAction } from "./define-actions.ts"
import { handleCommonResponse, type KraftElectionState, setElectionState, unattached } from "./election-state.ts"
import { endOf, isUpTo } from "./logs.ts"
import { type RequestVoteRequest, send, wasSent } from "./messages.ts"
import {
  type KraftServer,
  type KraftServerId,
  type KraftSpecEntry,
  type KraftState,
  othersThan,
  serverIn,
} from "./state.ts"

/**
 * Servers stand for election, and others vote for them. `Unattached` is the role of a server that has neither voted nor
 * learned of a leader in its epoch. Message fields have the prefix `m` of the TLA+ specification.
 */
export function voteActions(config: KraftConfig): readonly Action<KraftState>[] {
  const buildVoteRequests = (id: KraftServerId, { currentEpoch, log }: KraftServer): readonly RequestVoteRequest[] => {
    const { epoch: mlastLogEpoch, offset: mlastLogOffset } = endOf(log)
    const request = { mtype: "RequestVoteRequest", mepoch: currentEpoch + 1, mlastLogEpoch, mlastLogOffset } as const
    return othersThan(config, id).map((mdest) => ({ ...request, msource: id, mdest }))
  }

  const requestVote = defineServerAction(config, "RequestVote", {
    kind: "protocol",
    cites: ["published.kraft-request-vote"],
    guard(state, id) {
      if (state.electionCtr >= config.maxElections) return false
      const server = serverIn(state, id)
      if (server.state !== "Follower" && server.state !== "Candidate" && server.state !== "Unattached") return false
      return !buildVoteRequests(id, server).some((request) => wasSent(state, request))
    },
    effect(draft, id) {
      const server = serverIn(draft, id)
      for (const request of buildVoteRequests(id, server as KraftServer)) send(draft, request)
      setElectionState(server, { state: "Candidate", currentEpoch: server.currentEpoch + 1, leader: null })
      server.votedFor = id
      server.votesGranted = [id]
      server.pendingFetch = null
      draft.electionCtr += 1
    },
  })

  const handleRequest = defineReceiveAction(config, "HandleRequestVoteRequest", {
    type: "RequestVoteRequest",
    cites: ["published.kraft-handle-request-vote-request"],
    effect(draft, { mdest: id, msource: candidate, mepoch, mlastLogEpoch, mlastLogOffset }) {
      const server = serverIn(draft, id)
      const response = { mtype: "RequestVoteResponse", msource: id, mdest: candidate } as const
      if (mepoch < server.currentEpoch) {
        const { currentEpoch, leader } = server
        const refusal = { mleader: leader, mvoteGranted: false, merror: "FencedLeaderEpoch" } as const
        send(draft, { ...response, mepoch: currentEpoch, ...refusal })
        return
      }
      const { state, currentEpoch, leader } = server
      const before: KraftElectionState = mepoch > currentEpoch ? unattached(mepoch) : { state, currentEpoch, leader }
      const isFree = before.state === "Unattached" || (before.state === "Voted" && server.votedFor === candidate)
      const isComplete = isUpTo(endOf(server.log as readonly KraftSpecEntry[]), {
        epoch: mlastLogEpoch,
        offset: mlastLogOffset,
      })
      const isGranted = isFree && (isComplete || config.votes === "anyLog")
      const after: KraftElectionState = isGranted ? { state: "Voted", currentEpoch: mepoch, leader: null } : before
      setElectionState(server, after)
      if (isGranted) server.votedFor = candidate
      if (after.state !== state) server.pendingFetch = null
      send(draft, { ...response, mepoch, mleader: after.leader, mvoteGranted: isGranted, merror: null })
    },
  })

  const handleResponse = defineReceiveAction(config, "HandleRequestVoteResponse", {
    type: "RequestVoteResponse",
    cites: ["published.kraft-handle-request-vote-response", "published.kraft-common-response"],
    guard(state, response) {
      const server = serverIn(state, response.mdest)
      return server.state === "Candidate" || handleCommonResponse(response.mdest, server, response) !== null
    },
    effect(draft, response) {
      const server = serverIn(draft, response.mdest)
      // A stale response, a later epoch, an error or news of a leader decides the next role. Only otherwise does the
      // vote count.
      const after = handleCommonResponse(response.mdest, server as KraftServer, response)
      if (after !== null) setElectionState(server, after)
      else if (response.mvoteGranted) server.votesGranted = including(server.votesGranted, response.msource)
    },
  })

  return [requestVote, handleRequest, handleResponse]
}
