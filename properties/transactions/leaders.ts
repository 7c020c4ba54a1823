import type { PartitionName } from "../../src/model/broker/ids.ts"
import {
  type TransactionalId,
  type TransactionMetadata,
  type TxnLogEntries,
  type TxnMarker,
  transactionLog,
} from "../../src/model/transactions/entries.ts"
import type { LeaderLog } from "../../src/model/transactions/logs.ts"
import { type LoggedWrite, listWrites, visibleWrites } from "../../src/model/transactions/partition/stable-offset.ts"
import type { TransactionalView } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"

/*
 * Whatever any leader has below its high watermark is committed. But a deposed leader lacks entries, and the high watermark of a new
 * one lags. So a property looks for wrong entries in the logs of all leaders, and for missing ones only in the whole log of the latest one.
 */

/** The logs of all brokers that act as the leader of a partition. */
export const leaderLogs = (
  { logs }: TransactionSetup,
  state: TransactionalView,
  partition: PartitionName,
): readonly LeaderLog[] => logs.brokers.flatMap((broker) => logs.leader(state, broker, partition) ?? [])

/** The broker that leads a partition and has no successor. */
export const latestLeader = (
  { logs }: TransactionSetup,
  state: TransactionalView,
  partition: PartitionName,
): number | undefined =>
  logs.brokers.find(
    (broker) => logs.leader(state, broker, partition) !== null && logs.isLatest(state, broker, partition),
  )

/** Its log, which has every committed entry. Null while the partition has no such leader. */
export function latestLog(
  transactions: TransactionSetup,
  state: TransactionalView,
  partition: PartitionName,
): LeaderLog | null {
  const broker = latestLeader(transactions, state, partition)
  return broker === undefined ? null : transactions.logs.leader(state, broker, partition)
}

/** The committed writes of a partition, each with its committed marker. */
export const committedWrites = (
  transactions: TransactionSetup,
  state: TransactionalView,
  partition: PartitionName,
): readonly LoggedWrite[] =>
  leaderLogs(transactions, state, partition).flatMap((log) => listWrites(log.entries, log.highWatermark))

/** The writes of a partition that consumers can read. */
export const listVisibleWrites = (
  transactions: TransactionSetup,
  state: TransactionalView,
  partition: PartitionName,
): readonly LoggedWrite[] =>
  leaderLogs(transactions, state, partition).flatMap((log) => visibleWrites(transactions.rules, log))

export const listMarkers = (entries: TxnLogEntries): readonly TxnMarker[] =>
  entries.flatMap((entry) => (entry?.content?.kind === "marker" ? [entry.content] : []))

/** All states of each id in the log of the latest coordinator, the oldest first. Null while there is none. */
export function groupStatesById(
  transactions: TransactionSetup,
  state: TransactionalView,
): ReadonlyMap<TransactionalId, readonly TransactionMetadata[]> | null {
  const log = latestLog(transactions, state, transactionLog)
  if (log === null) return null
  const states = new Map<TransactionalId, readonly TransactionMetadata[]>()
  for (const entry of log.entries) {
    const content = entry?.content
    if (content?.kind === "state" && content.state !== null)
      states.set(content.id, [...(states.get(content.id) ?? []), content.state])
  }
  return states
}
