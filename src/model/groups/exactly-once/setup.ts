import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import type { Visible } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { toBudgets } from "../../budgets.ts"
import { offsetsLog, type TxnResult } from "../../transactions/entries.ts"
import type { TransactionLogs } from "../../transactions/logs.ts"
import { type OneLogCluster, oneLog } from "../../transactions/one-log/logs.ts"
import type { ProducerNumber } from "../../transactions/requests.ts"
import { createTransactionSetup, type TransactionSetup } from "../../transactions/transactions.ts"
import { createShardView } from "../actions/runtime.ts"
import { type OffsetsLogContent, type PendingCommit, replayRecord } from "../coordinator/records.ts"
import { checkPendingCommit } from "../coordinator/runtime.ts"
import { createOffsetsLog } from "../shared-log.ts"
import type { GroupModelState, GroupSetup } from "../state.ts"
import { type ExactlyOnceConfig, toGroupsConfig, toTransactionRules } from "./config.ts"

/** The partition that gets one output for each input record. */
export const outputLog: PartitionName = "output-0"

/** What joins the consumer and the producer of one instance. */
export interface ExactlyOnceApplication {
  /** What `groupMetadata()` returns. A consumer that has lost its membership still returns the last one. */
  readonly metadata: { readonly memberId: string; readonly generation: number }
  /** The transaction for the record that it has polled. */
  readonly transaction: "open" | TxnResult | null
  /** Whether its last transaction was aborted. */
  readonly hasAborted: boolean
}

export const newApplication: ExactlyOnceApplication = {
  metadata: { memberId: "", generation: -1 },
  transaction: null,
  hasAborted: false,
}

export type ExactlyOnceState = GroupModelState &
  OneLogCluster & { readonly applications: Readonly<Record<string, ExactlyOnceApplication>> }

export interface ExactlyOnceSetup extends GroupSetup {
  readonly transactions: TransactionSetup
}

export const producerOf = ({ names }: GroupSetup, consumer: string): ProducerNumber => names.indexOf(consumer) + 1

/** Transactions write to `__consumer_offsets` through the group coordinator, whose memory follows its log. */
const logs: TransactionLogs = {
  ...oneLog,
  takesWrites: (state: Visible<ExactlyOnceState>, broker, partition) =>
    partition !== offsetsLog || state.groupCoordinators[broker] !== null,
  append(draft: Draft<ExactlyOnceState>, broker, partition, batch) {
    const coordinator = partition === offsetsLog && draft.groupCoordinators[broker]
    if (coordinator)
      Object.assign(coordinator, {
        groups: (batch as OffsetsLogContent[]).reduce(replayRecord, current(coordinator.groups)),
      })
    return oneLog.append(draft, broker, partition, batch)
  },
}

/**
 * A group and transactions that share `__consumer_offsets`. The empty `members` turns off the simplified group of the
 * transactions model. In its place, `checkOffsets` asks this group's coordinator about each TxnOffsetCommit, and
 * `onEnd` tells the application how its transaction has ended.
 */
export function createExactlyOnceSetup(config: ExactlyOnceConfig): ExactlyOnceSetup {
  const names = Object.keys(config.consumers).sort()
  const requireStable = config.transactions.pendingOffsets === "awaited"
  const group: GroupSetup = { config: toGroupsConfig(config), log: createOffsetsLog(oneLog), names, requireStable }
  const transactions: TransactionSetup = {
    ...createTransactionSetup(toTransactionRules(config), logs, [outputLog], toBudgets(config.budgets)),
    members: [],
    checkOffsets: (broker, committed, state) =>
      checkPendingCommit(createShardView(group, state as ExactlyOnceState, broker), committed as PendingCommit),
    onEnd: (draft, producer, transaction) =>
      Object.assign((draft as Draft<ExactlyOnceState>).applications[names[producer - 1] ?? ""] ?? {}, { transaction }),
  }
  return { ...group, transactions }
}
