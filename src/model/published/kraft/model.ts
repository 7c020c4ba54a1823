import type { Model } from "../../../engine/model.ts"
import { clientRequest } from "./clients.ts"
import type { KraftConfig } from "./config.ts"
import { kraftStory } from "./descriptions.ts"
import { fetchRequestActions } from "./fetch-requests.ts"
import { fetchResponseActions } from "./fetch-responses.ts"
import { leadershipActions } from "./leadership.ts"
import { restart } from "./restarts.ts"
import { initialKraft, type KraftState, kraftComponents } from "./state.ts"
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
  story: kraftStory,
})
