import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId, PartitionName } from "../../broker/ids.ts"
import type { TransactionRules } from "../config.ts"
import type { LeaderLog } from "../logs.ts"
import type { TransactionalState } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { fetchEnd, lastStableOffset, visibleWrites } from "./stable-offset.ts"

interface Leader {
  readonly partition: PartitionName
  readonly broker: BrokerId
}

/**
 * A consumer reads all that a leader gives it, from the start of the partition. What it gets is stored in
 * `history.fetched` for the properties. A read is normally one step. With an older rule it waits in `slowReads`, and
 * FinishRead then ends it at the newer high watermark.
 */
export function readActions({ logs, rules, dataPartitions }: TransactionSetup): readonly Action<TransactionalState>[] {
  const choices = dataPartitions.flatMap((partition) => logs.brokers.map((broker) => ({ partition, broker })))
  return [
    action<TransactionalState, Leader>("ReadPartition", {
      kind: "workload",
      spends: "reads",
      cites: ["transactions.last-stable-offset", "transactions.read-committed"],
      choices,
      guard: (state, { partition, broker }) => (logs.leader(state, broker, partition)?.entries.length ?? 0) > 0,
      effect(draft, { partition, broker }) {
        const log = current(logs.leader(draft, broker, partition))
        if (log === null) return
        if (readsHighWatermarkAgain(rules, log)) draft.slowReads[partition] = { broker, leaderEpoch: log.leaderEpoch }
        else noteRead(rules, draft, partition, log, fetchEnd(rules, log))
      },
    }),
    action<TransactionalState, Leader>("FinishRead", {
      kind: "protocol",
      cites: ["transactions.last-stable-offset"],
      choices,
      guard(state, { partition, broker }) {
        const read = state.slowReads[partition]
        return read?.broker === broker && read.leaderEpoch === logs.leader(state, broker, partition)?.leaderEpoch
      },
      effect(draft, { partition, broker }) {
        const log = current(logs.leader(draft, broker, partition))
        delete draft.slowReads[partition]
        if (log !== null) noteRead(rules, draft, partition, log, log.highWatermark)
      },
    }),
  ]
}

function noteRead(
  rules: TransactionRules,
  draft: Draft<TransactionalState>,
  partition: PartitionName,
  log: LeaderLog,
  end: number,
): void {
  const records = visibleWrites(rules, log, end).map(({ offset, written: { transaction, value } }) => ({
    offset,
    transaction,
    value,
  }))
  draft.history.fetched[partition] = { records, end }
}

/** KAFKA-9807. The leader has found no open transaction below the high watermark, which may rise before it reads it again. */
const readsHighWatermarkAgain = (rules: TransactionRules, log: LeaderLog): boolean =>
  rules.isolationLevel === "read_committed" &&
  lastStableOffset(log) === log.highWatermark &&
  rules.highWatermarkReads === "twice"
