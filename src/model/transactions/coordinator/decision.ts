import type { Rules } from "../config.ts"
import { type Identity, identityOf, type Result, type Status, type TransactionState } from "../entries.ts"
import type { IllegalTransition } from "../history.ts"
import type { Answer, TransactionError } from "../requests.ts"
import type { KnownId } from "../state.ts"

/** What a coordinator makes of a request. With `write`, the response waits until that state is committed. */
export interface Decision {
  readonly answer: Answer
  /** Null deletes the id. */
  readonly write?: TransactionState | null
  /** What changes in memory at once, whatever becomes of the write. */
  readonly remember?: Omit<KnownId, "pending">
  /** The change for which the coordinator throws an exception. */
  readonly illegal?: Omit<IllegalTransition, "id">
}

/** What a decision depends on, beside the request. */
export interface Context {
  readonly rules: Rules
  readonly known: KnownId | undefined
  /** A producer id that nobody has. */
  readonly freshId: number
}

export const refuse = (error: TransactionError): Decision => ({ answer: { error } })

/** The coordinator throws an exception instead of raising an epoch that has run out. That is fatal for the producer. */
export const overflows = ({ status, producerEpoch }: TransactionState, to: Status): Decision => ({
  ...refuse("UNKNOWN_SERVER_ERROR"),
  illegal: { from: status, to, producerEpoch: producerEpoch + 1 },
})

/** The result that a coordinator has decided on, and has yet to complete. */
export function preparedResult({ status }: TransactionState): Result | null {
  if (status === "PrepareCommit") return "commit"
  return status === "PrepareAbort" ? "abort" : null
}

/** Whether a change is pending. While markers are in flight, that is the change to a Complete state. */
export const isBusy = ({ state, pending, isStuck }: KnownId): boolean =>
  pending !== null || preparedResult(state) !== null || isStuck === true

/** The largest epoch is kept for the marker that fences the last producer of a producer id. */
export const isExhausted = ({ maxEpoch }: Rules, { producerEpoch }: Identity): boolean => producerEpoch >= maxEpoch - 1

/** The error for a request that does not name the present identity. */
export function mismatch(state: Identity, { producerId, producerEpoch }: Identity): TransactionError | null {
  if (producerId !== state.producerId) return "INVALID_PRODUCER_ID_MAPPING"
  return producerEpoch !== state.producerEpoch ? "PRODUCER_FENCED" : null
}

/** The next state of an id (TransactionMetadata.prepareTransitionTo). */
export function changedTo(state: TransactionState, change: Partial<TransactionState>): TransactionState {
  const isRotated = change.producerId !== undefined && change.producerId !== state.producerId
  return { ...state, ...change, previousId: isRotated ? state.producerId : null }
}

/** The identity of a producer once its prepared transaction is complete. */
export const identityAfter = (prepared: TransactionState): Identity =>
  prepared.nextId === null ? identityOf(prepared) : { producerId: prepared.nextId, producerEpoch: 0 }

/** The state once all markers are written (TransactionMetadata.prepareComplete). */
export const completed = (prepared: TransactionState): TransactionState =>
  changedTo(prepared, {
    ...identityAfter(prepared),
    status: prepared.status === "PrepareCommit" ? "CompleteCommit" : "CompleteAbort",
    partitions: [],
    nextId: null,
  })
