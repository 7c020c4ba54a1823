// When the steps of transactions happen in a settled run.
//
// The model's producers keep no metadata, and its coordinators have no clock. So this file says what real ones would do
// in time: a request reaches the present leader, and a timeout expires for a producer or a consumer that is gone, but
// never for one that runs.

import type { Step } from "../../engine/index.ts"
import { offsetsLog, transactionLog } from "../../model/transactions/entries.ts"
import type { TxnRequest } from "../../model/transactions/requests.ts"
import { producerCall } from "../../model/transactions/transactions.ts"
import type { WantedChoice } from "../language/vocabulary.ts"
import type { KafkaDraft } from "./kafka-arguments.ts"
import {
  explainOutage,
  findActingLeader,
  hasTransactionEvents,
  stateOf,
  type TransactionalCluster,
} from "./kafka-transactions-state.ts"

const atCoordinator = ["HandleInitProducerId", "HandleAddPartitions", "HandleEndTxn", "VerifyPartition"]
const atLeader = ["ReceiveRecord", "AppendMarker"]
const atGroupCoordinator = ["HandleOffsetCommit", "FetchOffset", "LearnAssignment"]

/** The steps of a producer's own request. The markers of a transaction follow after its response. */
const requestActions: readonly string[] = [
  ...atCoordinator,
  ...["ReceiveRecord", "HandleOffsetCommit", "ApplyTransactionState", "AppendVerifiedRecord", "AcknowledgeAppend"],
]

/** Lets a producer's call get as far as it can. If it has to wait for an unavailable partition, a note says so. */
export function awaitResponse(draft: KafkaDraft, producer: number): void {
  const findRequest = (state: object): TxnRequest | undefined =>
    (state as TransactionalCluster).calls[producerCall(producer)]?.request
  draft.runRequest({ first: requestActions, until: (state) => findRequest(state) === undefined })
  const request = findRequest(draft.state)
  const obstacle = request && explainWait(stateOf(draft), request)
  if (obstacle !== undefined) draft.notes.push(`producer ${producer} waits, because ${obstacle}`)
}

/** A transactional id takes no request until the markers of its last transaction are written. */
function explainWait(state: TransactionalCluster, request: TxnRequest): string | undefined {
  const markers = Object.values(state.calls).flatMap((call) =>
    call?.request.kind === "WriteTxnMarkers" && call.request.id === request.id ? call.request.partition : [],
  )
  const own = request.kind === "Produce" || request.kind === "OffsetCommit" ? [request.partition] : []
  const needed = request.kind === "OffsetCommit" ? own : [...own, transactionLog, ...markers]
  return needed.map((partition) => explainOutage(state, partition)).find((reason) => reason !== undefined)
}

/**
 * Whether a step brings a request to a deposed leader, although its successor is in office. Other timings do take such
 * steps.
 */
export function isMisdirected(draft: KafkaDraft, step: Step): boolean {
  const partition = hasTransactionEvents(draft.config) ? findDestination(stateOf(draft), step) : undefined
  const leader = partition === undefined ? undefined : findActingLeader(draft.state, partition)
  return leader !== undefined && leader !== (step.choice as WantedChoice).broker
}

function findDestination({ calls }: TransactionalCluster, { action, choice }: Step): string | undefined {
  if (atCoordinator.includes(action)) return transactionLog
  if (atGroupCoordinator.includes(action)) return offsetsLog
  const request = atLeader.includes(action) ? calls[String((choice as WantedChoice).call)]?.request : undefined
  return request !== undefined && "partition" in request ? request.partition : undefined
}

/** A consumer's session.timeout.ms is 45 s, and transaction.timeout.ms is 60 s. */
const forTheDeparted = ["ReplaceOwner", "AbortAbandonedTransaction"]

/**
 * Whether this action is a timeout that settling fires. That holds only in a model that is built for transaction
 * events, which is recognised by its action CommitTransaction.
 */
export const isTransactionTimeout = (actions: readonly { readonly name: string }[], action: string): boolean =>
  forTheDeparted.includes(action) && actions.some(({ name }) => name === "CommitTransaction")

/** The timeouts that end what a dead producer or consumer has left behind. */
export const listTransactionTimeouts = (draft: KafkaDraft): readonly Step[] =>
  hasTransactionEvents(draft.config)
    ? draft.model.actions.filter(({ name }) => forTheDeparted.includes(name)).flatMap((action) => draft.list(action))
    : []
