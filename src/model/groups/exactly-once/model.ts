/**
 * Builds the model that combines consumer groups with transactions. An application connects the two: it consumes
 * records as a member of the group, and writes its output and its offsets in a transaction.
 */
import type { Draft } from "immer"
import type { Action, Model } from "../../../engine/model.ts"
import { inStages } from "../../../engine/stages.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { withDeliveries } from "../../network/prompt.ts"
import { selectPromptActions } from "../../network/prompt-groups.ts"
import { inFixedOrder } from "../../schedule.ts"
import { transactionLog } from "../../transactions/entries.ts"
import { noTransactionHistory } from "../../transactions/history.ts"
import { initialTransactionState, transactionActions, transactionComponents } from "../../transactions/layer.ts"
import { logActions } from "../../transactions/one-log/logs.ts"
import { viewConsumer } from "../consumer/process.ts"
import { groupActions, groupComponents, initialGroupState, withFirstConsumers } from "../layer.ts"
import { withResignations } from "../shared-log.ts"
import { noGroupHistory } from "../state.ts"
import { applicationActions, followConsumer, rejoinInBackground, waitConditions } from "./application.ts"
import { type ExactlyOnceConfig, promptInExactlyOnce } from "./config.ts"
import { createExactlyOnceTimeline } from "./descriptions.ts"
import { createExactlyOnceSetup, type ExactlyOnceSetup, type ExactlyOnceState, newApplication } from "./setup.ts"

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
export function exactlyOnce(config: ExactlyOnceConfig): Model<ExactlyOnceState> {
  const setup = createExactlyOnceSetup(config)
  const { transactions, names } = setup
  const all: readonly Action<ExactlyOnceState>[] = [
    ...bindToApplication(setup, [
      ...groupActions(setup),
      ...applicationActions(setup),
      rejoinInBackground(setup, config),
    ]),
    ...transactionActions(transactions),
    ...withResignations<ExactlyOnceState>(setup, logActions(transactions)),
  ]
  const actions = inFixedOrder(all, []).filter(({ name }) => !replaced.includes(name))
  const empty = { leaderEpoch: 0, highWatermark: 0, entries: [] }
  const cold: ExactlyOnceState = {
    ...initialTransactionState(transactions),
    ...initialGroupState(setup),
    applications: Object.fromEntries(names.map((name) => [name, newApplication])),
    logs: Object.fromEntries([transactionLog, ...transactions.partitions].map((partition) => [partition, empty])),
    budgets: transactions.budgets,
    history: { ...noTransactionHistory, ...noGroupHistory },
  }
  const model: Model<ExactlyOnceState> = {
    name: "exactly-once",
    components: { ...transactionComponents, ...groupComponents, applications: "each", logs: "each" },
    initial: withFirstConsumers(setup, cold, actions),
    actions,
    story: createExactlyOnceTimeline(setup),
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
function bindToApplication(
  setup: ExactlyOnceSetup,
  actions: readonly Action<ExactlyOnceState>[],
): Action<ExactlyOnceState>[] {
  const follow = (draft: Draft<ExactlyOnceState>, consumer: string): void => followConsumer(setup, draft, consumer)
  return actions.map((one) => ({
    ...one,
    guard: (state, choice: Choice) =>
      one.guard(state, choice) &&
      !waitConditions[one.name]?.(setup, viewConsumer(setup, state, choice.consumer), choice.partition),
    effect: inStages<ExactlyOnceState, Partial<Choice>>((stages, choice) => {
      stages.change(one.effect, choice)
      if (choice.consumer !== undefined) stages.change(follow, choice.consumer)
    }),
  }))
}
