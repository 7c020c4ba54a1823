import type { Action } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import { defineReceiveAction, defineServerAction } from "./define-actions.ts"
import { endOf, endOfEpoch, hasPosition, type KraftLogPosition } from "./logs.ts"
import {
  type FetchRequest,
  type FetchResponse,
  type FetchResult,
  type KraftSpecError,
  send,
  wasSent,
} from "./messages.ts"
import { isQuorum } from "./quorum.ts"
import {
  type KraftServer,
  type KraftServerId,
  type KraftSpecEntry,
  type KraftState,
  serverIds,
  serverIn,
} from "./state.ts"

/**
 * Followers fetch one record at a time, and servers respond. A response is sent only once. If an equal one was sent
 * before, the request waits until the response would be different. That rule of the TLA+ specification keeps the number
 * of states finite. Message fields have the specification's prefix `m`. A leader's `endOffset` has the log end of each
 * follower, and a follower's `pendingFetch` is the request that has no response yet.
 */
export function fetchRequestActions(config: KraftConfig): readonly Action<KraftState>[] {
  const sendRequest = defineServerAction(config, "SendFetchRequest", {
    kind: "protocol",
    cites: ["published.kraft-send-fetch-request"],
    guard(state, id) {
      const { state: role, leader, pendingFetch } = serverIn(state, id)
      return role === "Follower" && leader !== null && leader !== id && pendingFetch === null
    },
    effect(draft, id) {
      const follower = serverIn(draft, id)
      const { epoch: mlastFetchedEpoch, offset: mfetchOffset } = endOf(follower.log as readonly KraftSpecEntry[])
      const mepoch = follower.currentEpoch
      const mdest = follower.leader as number
      const request = { mtype: "FetchRequest", mepoch, mfetchOffset, mlastFetchedEpoch, msource: id, mdest } as const
      follower.pendingFetch = request
      send(draft, request)
    },
  })

  const isAccepted = ({ log }: KraftServer, request: FetchRequest): boolean =>
    config.fetchPosition === "unchecked" || hasPosition(log, positionOf(request))

  const reject = defineReceiveAction(config, "RejectFetchRequest", {
    type: "FetchRequest",
    cites: ["published.kraft-reject-fetch-request"],
    guard(state, request) {
      const server = serverIn(state, request.mdest)
      return validateFetch(server, request) !== null && !wasSent(state, buildErrorResponse(server, request))
    },
    effect: (draft, request) => send(draft, buildErrorResponse(serverIn(draft, request.mdest) as KraftServer, request)),
  })

  const diverge = defineReceiveAction(config, "DivergingFetchRequest", {
    type: "FetchRequest",
    cites: ["published.kraft-diverging-fetch-request", "published.kraft-fetch-position"],
    guard(state, request) {
      const leader = serverIn(state, request.mdest)
      if (validateFetch(leader, request) !== null || isAccepted(leader, request)) return false
      return !wasSent(state, buildDivergingResponse(leader, request))
    },
    effect: (draft, request) =>
      send(draft, buildDivergingResponse(serverIn(draft, request.mdest) as KraftServer, request)),
  })

  const accept = defineReceiveAction(config, "AcceptFetchRequest", {
    type: "FetchRequest",
    cites: ["published.kraft-accept-fetch-request", "published.kraft-high-watermark", "published.kraft-quorum"],
    guard(state, request) {
      const leader = serverIn(state, request.mdest)
      if (validateFetch(leader, request) !== null || !isAccepted(leader, request)) return false
      return !wasSent(state, buildSuccessResponse(leader, request, committedWith(leader, request)))
    },
    effect(draft, request) {
      const leader = serverIn(draft, request.mdest)
      const committed = committedWith(leader as KraftServer, request)
      // Clients get their acknowledgements. `acked` is false for a value that is written and not yet committed.
      for (const { value } of leader.log.slice(leader.highWatermark, committed))
        if (draft.acked[value] === false) draft.acked[value] = true
      leader.endOffset[request.msource] = request.mfetchOffset
      leader.highWatermark = committed
      send(draft, buildSuccessResponse(leader as KraftServer, request, committed))
    },
  })

  /** The high watermark of a leader that learns from a fetch how much the follower has. */
  const committedWith = (leader: KraftServer, { mdest, msource, mfetchOffset }: FetchRequest): number =>
    newHighWatermark(mdest, leader, { ...leader.endOffset, [msource]: mfetchOffset }, config)

  return [sendRequest, reject, diverge, accept]
}

const positionOf = ({ mlastFetchedEpoch, mfetchOffset }: FetchRequest): KraftLogPosition => ({
  epoch: mlastFetchedEpoch,
  offset: mfetchOffset,
})

/** Why a server does not serve a fetch, or null. */
function validateFetch({ state, currentEpoch }: KraftServer, { mepoch }: FetchRequest): KraftSpecError | null {
  if (state !== "Leader") return "NotLeader"
  if (mepoch === currentEpoch) return null
  return mepoch < currentEpoch ? "FencedLeaderEpoch" : "UnknownLeader"
}

const buildResponse = (
  server: KraftServer,
  request: FetchRequest,
  result: FetchResult,
  mhwm: number,
): FetchResponse => ({
  mtype: "FetchResponse",
  mepoch: server.currentEpoch,
  mleader: server.leader,
  mhwm,
  msource: request.mdest,
  mdest: request.msource,
  correlation: request,
  ...result,
})

const buildErrorResponse = (server: KraftServer, request: FetchRequest): FetchResponse =>
  buildResponse(
    server,
    request,
    { mresult: "NotOk", merror: validateFetch(server, request) as KraftSpecError },
    server.highWatermark,
  )

function buildDivergingResponse(leader: KraftServer, request: FetchRequest): FetchResponse {
  const { epoch, offset } = endOfEpoch(leader.log, request.mlastFetchedEpoch)
  const result = { mresult: "Diverging", merror: null, mdivergingEpoch: epoch, mdivergingEndOffset: offset } as const
  return buildResponse(leader, request, result, leader.highWatermark)
}

/** The next record, if there is one, and the high watermark up to there. */
function buildSuccessResponse(leader: KraftServer, request: FetchRequest, committed: number): FetchResponse {
  const next = leader.log[request.mfetchOffset]
  const mentries = next === undefined ? [] : [{ epoch: next.epoch, value: next.value }]
  return buildResponse(
    leader,
    request,
    { mresult: "Ok", merror: null, mentries },
    Math.min(committed, request.mfetchOffset + 1),
  )
}

/**
 * How many records a leader commits. It commits what a quorum has if the last of these records is of its own epoch.
 * Records of earlier epochs are only committed with such a record.
 */
function newHighWatermark(
  id: KraftServerId,
  { log, currentEpoch, highWatermark }: KraftServer,
  endOffset: KraftServer["endOffset"],
  config: KraftConfig,
): number {
  const isReplicated = (offset: number): boolean =>
    isQuorum(
      serverIds(config).filter((server) => server === id || (endOffset[server] ?? 0) >= offset),
      config,
    )
  const agreed = log.findLastIndex((_, index) => isReplicated(index + 1)) + 1
  return log[agreed - 1]?.epoch === currentEpoch ? agreed : highWatermark
}
