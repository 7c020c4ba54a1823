import type { Draft } from "immer"
import type { Action, Model } from "../../../engine/model.ts"
import { inStages } from "../../../engine/stages.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { withDeliveries } from "../../network/prompt.ts"
import { selectPromptActions } from "../../network/prompt-groups.ts"
import { inFixedOrder } from "../../schedule.ts"
import { transactionLog } from "../../transactions/entries.ts"
import { noTransactionHistory } from "../../transactions/history.ts"
import { beforeTransactions, transactionActions, transactionComponents } from "../../transactions/layer.ts"
import { logActions } from "../../transactions/one-log/logs.ts"
import { seenIn } from "../consumer/process.ts"
import { beforeGroup, groupActions, groupComponents, withFirstConsumers } from "../layer.ts"
import { withResignations } from "../shared-log.ts"
import { noGroupHistory } from "../state.ts"
import { applicationActions, followConsumer, rejoinInBackground, waitsWith } from "./application.ts"
import { type ExactlyOnceConfig, promptInExactlyOnce } from "./config.ts"
import { exactlyOnceStory } from "./descriptions.ts"
import { type ExactlyOnce, type ExactlyOnceWorld, exactlyOnceWorld, newApplication } from "./world.ts"

/** The application takes the place of these actions. */
const replaced = [
  "ProcessRecord",
  "AutoCommit",
  "RunSlowHandler",
  "StartProducer",
  "BeginTransaction",
  "CrashProducer",
  "ReadPartition",
  "FinishRead",
]

/** The model `exactly-once`: the models `consumer-groups` and `transactions`, joined by an application. */
export function exactlyOnce(config: ExactlyOnceConfig): Model<ExactlyOnce> {
  const world = exactlyOnceWorld(config)
  const { transactions, names } = world
  const all: readonly Action<ExactlyOnce>[] = [
    ...inApplication(world, [...groupActions(world), ...applicationActions(world), rejoinInBackground(world, config)]),
    ...transactionActions(transactions),
    ...withResignations<ExactlyOnce>(world, logActions(transactions)),
  ]
  const actions = inFixedOrder(all, []).filter(({ name }) => !replaced.includes(name))
  const empty = { leaderEpoch: 0, highWatermark: 0, entries: [] }
  const cold: ExactlyOnce = {
    ...beforeTransactions(transactions),
    ...beforeGroup(world),
    applications: Object.fromEntries(names.map((name) => [name, newApplication])),
    logs: Object.fromEntries([transactionLog, ...transactions.partitions].map((partition) => [partition, empty])),
    budgets: config.budgets,
    history: { ...noTransactionHistory, ...noGroupHistory },
  }
  const model: Model<ExactlyOnce> = {
    name: "exactly-once",
    components: { ...transactionComponents, ...groupComponents, applications: "each", logs: "each" },
    initial: withFirstConsumers(world, cold, actions),
    actions,
    story: exactlyOnceStory(world),
    symmetry: { none: "assignors sort consumers and partitions by name" },
  }
  const groups = config.prompt.map((kind) => ({ from: null, actions: promptInExactlyOnce[kind] }))
  return withDeliveries(model, selectPromptActions(groups, model))
}

interface Choice {
  readonly consumer: string
  readonly partition: PartitionName
}

/** The actions of a group whose consumers each share a thread and a process with a producer. */
function inApplication(world: ExactlyOnceWorld, actions: readonly Action<ExactlyOnce>[]): Action<ExactlyOnce>[] {
  const follow = (draft: Draft<ExactlyOnce>, consumer: string): void => followConsumer(world, draft, consumer)
  return actions.map((one) => ({
    ...one,
    guard: (state, choice: Choice) =>
      one.guard(state, choice) &&
      !waitsWith[one.name]?.(world, seenIn(world, state, choice.consumer), choice.partition),
    effect: inStages<ExactlyOnce, Partial<Choice>>((stages, choice) => {
      stages.change(one.effect, choice)
      if (choice.consumer !== undefined) stages.change(follow, choice.consumer)
    }),
  }))
}
