import type { Model } from "../../../../engine/model.ts"
import { excluding } from "../replica-sets.ts"
import { replicaIds } from "../state.ts"
import type { AsyncIsrConfig } from "./config.ts"
import { asyncControllerActions } from "./controller.ts"
import { createAsyncIsrTimeline } from "./descriptions.ts"
import { asyncLeaderActions } from "./leader.ts"
import { type AsyncIsrState, asyncIsrComponents, followersAreAlike, initialAsyncIsr, theLeader } from "./state.ts"

/**
 * AsyncIsr: the leader sends ISR changes to the controller instead of writing them to ZooKeeper. This became KIP-497.
 */
export function asyncIsr(config: AsyncIsrConfig): Model<AsyncIsrState> {
  const followers = excluding(replicaIds(config.replicas), theLeader)
  return {
    name: "kafka/published/async-isr",
    initial: initialAsyncIsr(config),
    components: asyncIsrComponents,
    actions: [...asyncControllerActions(config, followers), ...asyncLeaderActions(config, followers)],
    symmetry: [followersAreAlike(followers)],
    story: createAsyncIsrTimeline(config),
  }
}
