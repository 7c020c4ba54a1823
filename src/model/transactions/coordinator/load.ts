import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { findFirstKept } from "../../broker/sparse-log.ts"
import { type TransactionalId, type TransactionMetadata, type TxnLogEntries, transactionLog } from "../entries.ts"
import type { TransactionalState, TxnCoordinator } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { updateCoordinator } from "../versions.ts"
import { sendMarkers } from "./markers.ts"

/** The last state of each id in a coordinator's log, with its offset. */
export function readStoredStates(
  entries: TxnLogEntries,
): ReadonlyMap<TransactionalId, { state: TransactionMetadata; offset: number }> {
  const states = new Map<TransactionalId, { state: TransactionMetadata; offset: number }>()
  for (let offset = findFirstKept(entries); offset < entries.length; offset += 1) {
    const content = entries[offset]?.content
    if (content?.kind !== "state") continue
    if (content.state === null) states.delete(content.id)
    else states.set(content.id, { state: content.state, offset })
  }
  return states
}

/**
 * A new leader reads its log to the end, and not only to the high watermark. It sends the markers of every prepared transaction at
 * once (TransactionStateManager.loadTransactionsForTxnTopicPartition).
 */
export const loadCoordinator = (transactions: TransactionSetup): Action<TransactionalState> =>
  action<TransactionalState, { readonly broker: BrokerId }>("LoadCoordinator", {
    kind: "protocol",
    cites: ["transactions.coordinator", "transactions.load"],
    choices: transactions.logs.brokers.map((broker) => ({ broker })),
    guard(state, { broker }) {
      const log = state.coordinators[broker] ? null : transactions.logs.leader(state, broker, transactionLog)
      return log !== null && (log.highWatermark === log.entries.length || transactions.rules.load === "toLogEnd")
    },
    effect(draft, { broker }) {
      const log = transactions.logs.leader(draft, broker, transactionLog)
      if (log === null) return
      const stored = [...readStoredStates(transactions.logs.isPlain ? log.entries : current(log.entries))]
      const ids = Object.fromEntries(stored.map(([id, { state }]) => [id, { state, pending: null }]))
      draft.coordinators[broker] = { epoch: log.leaderEpoch, ids } as Draft<TxnCoordinator>
      updateCoordinator(draft, broker)
      for (const [id, { offset }] of stored) sendMarkers(transactions, draft, { broker, id }, offset)
    },
  })
