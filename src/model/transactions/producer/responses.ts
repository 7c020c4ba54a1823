import type { Draft } from "immer"
import type { PartitionName } from "../../broker/ids.ts"
import { noteIdentity } from "../history.ts"
import type { TxnResponse } from "../requests.ts"
import type { TransactionalState, TxnProducer } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { receiveError, type TxnProducerRequest } from "./errors.ts"
import { finish, sendNext } from "./next-request.ts"

/**
 * A producer receives a response, and its application continues (the handlers of TransactionManager). The transaction's
 * `writes` are those without an acknowledgement yet. `sendNext` sends the next request, and `finish` returns from the
 * application's call, after an InitProducerId if the producer `needsEpoch`.
 */
export function receiveResponse(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  request: TxnProducerRequest,
  response: TxnResponse,
): void {
  const { producer } = request
  const own = draft.producers[producer]
  if (!own || own.status === "crashed") return
  if (request.kind === "Produce") includePartition(own, request.partition)
  if (response.error !== null) {
    receiveError(transactions, draft, request, response.error)
    return
  }
  if (response.identity !== undefined) {
    Object.assign(own, { identity: response.identity, sequences: {}, needsEpoch: false })
    noteIdentity(draft, producer, request.id, response.identity)
  }
  if (request.kind === "AddPartitionsToTxn") includePartition(own, request.partition)
  if (request.kind === "Produce") {
    own.sequences[request.partition] = request.written.sequence + 1
    if (own.transaction) own.transaction.writes = own.transaction.writes.slice(1)
  }
  if (request.kind === "EndTxn" && raisesOwnEpoch(transactions, request)) own.needsEpoch = true
  if (request.kind === "EndTxn" || request.kind === "InitProducerId") finish(transactions, draft, producer)
  else sendNext(transactions, draft, producer)
}

/** From now on the coordinator may know of the transaction, so that it needs an EndTxn. */
export function includePartition({ transaction }: Draft<TxnProducer>, partition: PartitionName): void {
  if (transaction && !transaction.partitions.includes(partition))
    transaction.partitions = [...transaction.partitions, partition].sort()
}

/** An unreleased fix: a KIP-98 producer asks for its next epoch after every transaction. */
const raisesOwnEpoch = ({ rules }: TransactionSetup, { protocol }: { readonly protocol: string }): boolean =>
  protocol === "KIP-98" && rules.epochAfterTransaction === "raised"
