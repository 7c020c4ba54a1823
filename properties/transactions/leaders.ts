import type { PartitionName } from "../../src/model/broker/ids.ts"
import {
  type Entries,
  type Marker,
  type TransactionalId,
  type TransactionState,
  transactionLog,
} from "../../src/model/transactions/entries.ts"
import type { LeaderLog } from "../../src/model/transactions/logs.ts"
import { type Placed, visibleWrites, writesIn } from "../../src/model/transactions/partition/stable-offset.ts"
import type { View } from "../../src/model/transactions/state.ts"
import type { Transactions } from "../../src/model/transactions/transactions.ts"

/*
 * Whatever any leader has below its high watermark is committed. But a deposed leader lacks entries, and the high watermark of a new
 * one lags. So a property looks for wrong entries in the logs of all leaders, and for missing ones only in the whole log of the latest one.
 */

/** The logs of all brokers that act as the leader of a partition. */
export const leaderLogs = ({ logs }: Transactions, state: View, partition: PartitionName): readonly LeaderLog[] =>
  logs.brokers.flatMap((broker) => logs.leader(state, broker, partition) ?? [])

/** The broker that leads a partition and has no successor. */
export const latestLeader = ({ logs }: Transactions, state: View, partition: PartitionName): number | undefined =>
  logs.brokers.find(
    (broker) => logs.leader(state, broker, partition) !== null && logs.isLatest(state, broker, partition),
  )

/** Its log, which has every committed entry. Null while the partition has no such leader. */
export function latestLog(transactions: Transactions, state: View, partition: PartitionName): LeaderLog | null {
  const broker = latestLeader(transactions, state, partition)
  return broker === undefined ? null : transactions.logs.leader(state, broker, partition)
}

/** The committed writes of a partition, each with its committed marker. */
export const committedWrites = (transactions: Transactions, state: View, partition: PartitionName): readonly Placed[] =>
  leaderLogs(transactions, state, partition).flatMap((log) => writesIn(log.entries, log.highWatermark))

/** The writes of a partition that consumers can read. */
export const visibleIn = (transactions: Transactions, state: View, partition: PartitionName): readonly Placed[] =>
  leaderLogs(transactions, state, partition).flatMap((log) => visibleWrites(transactions.rules, log))

export const markersIn = (entries: Entries): readonly Marker[] =>
  entries.flatMap((entry) => (entry?.content?.kind === "marker" ? [entry.content] : []))

/** All states of each id in the log of the latest coordinator, the oldest first. Null while there is none. */
export function statesById(
  transactions: Transactions,
  state: View,
): ReadonlyMap<TransactionalId, readonly TransactionState[]> | null {
  const log = latestLog(transactions, state, transactionLog)
  if (log === null) return null
  const states = new Map<TransactionalId, readonly TransactionState[]>()
  for (const entry of log.entries) {
    const content = entry?.content
    if (content?.kind === "state" && content.state !== null)
      states.set(content.id, [...(states.get(content.id) ?? []), content.state])
  }
  return states
}
