/**
 * The history of a run with transactions: what applications have tried and what they were told. The actions record it
 * through the `note…` functions, so that properties can check it.
 */
import type { Draft } from "immer"
import type { PartitionName } from "../broker/ids.ts"
import type { TransactionRules } from "./config.ts"
import {
  type ProducerIdAndEpoch,
  type TransactionalId,
  type TransactionMetadata,
  type TxnResult,
  type TxnStatus,
  transactionLog,
} from "./entries.ts"
import { type InputGroupHistory, noGroupHistory } from "./group/state.ts"
import type { TransactionLogs } from "./logs.ts"
import type { CoordinatorRequest, ProducerNumber, TransactionError, TxnProduce, TxnRequest } from "./requests.ts"
import type { TransactionalState, TxnWrite } from "./state.ts"

/** A transaction as its application has seen it. */
export interface BegunTransaction {
  readonly producer: ProducerNumber
  /** All that the application means to write. */
  readonly writes: readonly TxnWrite[]
  /** What it has called, and whether that has returned with success. */
  readonly called: TxnResult | null
  readonly hasSucceeded: boolean
}

/** A change of a coordinator's log that a producer caused after a later one of its id had been initialised. */
export interface FencedWrite {
  readonly producer: ProducerNumber
  readonly request: TxnRequest["kind"]
  readonly status: TxnStatus
  /** Where the record is in the log. It may never be committed. */
  readonly offset: number
  readonly leaderEpoch: number
}

/** A change of an id that Kafka's coordinator would reject with an IllegalStateException. `Dead` deletes the id. */
export interface IllegalTransition {
  readonly id: TransactionalId
  readonly from: TxnStatus
  readonly to: TxnStatus | "Dead"
  readonly producerEpoch: number
}

/** The moment at which a producer got an error. */
export interface ErrorContext {
  readonly request: TxnRequest["kind"]
  /** The logs that the request depends on, and that a deposed leader was still serving. */
  readonly deposed: readonly PartitionName[]
}

/** Facts that no process knows. They are recorded for the properties. Guards and choices never read them. */
export interface TransactionHistory {
  /** By the number of the transaction. */
  readonly begun: Readonly<Record<number, BegunTransaction>>
  /** The producers of each id, in the order of their first identities. A deposed coordinator can answer late. */
  readonly initialised: Readonly<Record<TransactionalId, readonly ProducerNumber[]>>
  /** Every identity that each producer has been given. */
  readonly identities: Readonly<Record<ProducerNumber, readonly ProducerIdAndEpoch[]>>
  readonly fencedWrites: readonly FencedWrite[]
  readonly illegalTransition: IllegalTransition | null
  /** The last error that has made each producer abort or fail. */
  readonly producerErrors: Readonly<Record<ProducerNumber, TransactionError>>
  /** The context of each of those errors. Absent without replicas, where no deposed leader responds. */
  readonly errorContexts?: Readonly<Record<ProducerNumber, ErrorContext>>
  /** A producer whose old epoch a leader has answered with another error than INVALID_PRODUCER_EPOCH. */
  readonly misled?: { readonly producer: ProducerNumber; readonly error: TransactionError }
  /** The timeouts and expiries so far, each as `budget/id`. Absent with a single transactional id, where the budgets show them. */
  readonly faultsOfIds?: readonly string[]
  /** The offsets of the records that a consumer has last read from the start of each partition, and where that read ended. */
  readonly fetched: Readonly<Record<PartitionName, FetchedTxnRecords>>
  readonly group: InputGroupHistory
}

export interface FetchedTxnRecords {
  readonly records: readonly { readonly offset: number; readonly transaction: number; readonly value: number }[]
  readonly end: number
}

export const noTransactionHistory: TransactionHistory = {
  begun: {},
  initialised: {},
  identities: {},
  fencedWrites: [],
  illegalTransition: null,
  producerErrors: {},
  fetched: {},
  group: noGroupHistory,
}

type HistoryDraft = Pick<Draft<TransactionalState>, "history">

export function noteIdentity(
  { history }: HistoryDraft,
  producer: ProducerNumber,
  id: TransactionalId,
  given: ProducerIdAndEpoch,
): void {
  history.identities[producer] = [...(history.identities[producer] ?? []), given]
  const order = history.initialised[id] ?? []
  if (order.includes(producer)) return
  const later = order.filter((other) => isAfter(history.identities[other]?.[0] ?? given, given))
  history.initialised[id] = [...order.filter((other) => !later.includes(other)), producer, ...later]
}

const isAfter = (one: ProducerIdAndEpoch, other: ProducerIdAndEpoch): boolean =>
  one.producerId === other.producerId ? one.producerEpoch > other.producerEpoch : one.producerId > other.producerId

/**
 * Records the error that a producer has got, and which of the logs behind its request a deposed leader was serving.
 * That must be recorded now, because a deposed leader soon resigns. Only replicated logs, which have `hasKeptLeader`,
 * can have one.
 */
export function noteError(
  { logs }: { readonly logs: TransactionLogs },
  draft: Draft<TransactionalState>,
  request: CoordinatorRequest | TxnProduce,
  error: TransactionError,
): void {
  const { history } = draft
  history.producerErrors[request.producer] = error
  if (logs.hasKeptLeader === undefined) return
  const deposed = [transactionLog, ...(request.kind === "Produce" ? [request.partition] : [])].filter((partition) =>
    logs.brokers.some((one) => logs.leader(draft, one, partition) !== null && !logs.isLatest(draft, one, partition)),
  )
  history.errorContexts ??= {}
  history.errorContexts[request.producer] = { request: request.kind, deposed }
}

export function noteRefusalOfFenced(
  { history }: HistoryDraft,
  producer: ProducerNumber,
  error: TransactionError,
): void {
  if (error !== "INVALID_PRODUCER_EPOCH") history.misled = { producer, error }
}

export function noteFaultOfId({ history }: HistoryDraft, budget: string, id: TransactionalId): void {
  history.faultsOfIds = [...new Set([...(history.faultsOfIds ?? []), `${budget}/${id}`])].sort()
}

/** Notes what has become of a transaction. */
export function noteOutcome({ history }: HistoryDraft, transaction: number, outcome: Partial<BegunTransaction>): void {
  Object.assign(history.begun[transaction] ?? {}, outcome)
}

/**
 * Records a coordinator's write as a `FencedWrite` if its producer is not the latest one of its transactional id. A
 * first InitProducerId is left out: it names no identity, so no coordinator can tell whose it is.
 */
export function noteWrite(
  { history }: HistoryDraft,
  request: TxnRequest,
  write: Omit<FencedWrite, "producer" | "request">,
): void {
  if (request.kind === "WriteTxnMarkers" || (request.kind === "InitProducerId" && request.identity === null)) return
  if (history.initialised[request.id]?.at(-1) === request.producer) return
  history.fencedWrites.push({ producer: request.producer, request: request.kind, ...write })
}

const idle: readonly TxnStatus[] = ["Empty", "CompleteCommit", "CompleteAbort"]

/** TransactionState.VALID_PREVIOUS_STATES. The model goes from Ongoing to PrepareAbort without PrepareEpochFence. */
const validPrevious: Readonly<Record<IllegalTransition["to"], readonly TxnStatus[]>> = {
  Empty: idle,
  Ongoing: [...idle, "Ongoing"],
  PrepareCommit: ["Ongoing"],
  PrepareAbort: [...idle, "Ongoing"],
  CompleteCommit: ["PrepareCommit"],
  CompleteAbort: ["PrepareAbort"],
  Dead: idle,
}

/** Notes a change of a coordinator's memory if it is illegal. Its log cannot show that, since it also holds writes that have failed. */
export function noteTransition(
  { history }: HistoryDraft,
  { maxEpoch }: TransactionRules,
  id: TransactionalId,
  before: TransactionMetadata | undefined,
  next: TransactionMetadata | null,
): void {
  const from = before?.status ?? "Empty"
  const to = next?.status ?? "Dead"
  const producerEpoch = next?.producerEpoch ?? 0
  if (!validPrevious[to].includes(from) || producerEpoch > maxEpoch)
    history.illegalTransition = { id, from, to, producerEpoch }
}
