import { type Action, action, type Model } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import { type ActingServer, defineServerAction } from "./define-actions.ts"
import { kraftTimeline } from "./descriptions.ts"
import { setElectionState } from "./election-state.ts"
import { fetchRequestActions } from "./fetch-requests.ts"
import { fetchResponseActions } from "./fetch-responses.ts"
import { leadershipActions } from "./leadership.ts"
import { initialKraft, type KraftState, kraftComponents, noOffsets, serverIds, serverIn, valueNames } from "./state.ts"
import { serversAreAlike } from "./symmetry.ts"
import { voteActions } from "./votes.ts"

/** The published specification of the KRaft quorum, action by action: module KRaft of Vanlightly/raft-tlaplus. */
export const kraft = (config: KraftConfig): Model<KraftState> => ({
  name: "kraft/published/quorum",
  initial: initialKraft(config),
  components: kraftComponents,
  actions: [
    restart(config),
    ...voteActions(config),
    ...leadershipActions(config),
    clientRequest(config),
    ...fetchRequestActions(config),
    ...fetchResponseActions(config),
  ],
  symmetry: [serversAreAlike(config)],
  story: kraftTimeline,
})

/** A client writes a value to a leader. Nobody writes the same value again, even if it is lost. */
const clientRequest = (config: KraftConfig): Action<KraftState> =>
  action<KraftState, ActingServer & { readonly value: string }>("ClientRequest", {
    kind: "workload",
    cites: ["published.kraft-client-request"],
    choices: serverIds(config).flatMap((server) => valueNames(config).map((value) => ({ server, value }))),
    guard: (state, { server, value }) => serverIn(state, server).state === "Leader" && state.acked[value] === null,
    effect(draft, { server, value }) {
      const { log, currentEpoch: epoch } = serverIn(draft, server)
      log.push({ epoch, value })
      draft.acked[value] = false
    },
  })

/** A server restarts as a follower without a leader. It keeps its epoch, its vote and its log. */
const restart = (config: KraftConfig): Action<KraftState> =>
  defineServerAction(config, "Restart", {
    kind: "fault",
    cites: ["published.kraft-restart"],
    guard: ({ restartCtr }) => restartCtr < config.maxRestarts,
    effect(draft, id) {
      const server = serverIn(draft, id)
      setElectionState(server, { state: "Follower", currentEpoch: server.currentEpoch, leader: null })
      server.votesGranted = []
      server.endOffset = noOffsets(config)
      server.highWatermark = 0
      server.pendingFetch = null
      draft.restartCtr += 1
    },
  })
