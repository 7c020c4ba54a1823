import type { Draft } from "immer"
import type { BrokerId, PartitionName } from "../broker/ids.ts"
import { retry } from "./calls.ts"
import { transactionLog } from "./entries.ts"
import { outlivesLeadership } from "./offsets/responses.ts"
import type { TransactionalState } from "./state.ts"
import type { TransactionSetup } from "./transactions.ts"

/**
 * Drops what brokers had in memory as leaders in an epoch that has ended for them. The senders of their requests try again. Every
 * step that can end a leadership must call this (TransactionCoordinator.onResignation).
 */
export function forgetEndedLeaderships(transactions: TransactionSetup, draft: Draft<TransactionalState>): void {
  const { logs, calls } = transactions
  const hasEnded = (broker: BrokerId, partition: PartitionName, epoch: number): boolean =>
    logs.leader(draft, broker, partition)?.leaderEpoch !== epoch
  const resigned = logs.brokers.filter((broker) => {
    const epoch = draft.coordinators[broker]?.epoch
    return epoch !== undefined && hasEnded(broker, transactionLog, epoch)
  })
  for (const broker of resigned) draft.coordinators[broker] = null
  for (const [key, { broker, partition, leaderEpoch }] of Object.entries(draft.verifications))
    if (hasEnded(broker, partition, leaderEpoch)) delete draft.verifications[key]
  // A call is a request without a response yet, and `atLeader` or `atCoordinator` is the broker that holds it. The
  // markers of a resigned coordinator are dropped, because its successor sends those of every prepared transaction.
  for (const name of [...calls.producers, ...calls.markers, ...calls.late]) {
    const call = draft.calls[name]
    if (!call || outlivesLeadership(transactions, draft, call)) continue
    const { request, atLeader, atCoordinator } = call
    if (request.kind === "WriteTxnMarkers" && calls.markers.includes(name) && resigned.includes(request.coordinator))
      draft.calls[name] = null
    else if (atCoordinator !== null && resigned.includes(atCoordinator)) retry(draft, name)
    else if (atLeader && "partition" in request && hasEnded(atLeader.broker, request.partition, atLeader.leaderEpoch))
      retry(draft, name, "NOT_LEADER")
  }
}
