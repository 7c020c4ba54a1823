import type { Model } from "../../engine/model.ts"
import { toBudgets } from "../budgets.ts"
import { withDeliveries } from "../network/prompt.ts"
import { selectPromptActions } from "../network/prompt-groups.ts"
import { inFixedOrder } from "../schedule.ts"
import { combineTimelines } from "../timeline-parts.ts"
import { expireOffset } from "./actions/expiry.ts"
import { type GroupsConfig, promptInGroups } from "./config.ts"
import { createGroupTimeline } from "./descriptions/index.ts"
import { groupActions, groupComponents, initialGroupState, withFirstConsumers } from "./layer.ts"
import { oneLogStorage, oneOffsetsLog } from "./one-log.ts"
import { replicatedOffsetsLog, replicatedStorage } from "./replicas.ts"
import { type GroupModelState, type GroupSetup, noGroupHistory } from "./state.ts"

export const createGroupSetup = (config: GroupsConfig): GroupSetup => ({
  config,
  log: config.group.grain === "log" ? oneOffsetsLog : replicatedOffsetsLog(config),
  names: Object.keys(config.consumers).sort(),
})

/** The model `consumer-groups`. A run begins when the first consumers have their partitions. */
export function consumerGroups(config: GroupsConfig): Model<GroupModelState> {
  const setup = createGroupSetup(config)
  const storage = config.group.grain === "log" ? oneLogStorage(setup) : replicatedStorage(setup)
  const actions = [...storage.actions, ...inFixedOrder([...groupActions(setup), expireOffset(setup)], [])]
  const cold: GroupModelState = {
    ...storage.initial,
    ...initialGroupState(setup),
    budgets: toBudgets(config.budgets),
    history: { ...(storage.initial as Partial<GroupModelState>).history, ...noGroupHistory },
  }
  const model: Model<GroupModelState> = {
    name: "consumer-groups",
    components: { ...storage.components, ...groupComponents },
    initial: withFirstConsumers(setup, cold, actions),
    actions,
    story: combineTimelines(storage.story ?? {}, createGroupTimeline(setup)),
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

export { describeClients } from "./descriptions/notes.ts"
