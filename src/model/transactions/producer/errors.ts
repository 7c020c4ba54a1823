import type { Draft } from "immer"
import type { TransactionRules } from "../config.ts"
import { noteError } from "../history.ts"
import { isMemberError } from "../offsets/responses.ts"
import type { CoordinatorRequest, ProducerNumber, TransactionError, TxnProduce } from "../requests.ts"
import type { TransactionalState, TransactionalView, TxnCall, TxnProducer } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { protocolInUse } from "../versions.ts"
import { sendNext } from "./next-request.ts"

/* What a producer and its application do after an error (TransactionManager.maybeTransitionToErrorState and the handlers). */

export type TxnProducerRequest = CoordinatorRequest | TxnProduce

/** A producer that has ended. It keeps nothing, so that states differ less. */
export const inactiveProducer = (status: "absent" | "failed" | "crashed"): TxnProducer => ({
  status,
  identity: null,
  sequences: {},
  transaction: null,
  needsEpoch: false,
})

const fatalForRecords: readonly TransactionError[] = ["INVALID_PRODUCER_ID_MAPPING", "UNSUPPORTED_VERSION"]

/** A rejected record calls for an abort, even if its epoch is old. So does an offset that the group rejects. Other errors are fatal. */
export function receiveError(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  request: TxnProducerRequest,
  error: TransactionError,
): void {
  const { rules } = transactions
  const { producer } = request
  const isRecord = request.kind === "Produce" && request.written.kind === "record"
  noteError(transactions, draft, request, error)
  if (isMemberError(error)) abort(transactions, draft, producer)
  else if (isRecord && !fatalForRecords.includes(error) && !failsOnOldEpoch(rules, error))
    failRecord(transactions, draft, producer)
  else if (recoversFromUnknownId(rules, request, error)) abortForNewId(transactions, draft, producer)
  else fail(draft, producer)
}

/** The producer itself rejects its next record. */
export function refuseRecord(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  producer: ProducerNumber,
): void {
  if (ignoresRefusal(transactions.rules)) skipRecord(transactions, draft, producer)
  else failSend(transactions, draft, producer)
}

/** The producer stops waiting for a record that may still be appended. */
export function giveUpRecord(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  call: TxnCall<TxnProduce>,
): void {
  const { producer } = call.request
  if (cannotRaiseEpoch(transactions, draft, producer)) giveUpInSameEpoch(transactions, draft, call)
  else failSend(transactions, draft, producer)
}

/** A leader has rejected a record. A producer whose application has already called commit asks for no new epoch. */
function failRecord(transactions: TransactionSetup, draft: Draft<TransactionalState>, producer: ProducerNumber): void {
  if (draft.producers[producer]?.transaction?.committedWith) abort(transactions, draft, producer)
  else failSend(transactions, draft, producer)
}

/**
 * After a failed send the application can only abort. A producer of KIP-98 then needs a new epoch for its sequence
 * numbers. `needsEpoch` makes it send InitProducerId after the abort.
 */
function failSend(transactions: TransactionSetup, draft: Draft<TransactionalState>, producer: ProducerNumber): void {
  const own = draft.producers[producer]
  if (own && protocolInUse(draft, producer) === "KIP-98" && !cannotRaiseEpoch(transactions, draft, producer))
    own.needsEpoch = true
  abort(transactions, draft, producer)
}

/**
 * The application drops its remaining `writes` and aborts, whatever it had planned. So the transaction loses the marks
 * that its end was still open (`undecided`), or that commit was already called (`committedWith`).
 */
function abort(transactions: TransactionSetup, draft: Draft<TransactionalState>, producer: ProducerNumber): void {
  const transaction = draft.producers[producer]?.transaction
  Object.assign(transaction ?? {}, { writes: [], result: "abort" })
  if (transaction?.undecided) delete transaction.undecided
  if (transaction?.committedWith) delete transaction.committedWith
  sendNext(transactions, draft, producer)
}

function fail(draft: Draft<TransactionalState>, producer: ProducerNumber): void {
  draft.producers[producer] = inactiveProducer("failed") as Draft<TxnProducer>
}

/** Before KIP-360 a producer could not get its next epoch after a failed send. */
const cannotRaiseEpoch = ({ rules }: TransactionSetup, state: TransactionalView, producer: ProducerNumber): boolean =>
  protocolInUse(state, producer) === "KIP-98" && rules.epochAfterFailure === "kept"

/** The record's sequence number is used up. If the record was being retried, the producer fails (Sender.runOnce). */
function giveUpInSameEpoch(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  call: TxnCall<TxnProduce>,
): void {
  const { producer, partition, written } = call.request
  Object.assign(draft.producers[producer]?.sequences ?? {}, { [partition]: written.sequence + 1 })
  if (call.wasSent) fail(draft, producer)
  else abort(transactions, draft, producer)
}

/** Before KIP-588 INVALID_PRODUCER_EPOCH for a record was fatal, and the producer did not try to abort. */
const failsOnOldEpoch = (rules: TransactionRules, error: TransactionError): boolean =>
  error === "INVALID_PRODUCER_EPOCH" && rules.oldEpochError === "fatal"

/** An older rule: after INVALID_PRODUCER_ID_MAPPING the producer aborts and gets a new producer id (KAFKA-18019). */
const recoversFromUnknownId = (
  rules: TransactionRules,
  { kind }: TxnProducerRequest,
  error: TransactionError,
): boolean =>
  error === "INVALID_PRODUCER_ID_MAPPING" && kind !== "InitProducerId" && rules.unknownIdError === "abortable"

/** The abort sends no EndTxn, but InitProducerId. */
function abortForNewId(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  producer: ProducerNumber,
): void {
  const own = draft.producers[producer]
  if (!own?.transaction) return
  own.transaction.partitions = []
  own.needsEpoch = true
  abort(transactions, draft, producer)
}

/** An older rule: a transaction can commit although the producer has rejected one of its records (KAFKA-9279). */
const ignoresRefusal = (rules: TransactionRules): boolean => rules.refusedRecord === "ignored"

function skipRecord(transactions: TransactionSetup, draft: Draft<TransactionalState>, producer: ProducerNumber): void {
  const transaction = draft.producers[producer]?.transaction
  if (transaction) transaction.writes = transaction.writes.slice(1)
  sendNext(transactions, draft, producer)
}
