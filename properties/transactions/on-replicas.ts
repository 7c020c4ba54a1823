import { derived } from "../../src/engine/derived.ts"
import { budgetLeft, type Property, unless, type Where } from "../../src/engine/index.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import { offsetsLog, transactionLog } from "../../src/model/transactions/entries.ts"
import type { ReplicatedTxnState } from "../../src/model/transactions/replicated/logs.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import type { KafkaClusterState } from "../kafka/stored-partitions.ts"
import { transactionProperties } from "./index.ts"
import { replicaNotices } from "./notices.ts"

/** The logs without which a property holds in no partition, if they differ from the transaction coordinator's log alone. */
const essentialLogs: Readonly<Record<string, readonly PartitionName[]>> = {
  "removed-members-commit-nothing": [offsetsLog],
  "acknowledged-offsets-survive": [offsetsLog],
  "processed-once": [transactionLog, offsetsLog],
}

/** The partitions of transactions in which an in-sync replica has lost data, or whose topic is deleted. */
function listDamagedPartitions(transactions: TransactionSetup, state: ReplicatedTxnState): readonly PartitionName[] {
  const { partitions, logs } = transactions
  const lost = Object.keys(state.history.atRisk)
    .map((key) => key.slice(key.indexOf("/") + 1))
    .filter((partition) => partition === transactionLog || partitions.includes(partition))
  return budgetLeft(state, "topicsDeleted") < budgetLeft(transactions, "topicsDeleted")
    ? [...lost, ...partitions.filter((partition) => logs.isDeleted?.(state, partition))]
    : lost
}

/** The same transactions, in which the damaged partitions have no leader. */
const without = (transactions: TransactionSetup, damaged: readonly PartitionName[]): TransactionSetup => ({
  ...transactions,
  partitions: transactions.partitions.filter((partition) => !damaged.includes(partition)),
  logs: {
    ...transactions.logs,
    leader: (state, broker, partition) =>
      damaged.includes(partition) ? null : transactions.logs.leader(state, broker, partition),
  },
})

/** Checks a property only where replication has kept its guarantee. */
function limitToIntactLogs(
  transactions: TransactionSetup,
  damageOf: (state: ReplicatedTxnState) => readonly PartitionName[],
  property: Property<ReplicatedTxnState>,
): Property<ReplicatedTxnState> {
  const whole = unless(property, (state) => damageOf(state).length > 0)
  const essential = essentialLogs[property.name] ?? [transactionLog]
  const byDamage = new Map<string, Property<ReplicatedTxnState> | undefined>()
  const remainderIn = (state: ReplicatedTxnState): Property<ReplicatedTxnState> | undefined => {
    const damaged = damageOf(state)
    if (damaged.length === 0 || essential.some((log) => damaged.includes(log))) return undefined
    const key = damaged.join()
    if (!byDamage.has(key))
      byDamage.set(
        key,
        transactionProperties(without(transactions, damaged)).find(({ name }) => name === property.name),
      )
    return byDamage.get(key)
  }
  if (whole.kind === "afterHealing")
    return {
      ...whole,
      broken: (state: ReplicatedTxnState) => ((remainderIn(state) ?? whole) as typeof whole).broken(state),
    }
  if (whole.kind === "alwaysNext")
    return {
      ...whole,
      broken: (before, after, step) => ((remainderIn(after) ?? whole) as typeof whole).broken(before, after, step),
    }
  if (whole.kind !== "always") return whole
  const { broken, parts } = whole
  const inRemainder = (state: ReplicatedTxnState): Where | null =>
    (remainderIn(state) as typeof whole | undefined)?.broken(state) ?? null
  return {
    ...whole,
    broken: (state: ReplicatedTxnState) => broken(state) ?? inRemainder(state),
    ...(parts && { parts: (initial: ReplicatedTxnState) => [...parts(initial), inRemainder] }),
  }
}

/** The properties of transactions in a cluster with replicas, if it has transactions. They rest on what replication guarantees. */
export function transactionsOnReplicas(transactions: TransactionSetup | null): readonly Property<KafkaClusterState>[] {
  if (transactions === null) return []
  const damageOf = derived((state: ReplicatedTxnState) => listDamagedPartitions(transactions, state))
  const properties = transactionProperties(transactions).map((property) =>
    property.kind === "sometimes"
      ? property
      : {
          ...limitToIntactLogs(transactions, damageOf, property),
          says: `${property.says}. Not guaranteed where a topic is deleted or an in-sync replica lost data on disk`,
        },
  )
  return [...properties, ...replicaNotices(transactions)] as unknown as readonly Property<KafkaClusterState>[]
}
