import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import type { Visible } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { offsetsLog, type Result } from "../../transactions/entries.ts"
import type { Logs } from "../../transactions/logs.ts"
import { type OneLogCluster, oneLog } from "../../transactions/one-log/logs.ts"
import type { ProducerNumber } from "../../transactions/requests.ts"
import { type Transactions, transactionsFrom } from "../../transactions/transactions.ts"
import { viewAt } from "../actions/runtime.ts"
import { type OffsetsLogContent, type PendingCommit, replayRecord } from "../coordinator/records.ts"
import { checkPendingCommit } from "../coordinator/runtime.ts"
import { offsetsLogIn } from "../shared-log.ts"
import type { Grouped, GroupWorld } from "../state.ts"
import { type ExactlyOnceConfig, groupPart, transactionPart } from "./config.ts"

/** The partition that gets one output for each input record. */
export const outputLog: PartitionName = "output-0"

/** What joins the consumer and the producer of one instance. */
export interface Application {
  /** What `groupMetadata()` returns. A consumer that has lost its membership still returns the last one. */
  readonly metadata: { readonly memberId: string; readonly generation: number }
  /** The transaction for the record that it has polled. */
  readonly transaction: "open" | Result | null
  /** Whether its last transaction was aborted. */
  readonly hasAborted: boolean
}

export const newApplication: Application = {
  metadata: { memberId: "", generation: -1 },
  transaction: null,
  hasAborted: false,
}

export type ExactlyOnce = Grouped & OneLogCluster & { readonly applications: Readonly<Record<string, Application>> }

export interface ExactlyOnceWorld extends GroupWorld {
  readonly transactions: Transactions
}

export const producerOf = ({ names }: GroupWorld, consumer: string): ProducerNumber => names.indexOf(consumer) + 1

/** Transactions write to `__consumer_offsets` through the group coordinator, whose memory follows its log. */
const logs: Logs = {
  ...oneLog,
  takesWrites: (state: Visible<ExactlyOnce>, broker, partition) =>
    partition !== offsetsLog || state.groupCoordinators[broker] !== null,
  append(draft: Draft<ExactlyOnce>, broker, partition, batch) {
    const coordinator = partition === offsetsLog && draft.groupCoordinators[broker]
    if (coordinator)
      Object.assign(coordinator, {
        groups: (batch as OffsetsLogContent[]).reduce(replayRecord, current(coordinator.groups)),
      })
    return oneLog.append(draft, broker, partition, batch)
  },
}

/** A group and transactions that share `__consumer_offsets`. */
export function exactlyOnceWorld(config: ExactlyOnceConfig): ExactlyOnceWorld {
  const names = Object.keys(config.consumers).sort()
  const requireStable = config.transactions.pendingOffsets === "awaited"
  const group: GroupWorld = { config: groupPart(config), log: offsetsLogIn(oneLog), names, requireStable }
  const transactions: Transactions = {
    ...transactionsFrom(transactionPart(config), logs, [outputLog], config.budgets),
    members: [],
    checkOffsets: (broker, committed, state) =>
      checkPendingCommit(viewAt(group, state as ExactlyOnce, broker), committed as PendingCommit),
    onEnd: (draft, producer, transaction) =>
      Object.assign((draft as Draft<ExactlyOnce>).applications[names[producer - 1] ?? ""] ?? {}, { transaction }),
  }
  return { ...group, transactions }
}
