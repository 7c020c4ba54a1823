/**
 * How a transactional producer works through a transaction. The application's writes and its final commit or abort are
 * planned when the transaction begins, unless it leaves the end open. The producer has one request in flight, and after
 * each response `sendNext` sends the next: AddPartitionsToTxn where the protocol needs it, a write, or EndTxn. The
 * `identity` of a producer is its producer id and epoch.
 */
import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { send } from "../calls.ts"
import type { TxnResult } from "../entries.ts"
import { noteOutcome } from "../history.ts"
import { endProcessing } from "../offsets/responses.ts"
import type { ProducerNumber } from "../requests.ts"
import type { TransactionalState, TxnProducer, TxnWrite } from "../state.ts"
import { idOf, producerCall, type TransactionSetup } from "../transactions.ts"
import { protocolInUse, switchProtocol, updateProducer } from "../versions.ts"

/** A new producer asks for an identity, and one that has an identity for its next epoch. */
export function initialise(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  producer: ProducerNumber,
): void {
  const own = draft.producers[producer]
  if (!own) return
  own.status = "initialising"
  if (own.identity === null) updateProducer(transactions, draft, producer)
  send(draft, producerCall(producer), {
    kind: "InitProducerId",
    producer,
    id: idOf(transactions, producer),
    identity: own.identity,
  })
}

/** How an application ends a transaction. With `open`, it decides later. */
export type PlannedEnd = TxnResult | "open"

/**
 * An application begins a transaction, in which it makes these writes one after another, and then commits or aborts.
 * While the end is `undecided`, the transaction's `result` is only a placeholder.
 */
export function begin(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  producer: ProducerNumber,
  writes: readonly TxnWrite[],
  result: PlannedEnd,
): void {
  draft.issued.transactions += 1
  const number = draft.issued.transactions
  const end = result === "open" ? { result: "abort" as const, undecided: { writesSoFar: writes.length } } : { result }
  const change: Partial<TxnProducer> = {
    status: "inTransaction",
    transaction: { number, writes, ...end, partitions: [] },
  }
  Object.assign(draft.producers[producer] ?? {}, change)
  Object.assign(draft.history.begun, { [number]: { producer, writes, called: null, hasSucceeded: false } })
  sendNext(transactions, draft, producer)
}

/** Sends the next request of a transaction. With KIP-98, a partition is added before its first record leaves. */
export function sendNext(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  producer: ProducerNumber,
): void {
  const { transaction, identity, sequences } = current(draft.producers[producer]) ?? {}
  if (!transaction || !identity) return
  const from = { producer, id: idOf(transactions, producer) }
  const protocol = protocolInUse(draft, producer)
  // If the application has already called commit, the requests to the coordinator keep the protocol of that moment.
  const { number, writes, result, partitions, committedWith = protocol } = transaction
  const [write] = writes
  if (write === undefined) {
    if (transaction.undecided) return
    noteOutcome(draft, number, { called: result })
    if (transaction.committedWith === undefined) switchProtocol(draft, producer)
    // The coordinator cannot know of a transaction without partitions.
    if (partitions.length === 0) finish(transactions, draft, producer)
    else send(draft, producerCall(producer), { kind: "EndTxn", ...from, identity, result, protocol: committedWith })
    return
  }
  const { partition, payload } = write
  const written = { ...payload, ...identity, sequence: sequences?.[partition] ?? 0, transaction: number }
  if (committedWith === "KIP-98" && !partitions.includes(partition))
    send(draft, producerCall(producer), { kind: "AddPartitionsToTxn", ...from, identity, partition })
  else send(draft, producerCall(producer), { kind: "Produce", ...from, partition, written, protocol })
}

/** The call to commit or abort returns. If the producer needs a new epoch, it does so only once it has that. */
export function finish(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  producer: ProducerNumber,
): void {
  const own = draft.producers[producer]
  if (!own) return
  if (own.needsEpoch) {
    initialise(transactions, draft, producer)
    return
  }
  if (own.transaction) noteOutcome(draft, own.transaction.number, { hasSucceeded: true })
  if (own.transaction) endProcessing(transactions, draft, producer, own.transaction.result)
  // This is the end of `initTransactions`.
  if (!own.transaction) switchProtocol(draft, producer)
  own.transaction = null
  own.status = "ready"
}
