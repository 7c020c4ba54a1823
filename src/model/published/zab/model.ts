import type { Model } from "../../../engine/model.ts"
import { broadcastActions } from "./broadcast.ts"
import type { ZabConfig } from "./config.ts"
import { zabTimeline } from "./descriptions.ts"
import { discoveryActions } from "./discovery.ts"
import { electionActions } from "./election.ts"
import { faultActions } from "./faults.ts"
import { initialZab, type ZabState, zabComponents } from "./state.ts"
import { serversAreAlike } from "./symmetry.ts"
import { synchronisationActions } from "./synchronisation.ts"
import { filterNonexistentMessage } from "./unexpected-messages.ts"

/**
 * The published specification of Zab, action by action: module Zab of Disalg-ICS-NJU/zookeeper-tla-spec. Its authors
 * are not those of Zab.
 */
export const zab = (config: ZabConfig): Model<ZabState> => ({
  name: "zookeeper/published",
  initial: initialZab(config),
  components: zabComponents,
  actions: [
    ...electionActions(config),
    ...faultActions(config),
    ...discoveryActions(config),
    ...synchronisationActions(config),
    ...broadcastActions(config),
    filterNonexistentMessage(config),
  ],
  symmetry: [serversAreAlike(config)],
  story: zabTimeline,
})
