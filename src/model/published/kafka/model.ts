import type { Action, Model } from "../../../engine/model.ts"
import type { PublishedConfig } from "./config.ts"
import { controllerActions } from "./controller.ts"
import { publishedTimeline } from "./descriptions.ts"
import { becomeLeader, leaderWrite } from "./leader.ts"
import {
  initialPartition,
  listChoices,
  type PublishedState,
  publishedComponents,
  type ReplicationChoices,
} from "./state.ts"
import { replicasAreAlike } from "./symmetry.ts"

/**
 * Builds the port of one TLA+ specification of hachikuji/kafka-specification. All share the controller's actions,
 * BecomeLeader and LeaderWrite. `differing` adds the actions in which this specification differs from the others.
 */
export function createPublishedModel(
  name: string,
  config: PublishedConfig,
  differing: (choices: ReplicationChoices) => readonly Action<PublishedState>[],
): Model<PublishedState> {
  const choices = listChoices(config)
  return {
    name,
    initial: initialPartition(config),
    components: publishedComponents,
    actions: [
      ...controllerActions(config, choices),
      becomeLeader(choices),
      leaderWrite(config, choices),
      ...differing(choices),
    ],
    symmetry: [replicasAreAlike(choices.replicas)],
    story: publishedTimeline,
  }
}
