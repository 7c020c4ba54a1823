/**
 * How the transaction coordinator decides on EndTxn. With KIP-98 the producer keeps its epoch. With KIP-890 the end of
 * each transaction bumps the epoch, and the response tells the producer the new one. The functions only return a
 * decision: the response, and the state to write to the log before that response is sent.
 */
import { identityOf, type TransactionMetadata, type TxnResult, type TxnStatus } from "../entries.ts"
import { type EndTxn, success } from "../requests.ts"
import type { CachedTransaction } from "../state.ts"
import {
  checkIdentity,
  failEpochOverflow,
  identityAfter,
  isBusy,
  isExhausted,
  preparedResult,
  refuse,
  type TxnDecision,
  type TxnDecisionContext,
  transitionTo,
} from "./decision.ts"

const prepareOf = (result: TxnResult): TxnStatus => (result === "commit" ? "PrepareCommit" : "PrepareAbort")
const completeOf = (result: TxnResult): TxnStatus => (result === "commit" ? "CompleteCommit" : "CompleteAbort")

/** The producer has its response once the decision is committed, and so before any marker is written. */
export function endTxn(context: TxnDecisionContext, request: EndTxn): TxnDecision {
  if (context.known === undefined) return refuse("INVALID_PRODUCER_ID_MAPPING")
  return request.protocol === "KIP-98"
    ? endInSameEpoch(context.known, request)
    : endInNextEpoch(context, context.known, request)
}

/**
 * EndTxn with KIP-98. The epoch stays the same, so the coordinator cannot tell a late request for an earlier
 * transaction from one for the open transaction (TransactionCoordinator.endTransactionWithTV1).
 */
function endInSameEpoch(known: CachedTransaction, { identity, result }: EndTxn): TxnDecision {
  const { state } = known
  const error = checkIdentity(state, identity)
  if (error !== null) return refuse(error)
  if (isBusy(known)) return refuse("CONCURRENT_TRANSACTIONS")
  if (state.status === "Ongoing")
    return { answer: success, write: transitionTo(state, { status: prepareOf(result), protocol: "KIP-98" }) }
  return state.status === completeOf(result) ? { answer: success } : refuse("INVALID_TXN_STATE")
}

/** EndTxn with KIP-890 (TransactionCoordinator.endTransaction). */
function endInNextEpoch(context: TxnDecisionContext, known: CachedTransaction, request: EndTxn): TxnDecision {
  const { rules } = context
  const { state } = known
  if (isBusy(known))
    return refuse(isFencedEarly(context, state, request) ? "PRODUCER_FENCED" : "CONCURRENT_TRANSACTIONS")
  if (isRetry(context, state, request))
    return state.status === completeOf(request.result)
      ? { answer: { error: null, identity: identityOf(state) } }
      : refuse(fencesLateCommit(context, request) ? "PRODUCER_FENCED" : "INVALID_TXN_STATE")
  const error = checkIdentity(state, request.identity)
  if (error !== null) return refuse(error)
  // A producer may abort without knowing whether one of its records has started a transaction.
  if (state.status !== "Ongoing" && request.result === "commit") return refuse("INVALID_TXN_STATE")
  if (state.producerEpoch === rules.maxEpoch && (request.result === "commit" || rules.abortAtMaxEpoch === "fails"))
    return failEpochOverflow(state, prepareOf(request.result))
  const write = prepareInNextEpoch(context, state, request.result)
  return { answer: { error: null, identity: identityAfter(write) }, write }
}

/**
 * A request with the identity before the present one counts as a retry of the request that ended the last transaction.
 * If the epochs ran out in that request, the earlier identity is the last usable epoch of `previousId`.
 */
function isRetry({ rules }: TxnDecisionContext, state: TransactionMetadata, { identity }: EndTxn): boolean {
  if (state.status !== "CompleteCommit" && state.status !== "CompleteAbort") return false
  const isOneBelow = identity.producerId === state.producerId && identity.producerEpoch + 1 === state.producerEpoch
  const isBeforeRotation = identity.producerId === state.previousId && identity.producerEpoch === rules.maxEpoch - 1
  return (isOneBelow || isBeforeRotation) && (state.protocol === "KIP-890" || rules.endTxnRetry === "anyRaise")
}

/** The markers have the next epoch of the old producer id, also if a new one follows (TransactionMetadata.prepareAbortOrCommit). */
export const prepareInNextEpoch = (
  { rules, freshId }: TxnDecisionContext,
  state: TransactionMetadata,
  result: TxnResult,
): TransactionMetadata =>
  transitionTo(state, {
    status: prepareOf(result),
    protocol: "KIP-890",
    producerEpoch: Math.min(state.producerEpoch + 1, rules.maxEpoch),
    lastEpoch: state.producerEpoch,
    nextId: isExhausted(rules, state) ? freshId : null,
  })

/** A mutant: while markers are in flight, every EndTxn except a retry of the last one counts as fenced. */
const isFencedEarly = ({ rules }: TxnDecisionContext, state: TransactionMetadata, { identity }: EndTxn): boolean =>
  preparedResult(state) !== null &&
  identity.producerEpoch + 1 !== state.producerEpoch &&
  rules.endTxnWhilePrepared === "epochChecked"

/** An older rule: a commit of a transaction that the coordinator has aborted gets PRODUCER_FENCED (KAFKA-20785). */
const fencesLateCommit = ({ rules }: TxnDecisionContext, { result }: EndTxn): boolean =>
  result === "commit" && rules.commitAfterAbort === "fenced"
