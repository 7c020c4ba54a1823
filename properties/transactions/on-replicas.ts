import { derived } from "../../src/engine/derived.ts"
import { budgetLeft, type Property, unless, type Where } from "../../src/engine/index.ts"
import type { AffectedRecord } from "../../src/model/broker/history.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import { offsetsLog, transactionLog } from "../../src/model/transactions/entries.ts"
import type { ReplicatedTxnState } from "../../src/model/transactions/replicated/logs.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import type { LossJudge } from "../kafka/durability.ts"
import type { KafkaClusterState } from "../kafka/stored-partitions.ts"
import { transactionProperties } from "./index.ts"
import { concernsOtherId } from "./lost-entries.ts"
import { replicaNotices } from "./notices.ts"

/** The logs without which a property holds in no partition, if they differ from the transaction coordinator's log alone. */
const essentialLogs: Readonly<Record<string, readonly PartitionName[]>> = {
  "removed-members-commit-nothing": [offsetsLog],
  "acknowledged-offsets-survive": [offsetsLog],
  "processed-once": [transactionLog, offsetsLog],
}

/** What faults have cost the logs of transactions. */
interface Damage {
  /** The entries that a disk has lost, that Kafka does not guarantee, and that a later leader lacked. */
  readonly lost: readonly AffectedRecord[]
  readonly deleted: readonly PartitionName[]
  /** The partitions of both. */
  readonly partitions: readonly PartitionName[]
}

function findDamage(transactions: TransactionSetup, mayBeLost: LossJudge, state: ReplicatedTxnState): Damage {
  const { partitions, logs } = transactions
  const lost = Object.values(state.history.affected ?? {}).filter(
    (one) =>
      one.written?.isMissed === true &&
      state.history.atRisk[`${one.topicId}/${one.partition}`] !== undefined &&
      mayBeLost(state as unknown as KafkaClusterState, one),
  )
  const hasDeleted = budgetLeft(state, "topicsDeleted") < budgetLeft(transactions, "topicsDeleted")
  const deleted = hasDeleted ? partitions.filter((partition) => logs.isDeleted?.(state, partition)) : []
  return { lost, deleted, partitions: [...new Set([...lost.map(({ partition }) => partition), ...deleted])].sort() }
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

/** Exempts a violation only in the damaged partitions, and only for the transactional ids whose entries are lost. */
function limitToIntactLogs(
  transactions: TransactionSetup,
  damageOf: (state: ReplicatedTxnState) => Damage,
  property: Property<ReplicatedTxnState>,
): Property<ReplicatedTxnState> {
  const essential = essentialLogs[property.name] ?? [transactionLog]
  const byDamage = new Map<string, Property<ReplicatedTxnState> | undefined>()
  function remainderOf(damaged: readonly PartitionName[]): Property<ReplicatedTxnState> | undefined {
    if (essential.some((log) => damaged.includes(log))) return undefined
    const key = damaged.join()
    if (!byDamage.has(key))
      byDamage.set(
        key,
        transactionProperties(without(transactions, damaged)).find(({ name }) => name === property.name),
      )
    return byDamage.get(key)
  }
  /** `check` evaluates this property, or the same one for fewer partitions. */
  function judge<P>(state: ReplicatedTxnState, whole: P, check: (one: P) => Where | null): Where | null {
    const { lost, deleted, partitions } = damageOf(state)
    if (partitions.length === 0) return check(whole)
    const where = deleted.length === 0 ? check(whole) : null
    if (where !== null && concernsOtherId(transactions, state, property.name, where, lost)) return where
    const remainder = remainderOf(partitions)
    return remainder === undefined ? null : check(remainder as P)
  }
  if (property.kind === "afterHealing")
    return { ...property, broken: (state: ReplicatedTxnState) => judge(state, property, (one) => one.broken(state)) }
  if (property.kind === "alwaysNext")
    return {
      ...property,
      broken: (before, after, step) => judge(after, property, (one) => one.broken(before, after, step)),
    }
  if (property.kind !== "always") return property
  const broken = (state: ReplicatedTxnState): Where | null => judge(state, property, (one) => one.broken(state))
  const isDamaged = (state: ReplicatedTxnState): boolean => damageOf(state).partitions.length > 0
  const { parts } = unless(property, isDamaged) as typeof property
  const afterDamage = (state: ReplicatedTxnState): Where | null => (isDamaged(state) ? broken(state) : null)
  return {
    ...property,
    broken,
    ...(parts && { parts: (initial: ReplicatedTxnState) => [...parts(initial), afterDamage] }),
  }
}

/** The properties of transactions in a cluster with replicas, if it has transactions. They rest on what replication guarantees. */
export function transactionsOnReplicas(
  transactions: TransactionSetup | null,
  mayBeLost: LossJudge,
): readonly Property<KafkaClusterState>[] {
  if (transactions === null) return []
  const damageOf = derived((state: ReplicatedTxnState) => findDamage(transactions, mayBeLost, state))
  const properties = transactionProperties(transactions).map((property) =>
    property.kind === "sometimes"
      ? property
      : {
          ...limitToIntactLogs(transactions, damageOf, property),
          says: `${property.says}. Not guaranteed where a topic is deleted or a lost disk has cost an entry of that transactional id`,
        },
  )
  return [...properties, ...replicaNotices(transactions)] as unknown as readonly Property<KafkaClusterState>[]
}
