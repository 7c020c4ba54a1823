import type { Draft } from "immer"
import type { BrokerId, PartitionName } from "../broker/ids.ts"
import type { Budgets } from "../budgets.ts"
import { upTo } from "../up-to.ts"
import type { TransactionRules } from "./config.ts"
import { type MemberOffset, offsetsLog, type TransactionalId, type TxnProtocol, type TxnResult } from "./entries.ts"
import type { TransactionLogs } from "./logs.ts"
import type { ProducerNumber, TransactionError, TxnResponse } from "./requests.ts"
import type { CallName, TransactionalState, TransactionalView } from "./state.ts"

/** The transactions of a cluster, as their actions and properties use them. */
export interface TransactionSetup {
  readonly rules: TransactionRules
  readonly logs: TransactionLogs
  /** The budgets at the start of a run. */
  readonly budgets: Budgets
  readonly producers: readonly ProducerNumber[]
  /** The producers whose consumers form the group: all or none. */
  readonly members: readonly ProducerNumber[]
  readonly ids: readonly TransactionalId[]
  /** The partitions that applications write records to. */
  readonly dataPartitions: readonly PartitionName[]
  /** Every partition that a transaction can include. */
  readonly partitions: readonly PartitionName[]
  /** The names of all requests that can be in flight, by their senders. */
  readonly calls: Readonly<Record<"producers" | "markers" | "late", readonly CallName[]>>
  /** The check of a whole group coordinator, where one takes the place of the group with one input partition. */
  readonly checkOffsets?: (
    broker: BrokerId,
    committed: MemberOffset,
    state: TransactionalView,
  ) => TransactionError | null
  /** Tells the application of such a group that its call to commit or abort has returned. */
  readonly onEnd?: (draft: Draft<TransactionalState>, producer: ProducerNumber, result: TxnResult) => void
  /** Sees each response of a server, which its receiver handles within the same step. Only the comparison with Kafka has it. */
  readonly onResponse?: (call: CallName, response: TxnResponse) => void
}

/** More late requests than these are never in flight together. */
const lateMax = 4

export const producerCall = (producer: ProducerNumber): CallName => `producer${producer}`
export const markerCall = (coordinator: BrokerId, id: TransactionalId, partition: PartitionName): CallName =>
  `marker${coordinator}/${id}/${partition}`
export const outsideCall = (number: number): CallName => `outside${number}`

export const isOutsideCall = (name: CallName): boolean => name.startsWith("outside")

export const isLateCall = (name: CallName): boolean => name.startsWith("late")

export function createTransactionSetup(
  rules: TransactionRules,
  logs: TransactionLogs,
  dataPartitions: readonly PartitionName[],
  budgets: Budgets,
): TransactionSetup {
  const { lateRequests = 0, lateMarkers = 0, failedSends = 0 } = budgets
  const producers = upTo(rules.producers.length)
  const ids = [...new Set(rules.producers.map(({ transactionalId = rules.transactionalId }) => transactionalId))]
  const members = rules.application === "none" ? [] : producers
  const partitions = members.length === 0 ? dataPartitions : [...dataPartitions, offsetsLog]
  const calls = {
    producers: producers.map(producerCall),
    markers: logs.brokers.flatMap((broker) =>
      ids.flatMap((id) => partitions.map((one) => markerCall(broker, id, one))),
    ),
    late: upTo(Math.min(lateRequests + lateMarkers + failedSends, lateMax)).map((number) => `late${number}`),
  }
  return { rules, logs, budgets, producers, members, ids, dataPartitions, partitions, calls }
}

export const idOf = ({ rules }: Pick<TransactionSetup, "rules">, producer: ProducerNumber): TransactionalId =>
  rules.producers[producer - 1]?.transactionalId ?? rules.transactionalId

/** The newest protocol that both a producer and the cluster know at the start of a run. */
export const protocolOf = ({ rules }: Pick<TransactionSetup, "rules">, producer: ProducerNumber): TxnProtocol =>
  rules.producers[producer - 1]?.protocol === "KIP-98" ? "KIP-98" : rules.version

/** The producer of the same id that starts before this one. */
export const predecessorOf = (transactions: TransactionSetup, producer: ProducerNumber): ProducerNumber | undefined =>
  upTo(producer - 1).findLast((earlier) => idOf(transactions, earlier) === idOf(transactions, producer))
