import type { TransactionRules } from "../config.ts"
import {
  identityOf,
  type ProducerIdAndEpoch,
  type TransactionMetadata,
  type TxnProtocol,
  type TxnResult,
  type TxnStatus,
} from "../entries.ts"
import type { IllegalTransition } from "../history.ts"
import type { TransactionError, TxnResponse } from "../requests.ts"
import type { CachedTransaction } from "../state.ts"

/** What a coordinator makes of a request. With `write`, the response waits until that state is committed. */
export interface TxnDecision {
  readonly answer: TxnResponse
  /** Null deletes the id. */
  readonly write?: TransactionMetadata | null
  /** What changes in memory at once, whatever becomes of the write. */
  readonly remember?: Omit<CachedTransaction, "pending">
  /** The change for which the coordinator throws an exception. */
  readonly illegal?: Omit<IllegalTransition, "id">
}

/** What a decision depends on, beside the request. */
export interface TxnDecisionContext {
  readonly rules: TransactionRules
  /** The protocol of the coordinator's own aborts. */
  readonly protocol: TxnProtocol
  readonly known: CachedTransaction | undefined
  /** A producer id that nobody has. */
  readonly freshId: number
}

export const refuse = (error: TransactionError): TxnDecision => ({ answer: { error } })

/** The coordinator throws an exception instead of raising an epoch that has run out. That is fatal for the producer. */
export const failEpochOverflow = ({ status, producerEpoch }: TransactionMetadata, to: TxnStatus): TxnDecision => ({
  ...refuse("UNKNOWN_SERVER_ERROR"),
  illegal: { from: status, to, producerEpoch: producerEpoch + 1 },
})

/** The result that a coordinator has decided on, and has yet to complete. */
export function preparedResult({ status }: TransactionMetadata): TxnResult | null {
  if (status === "PrepareCommit") return "commit"
  return status === "PrepareAbort" ? "abort" : null
}

/**
 * Whether a change is pending. While markers are in flight, that is the change to a Complete state. `isStuck` marks a
 * failed write that the coordinator has not dropped.
 */
export const isBusy = ({ state, pending, isStuck }: CachedTransaction): boolean =>
  pending !== null || preparedResult(state) !== null || isStuck === true

/** The largest epoch is kept for the marker that fences the last producer of a producer id. */
export const isExhausted = ({ maxEpoch }: TransactionRules, { producerEpoch }: ProducerIdAndEpoch): boolean =>
  producerEpoch >= maxEpoch - 1

/** The error for a request that does not name the present identity. */
export function checkIdentity(
  state: ProducerIdAndEpoch,
  { producerId, producerEpoch }: ProducerIdAndEpoch,
): TransactionError | null {
  if (producerId !== state.producerId) return "INVALID_PRODUCER_ID_MAPPING"
  return producerEpoch !== state.producerEpoch ? "PRODUCER_FENCED" : null
}

/** The next state of an id (TransactionMetadata.prepareTransitionTo). */
export function transitionTo(state: TransactionMetadata, change: Partial<TransactionMetadata>): TransactionMetadata {
  const isRotated = change.producerId !== undefined && change.producerId !== state.producerId
  return { ...state, ...change, previousId: isRotated ? state.producerId : null }
}

/**
 * The identity of a producer once its prepared transaction is complete. `nextId` is its new producer id, which is set
 * only if the epochs of the old one have run out.
 */
export const identityAfter = (prepared: TransactionMetadata): ProducerIdAndEpoch =>
  prepared.nextId === null ? identityOf(prepared) : { producerId: prepared.nextId, producerEpoch: 0 }

/** The state once all markers are written (TransactionMetadata.prepareComplete). */
export const prepareComplete = (prepared: TransactionMetadata): TransactionMetadata =>
  transitionTo(prepared, {
    ...identityAfter(prepared),
    status: prepared.status === "PrepareCommit" ? "CompleteCommit" : "CompleteAbort",
    partitions: [],
    nextId: null,
  })
