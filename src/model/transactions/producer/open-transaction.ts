// The calls of an interactive application, whose transaction stays open between them.
//
// They add no behaviour of a producer. It sends the same requests as for a transaction that was planned with all its records and its
// result, and only pauses between them.

import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import type { PartitionName } from "../../broker/ids.ts"
import { isInteractive } from "../config.ts"
import type { TxnResult } from "../entries.ts"
import type { ProducerNumber } from "../requests.ts"
import type { TransactionalState, TransactionalView } from "../state.ts"
import { producerCall, type TransactionSetup } from "../transactions.ts"
import { sendNext } from "./next-request.ts"

interface Choice {
  readonly producer: ProducerNumber
}

/**
 * An automatic offset commit uses the call of the producer, so the application waits for its response. Returns whether
 * the application can make its next call. A transaction is `undecided` until commit or abort is called.
 */
function awaitsApplication(state: TransactionalView, { producer }: Choice): boolean {
  const transaction = state.producers[producer]?.transaction
  return transaction?.undecided !== undefined && state.calls[producerCall(producer)]?.request.kind !== "OffsetCommit"
}

export function openTransactionActions(transactions: TransactionSetup): readonly Action<TransactionalState>[] {
  if (!isInteractive(transactions.rules)) return []
  const each = transactions.producers.map((producer) => ({ producer }))
  /** A producer that waits for a response continues when it has that. */
  function resume(draft: Draft<TransactionalState>, producer: ProducerNumber): void {
    if (!draft.calls[producerCall(producer)]) sendNext(transactions, draft, producer)
  }
  function decide(draft: Draft<TransactionalState>, producer: ProducerNumber, result: TxnResult): void {
    const transaction = draft.producers[producer]?.transaction
    if (!transaction) return
    transaction.result = result
    delete transaction.undecided
    resume(draft, producer)
  }
  return [
    action<TransactionalState, Choice & { readonly partition: PartitionName }>("SendRecord", {
      kind: "workload",
      spends: "records",
      cites: ["transactions.producer"],
      choices: each.flatMap((one) => transactions.dataPartitions.map((partition) => ({ ...one, partition }))),
      guard: awaitsApplication,
      effect(draft, { producer, partition }) {
        const transaction = draft.producers[producer]?.transaction
        const begun = draft.history.begun[transaction?.number ?? 0]
        if (!transaction?.undecided || !begun) return
        const value = transaction.undecided.writesSoFar + 1
        const write = { partition, payload: { kind: "record" as const, value } }
        transaction.undecided = { writesSoFar: value }
        transaction.writes = [...transaction.writes, write]
        begun.writes = [...begun.writes, write]
        resume(draft, producer)
      },
    }),
    // It counts as healing, because liveness properties may assume that no application leaves a transaction open forever.
    action<TransactionalState, Choice>("CommitTransaction", {
      kind: "healing",
      cites: ["transactions.producer"],
      choices: each,
      guard: awaitsApplication,
      effect: (draft, { producer }) => decide(draft, producer, "commit"),
    }),
    action<TransactionalState, Choice>("AbortTransaction", {
      kind: "workload",
      spends: "applicationAborts",
      cites: ["transactions.producer"],
      choices: each,
      guard: awaitsApplication,
      effect: (draft, { producer }) => decide(draft, producer, "abort"),
    }),
  ]
}
