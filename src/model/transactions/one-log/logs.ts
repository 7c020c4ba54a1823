/**
 * The logs of transactions without replication, which makes searches smaller. A partition is only the log of its
 * current leader. Committing is a single step, and a change of the leader may lose entries that are not committed.
 */
import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { upTo } from "../../up-to.ts"
import { type TxnLogEntry, transactionLog } from "../entries.ts"
import type { LeaderLog, TransactionLogs } from "../logs.ts"
import { forgetEndedLeaderships } from "../resignations.ts"
import type { TransactionalState } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"

/** Each partition is one log: that of its present leader, whichever broker that is. */
export interface OneLogCluster extends TransactionalState {
  readonly logs: Readonly<Record<PartitionName, LeaderLog>>
}

export const oneLog: TransactionLogs = {
  brokers: [0],
  hidesBrokers: true,
  leader: (state: Visible<OneLogCluster>, _broker, partition) => state.logs[partition] ?? null,
  isLatest: () => true,
  takesWrites: () => true,
  mayHaveMoved: (state: Visible<OneLogCluster>, partition) => (state.logs[partition]?.leaderEpoch ?? 0) > 0,
  connects: () => true,
  append(draft: Draft<OneLogCluster>, _broker, partition, batch) {
    const log = draft.logs[partition]
    const entries = batch.map((content, at) => ({
      epoch: log?.leaderEpoch,
      content,
      ...(at > 0 && { offsetDelta: at }),
    }))
    if (!log) return 0
    const firstOffset = log.entries.length
    log.entries.push(...(entries as Draft<TxnLogEntry>[]))
    return firstOffset
  },
}

interface Choice {
  readonly partition: PartitionName
}

/** The followers in sync replicate the next entry of a log. */
const commit = (name: string, partitions: readonly PartitionName[]): Action<OneLogCluster> =>
  action<OneLogCluster, Choice>(name, {
    kind: "protocol",
    cites: ["transactions.one-log"],
    choices: partitions.map((partition) => ({ partition })),
    guard: (state, { partition }) => uncommitted(state, partition) > 0,
    effect(draft, { partition }) {
      const log = draft.logs[partition]
      if (log) log.highWatermark += 1
    },
  })

const uncommitted = ({ logs }: Visible<OneLogCluster>, partition: PartitionName): number =>
  (logs[partition]?.entries.length ?? 0) - (logs[partition]?.highWatermark ?? 0)

/**
 * Before anything has happened, a new leader changes only the number of the epoch. Such changes are left out, so that
 * random runs keep theirs for the moments that matter. At the start, the coordinator's log has one record for each id,
 * from its first InitProducerId.
 */
const isInUse = ({ ids }: TransactionSetup, state: Visible<OneLogCluster>, partition: PartitionName): boolean =>
  state.issued.transactions > 0 ||
  (state.logs[partition]?.entries.length ?? 0) > (partition === transactionLog ? ids.length : 0)

/** A follower in sync becomes the leader. It lacks the last `lost` entries. The others that were not committed are still not. */
const changeLeader = (
  transactions: TransactionSetup,
  name: string,
  spends: string,
  partitions: readonly PartitionName[],
) =>
  action<OneLogCluster, Choice & { readonly lost: number }>(name, {
    kind: "fault",
    spends,
    cites: ["transactions.one-log", "transactions.coordinator"],
    choices: (state) =>
      partitions.flatMap((partition) =>
        [0, ...upTo(uncommitted(state, partition))].map((lost) => ({ partition, lost })),
      ),
    guard: (state, { partition, lost }) =>
      isInUse(transactions, state, partition) && lost <= uncommitted(state, partition),
    effect(draft, { partition, lost }) {
      const log = draft.logs[partition]
      if (!log) return
      log.leaderEpoch += 1
      log.entries.length -= lost
      forgetEndedLeaderships(transactions, draft)
    },
  })

export const logActions = (transactions: TransactionSetup): readonly Action<OneLogCluster>[] => [
  commit("CommitStateRecord", [transactionLog]),
  commit("CommitEntry", transactions.partitions),
  changeLeader(transactions, "ChangeCoordinator", "coordinatorChanges", [transactionLog]),
  changeLeader(transactions, "ChangeLeader", "leaderChanges", transactions.partitions),
]
