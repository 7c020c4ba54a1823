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

/** A published specification: the common actions, and those in which this one differs. */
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
