import type { Model } from "../../engine/model.ts"
import { toBudgets } from "../budgets.ts"
import { withDeliveries } from "../network/prompt.ts"
import { selectPromptActions } from "../network/prompt-groups.ts"
import { inFixedOrder } from "../schedule.ts"
import { combineTimelines } from "../story-parts.ts"
import { expireOffset } from "./actions/expiry.ts"
import { type GroupsConfig, promptInGroups } from "./config.ts"
import { groupStory } from "./descriptions/index.ts"
import { beforeGroup, groupActions, groupComponents, withFirstConsumers } from "./layer.ts"
import { oneLogStorage, oneOffsetsLog } from "./one-log.ts"
import { replicatedOffsetsLog, replicatedStorage } from "./replicas.ts"
import { type Grouped, type GroupWorld, noGroupHistory } from "./state.ts"

export const groupWorld = (config: GroupsConfig): GroupWorld => ({
  config,
  log: config.group.grain === "log" ? oneOffsetsLog : replicatedOffsetsLog(config),
  names: Object.keys(config.consumers).sort(),
})

/** The model `consumer-groups`. A run begins when the first consumers have their partitions. */
export function consumerGroups(config: GroupsConfig): Model<Grouped> {
  const world = groupWorld(config)
  const storage = config.group.grain === "log" ? oneLogStorage(world) : replicatedStorage(world)
  const actions = [...storage.actions, ...inFixedOrder([...groupActions(world), expireOffset(world)], [])]
  const cold: Grouped = {
    ...storage.initial,
    ...beforeGroup(world),
    budgets: toBudgets(config.budgets),
    history: { ...(storage.initial as Partial<Grouped>).history, ...noGroupHistory },
  }
  const model: Model<Grouped> = {
    name: "consumer-groups",
    components: { ...storage.components, ...groupComponents },
    initial: withFirstConsumers(world, cold, actions),
    actions,
    story: combineTimelines(storage.story ?? {}, groupStory(world)),
    symmetry: { none: "assignors sort consumers and partitions by name" },
  }
  return withDeliveries(
    model,
    selectPromptActions(
      config.prompt.map((kind) => ({ from: null, actions: promptInGroups[kind] })),
      model,
    ),
  )
}

export { notesOnClients } from "./descriptions/notes.ts"
