import type { Action } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import { defineReceiveAction } from "./define-actions.ts"
import { handleCommonResponse, type KraftElectionState, setElectionState } from "./election-state.ts"
import { truncateLog } from "./logs.ts"
import { type FetchResponse, isSameFetch } from "./messages.ts"
import { type KraftServer, type KraftSpecEntry, type KraftState, serverIn } from "./state.ts"

/** A follower processes the response to its last fetch. All other responses stay where they are. */
export function fetchResponseActions(config: KraftConfig): readonly Action<KraftState>[] {
  const succeed = defineReceiveAction(config, "HandleSuccessFetchResponse", {
    type: "FetchResponse",
    cites: ["published.kraft-handle-success-fetch-response"],
    guard: (state, response) =>
      response.mresult === "Ok" && isExpected(state, response) && findTransition(state, response) === null,
    effect(draft, response) {
      const follower = serverIn(draft, response.mdest)
      follower.highWatermark = response.mhwm
      if (response.mresult === "Ok") follower.log.push(...response.mentries)
      follower.pendingFetch = null
    },
  })

  const truncate = defineReceiveAction(config, "HandleDivergingFetchResponse", {
    type: "FetchResponse",
    cites: ["published.kraft-handle-diverging-fetch-response"],
    guard: (state, response) =>
      response.mresult === "Diverging" && isExpected(state, response) && findTransition(state, response) === null,
    effect(draft, response) {
      if (response.mresult !== "Diverging") return
      const follower = serverIn(draft, response.mdest)
      const end = { epoch: response.mdivergingEpoch, offset: response.mdivergingEndOffset }
      follower.log.length = truncateLog(follower.log as readonly KraftSpecEntry[], end).length
      follower.pendingFetch = null
    },
  })

  const fail = defineReceiveAction(config, "HandleErrorFetchResponse", {
    type: "FetchResponse",
    cites: ["published.kraft-handle-error-fetch-response", "published.kraft-common-response"],
    guard: (state, response) => isExpected(state, response) && findTransition(state, response) !== null,
    effect(draft, response) {
      const server = serverIn(draft, response.mdest)
      setElectionState(server, findTransition(draft as KraftState, response) as KraftElectionState)
      server.pendingFetch = null
    },
  })

  return [succeed, truncate, fail]
}

/** Whether a response is for the follower's outstanding fetch. `correlation` is the request that it responds to. */
const isExpected = (state: KraftState, { mdest, correlation }: FetchResponse): boolean =>
  isSameFetch(serverIn(state, mdest).pendingFetch, correlation)

/**
 * The role, epoch and leader of the follower after a response that has an error, another epoch or news of the leader.
 * Null for an ordinary response, whose records or diverging epoch are then applied.
 */
const findTransition = (state: KraftState, response: FetchResponse): KraftElectionState | null =>
  handleCommonResponse(response.mdest, serverIn(state, response.mdest) as KraftServer, response)
