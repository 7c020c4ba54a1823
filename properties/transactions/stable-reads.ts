import { alwaysNext, type Property, type Where } from "../../src/engine/index.ts"
import type { PartitionName } from "../../src/model/broker/ids.ts"
import { lastStableOffset, listWrites } from "../../src/model/transactions/partition/stable-offset.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import type { TransactionSetup } from "../../src/model/transactions/transactions.ts"
import { latestLog, listVisibleWrites } from "./leaders.ts"
import { transactionalWrite } from "./situations.ts"

export const stableReads = (transactions: TransactionSetup): Property<TransactionalState> =>
  alwaysNext<TransactionalState>({
    name: "stable-reads",
    exercisedBy: transactionalWrite(transactions),
    says: "A leader's last stable offset never decreases or exceeds its high watermark, and a record that consumers could read stays committed",
    cites: ["transactions.last-stable-offset", "transactions.read-committed"],
    broken(before, after) {
      for (const partition of transactions.dataPartitions) {
        const where =
          checkStableOffset(transactions, before, after, partition) ??
          findRetractedRecord(transactions, before, after, partition)
        if (where !== null) return { ...where, partition }
      }
      return null
    },
  })

function checkStableOffset(
  { logs }: TransactionSetup,
  before: TransactionalState,
  after: TransactionalState,
  partition: PartitionName,
): Where | null {
  for (const broker of logs.brokers) {
    const log = logs.leader(after, broker, partition)
    if (log === null) continue
    const offset = lastStableOffset(log)
    if (offset > log.highWatermark) return { what: "beyond the high watermark", offset }
    const earlier = logs.leader(before, broker, partition)
    if (earlier?.leaderEpoch === log.leaderEpoch && lastStableOffset(earlier) > offset)
      return { what: "fallen", offset }
  }
  return null
}

/** A record that a consumer has read, or could read before the step, and that the latest leader does not have as committed. */
function findRetractedRecord(
  transactions: TransactionSetup,
  before: TransactionalState,
  after: TransactionalState,
  partition: PartitionName,
): Where | null {
  const offsets = [
    ...listVisibleWrites(transactions, before, partition),
    ...(after.history.fetched[partition]?.records ?? []),
  ].map(({ offset }) => offset)
  const entries = offsets.length > 0 ? latestLog(transactions, after, partition)?.entries : undefined
  if (entries === undefined) return null
  const kept = listWrites(entries).filter(({ closed }) => closed?.result === "commit")
  const offset = offsets.find((one) => !kept.some((placed) => placed.offset === one))
  return offset === undefined ? null : { what: "taken back", offset }
}
