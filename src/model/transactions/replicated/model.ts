/**
 * Adds transactions to a cluster with KRaft or ZooKeeper: their state, their actions and their part of the timeline.
 * The coordinator's log and the partitions that transactions write to are ordinary replicated partitions of that
 * cluster.
 */

import type { Draft } from "immer"
import type { Action, Model } from "../../../engine/model.ts"
import { inStages } from "../../../engine/stages.ts"
import { checkpointActions } from "../../broker/actions/brokers/checkpoints.ts"
import { clientActions } from "../../broker/actions/clients/index.ts"
import { replicationActions } from "../../broker/actions/replication/index.ts"
import { type DataPlane, initialTopics, type Kafka, type StoredMetadata } from "../../broker/index.ts"
import { listPartitionNames } from "../../broker/partition-ids.ts"
import { toBudgets } from "../../budgets.ts"
import { inFixedOrder } from "../../schedule.ts"
import type { TransactionRules } from "../config.ts"
import { noTransactionHistory } from "../history.ts"
import {
  initialTransactionState,
  promptActions,
  transactionActions,
  transactionComponents,
  withFirstProducers,
} from "../layer.ts"
import { forgetEndedLeaderships } from "../resignations.ts"
import { createTransactionSetup, type TransactionSetup } from "../transactions.ts"
import { dataPartitionsMax, type ReplicatedConfig } from "./config.ts"
import { deletedTopicActions } from "./deleted-topics.ts"
import { createReplicatedTimeline } from "./descriptions.ts"
import { originalTopics, type ReplicatedTxnState, replicaLogs } from "./logs.ts"

/** What is handled at once, for each value of `prompt` that transactions add. */
export const promptInTransactions = {
  answers: [{ from: null, actions: promptActions.answers }],
  verification: [{ from: null, actions: promptActions.verification }],
} as const

/** The transactions of a cluster whose controller keeps the metadata that `metadataOf` finds. */
export function replicatedTransactions<S extends DataPlane>(
  kafka: Kafka,
  rules: TransactionRules & { readonly dataPartitions?: readonly string[] | undefined },
  budgets: ReplicatedConfig["budgets"],
  metadataOf: (state: S) => StoredMetadata,
  startOf: () => S,
): TransactionSetup {
  const dataPartitions = initialTopics(kafka)
    .filter(({ topic }) => kafka.userTopics.includes(topic))
    .flatMap((one) => listPartitionNames(one.topic, one))
    .filter((partition) => rules.dataPartitions?.includes(partition) ?? true)
    .slice(0, dataPartitionsMax)
  return createTransactionSetup(
    rules,
    replicaLogs(kafka, metadataOf, originalTopics(kafka), startOf),
    dataPartitions,
    toBudgets(budgets),
  )
}

/**
 * Adds transactions to a cluster that starts cold. The first producers get their ids while the cluster comes to rest.
 * So `withFirstProducers` gets no actions to run, and only sends their requests.
 */
export function withTransactions<S extends DataPlane>(
  cluster: Model<S>,
  kafka: Kafka,
  transactions: TransactionSetup | null,
): Model<S> {
  if (transactions === null) return cluster
  const { initial, actions, components, story, ...rest } = cluster as unknown as Model<ReplicatedTxnState>
  const cold = {
    ...initial,
    ...initialTransactionState(transactions),
    history: { ...initial.history, ...noTransactionHistory },
  }
  const own = [
    ...(transactionActions(transactions) as readonly Action<ReplicatedTxnState>[]),
    ...deletedTopicActions(transactions, kafka),
  ]
  const model: Model<ReplicatedTxnState> = {
    ...rest,
    components: { ...components, ...transactionComponents },
    ...(story && { story: createReplicatedTimeline(transactions, story) }),
    initial: withFirstProducers(transactions, cold, []),
    actions: [...withResignations(transactions, kafka, actions), ...inFixedOrder(own, [])],
  }
  return model as unknown as Model<S>
}

/**
 * The model without the application's offset fetch, for computing the start state. So the application reads its first
 * input only in the run itself.
 */
export const beforeInput = <S extends object>(model: Model<S>): Model<S> => ({
  ...model,
  actions: model.actions.filter(({ name }) => name !== "FetchOffset"),
})

/**
 * Extends the cluster's actions so that a broker drops its transaction state in the step that ends its leadership. The
 * actions of clients, fetches and checkpoints cannot end a leadership, so they stay as they are.
 */
function withResignations(
  transactions: TransactionSetup,
  kafka: Kafka,
  actions: readonly Action<ReplicatedTxnState>[],
): readonly Action<ReplicatedTxnState>[] {
  const harmless = [...clientActions(kafka), ...replicationActions(kafka), ...checkpointActions(kafka)]
  const forget = (draft: Draft<ReplicatedTxnState>): void => forgetEndedLeaderships(transactions, draft)
  return actions.map((one) =>
    harmless.some(({ name }) => name === one.name)
      ? one
      : {
          ...one,
          effect: inStages<ReplicatedTxnState, unknown>((stages, choice) => {
            stages.change(one.effect, choice)
            stages.change(forget, null)
          }),
        },
  )
}
