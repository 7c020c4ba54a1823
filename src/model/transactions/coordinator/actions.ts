/**
 * The actions of the transaction coordinator. Each computes a decision from the coordinator's memory, without changing
 * anything, and then applies it: either it responds at once, or it appends a new state to its log. An action is not
 * possible while its sender would only get a retriable error, so the request stays in flight until then. A `place` is
 * one transactional id at one broker's coordinator.
 */
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import { type CallArrival, callOf, isInFlight, listArrivals } from "../calls.ts"
import { noteFaultOfId } from "../history.ts"
import type { CoordinatorRequest, TxnProduce } from "../requests.ts"
import { success } from "../requests.ts"
import type { TransactionalState, TransactionalView, TxnCall } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { addPartition, verifyPartition } from "./add-partitions.ts"
import { isBusy, prepareComplete, preparedResult, type TxnDecision, type TxnDecisionContext } from "./decision.ts"
import { endTxn } from "./end-txn.ts"
import { abortInSameEpoch, fence } from "./fence.ts"
import { initProducerId } from "./init-producer-id.ts"
import { loadCoordinator } from "./load.ts"
import { awaitsMarkers } from "./markers.ts"
import { markerVariants } from "./markers.variants.ts"
import {
  applyDecision,
  type CoordinatorAndId,
  createDecisionContext,
  findRetriableError,
  knownAt,
  listCoordinatorsAndIds,
  writeActions,
} from "./writes.ts"

type Basics = Pick<Action<TransactionalState>, "kind" | "cites" | "spends">

const fencing = ["transactions.fencing-abort", "transactions.failed-fencing", "transactions.max-epoch"]

/** All that a transaction coordinator does. */
export const coordinatorActions = (transactions: TransactionSetup): readonly Action<TransactionalState>[] => [
  loadCoordinator(transactions),
  defineRequestAction(transactions, "HandleInitProducerId", "InitProducerId", [
    "transactions.init-producer-id",
    "transactions.own-epoch",
    "transactions.last-epoch",
    ...fencing,
  ]),
  defineRequestAction(transactions, "HandleAddPartitions", "AddPartitionsToTxn", ["transactions.add-partitions"]),
  defineRequestAction(transactions, "HandleEndTxn", "EndTxn", [
    "transactions.end-txn",
    "transactions.end-txn-retry",
    "transactions.commit-after-abort",
    "transactions.end-txn-while-prepared",
    "transactions.version",
  ]),
  defineRequestAction(
    transactions,
    "VerifyPartition",
    "Produce",
    ["transactions.verification", "transactions.answers-from-memory"],
    (state, { atLeader, atCoordinator }, broker) =>
      atLeader?.stage === "received" &&
      atCoordinator === null &&
      transactions.logs.connects(state, atLeader.broker, broker),
  ),
  ...writeActions(transactions),
  ...markerVariants(transactions),
  defineBackgroundAction(
    transactions,
    "CompleteTransaction",
    {
      kind: "protocol",
      cites: ["transactions.markers", "transactions.old-marker-answer", "transactions.marker-without-replica"],
    },
    (state, place) => {
      const known = knownAt(state, place)
      // `known` is the id in the coordinator's memory. It is not completed while a write is pending, after the
      // coordinator has given up on its markers, or while a failed write still counts as pending (`isStuck`).
      if (!known || known.pending || known.hasGivenUp || known.isStuck || preparedResult(known.state) === null)
        return null
      return awaitsMarkers(transactions, state, place)
        ? null
        : { answer: success, write: prepareComplete(current(known.state)) }
    },
  ),
  defineBackgroundAction(
    transactions,
    "TimeOutTransaction",
    { kind: "fault", spends: "transactionTimeouts", cites: ["transactions.timeout", ...fencing] },
    (state, place) => timeOut(transactions, state, place),
  ),
  // The same timeout has no budget where nothing else would end the transaction.
  defineBackgroundAction(
    transactions,
    "AbortAbandonedTransaction",
    { kind: "healing", cites: ["transactions.timeout", ...fencing] },
    (state, place) => {
      const decision = timeOut(transactions, state, place)
      return decision && isAbandoned(transactions, state, place) ? decision : null
    },
  ),
  defineBackgroundAction(
    transactions,
    "ExpireTransactionalId",
    { kind: "fault", spends: "idExpiries", cites: ["transactions.id-expiry"] },
    (state, place) => {
      const known = knownAt(state, place)
      // A `write` of null is the tombstone that deletes the id.
      return known && !isBusy(known) && known.state.status !== "Ongoing" ? { answer: success, write: null } : null
    },
  ),
]

/**
 * The coordinator's decision about a request. A `TxnProduce` stands for a partition leader's request to verify that
 * record. With KIP-890 that request also adds the partition to the transaction. Only KIP-98 producers send
 * AddPartitionsToTxn themselves.
 */
export function decideRequest(context: TxnDecisionContext, request: CoordinatorRequest | TxnProduce): TxnDecision {
  switch (request.kind) {
    case "InitProducerId":
      return initProducerId(context, request)
    case "AddPartitionsToTxn":
      return addPartition(context, request.identity, request.partition, "KIP-98", request.all)
    case "EndTxn":
      return endTxn(context, request)
    case "Produce":
      return request.protocol === "KIP-890"
        ? addPartition(context, request.written, request.partition, request.protocol)
        : verifyPartition(context, request.written, request.partition)
  }
}

function timeOut(
  transactions: TransactionSetup,
  state: TransactionalView,
  place: CoordinatorAndId,
): TxnDecision | null {
  const known = knownAt(state, place)
  if (known?.state.status !== "Ongoing" || isBusy(known)) return null
  if (transactions.rules.timeoutEpoch === "kept")
    return { answer: success, write: abortInSameEpoch(current(known.state)) }
  const decision = fence(createDecisionContext(transactions, state, place), current(known), success)
  // An attempt that fails and changes nothing is no step.
  return decision.write || decision.remember ? decision : null
}

/** Whether no running producer is in a transaction with the id's present identity. */
function isAbandoned({ producers }: TransactionSetup, state: TransactionalView, place: CoordinatorAndId): boolean {
  const open = knownAt(state, place)?.state
  return !producers.some((number) => {
    const { status, identity } = state.producers[number] ?? {}
    return (
      status === "inTransaction" &&
      identity?.producerId === open?.producerId &&
      identity?.producerEpoch === open?.producerEpoch
    )
  })
}

/** A coordinator decides about one kind of request. */
function defineRequestAction(
  transactions: TransactionSetup,
  name: string,
  kind: (CoordinatorRequest | TxnProduce)["kind"],
  cites: readonly string[],
  arrives: (state: TransactionalView, call: TxnCall, broker: number) => boolean = (_state, call) => isInFlight(call),
): Action<TransactionalState> {
  const decided = (state: TransactionalView, { call: callName, broker }: CallArrival) => {
    const call = callOf(state, callName, kind)
    if (call === null || !state.coordinators[broker] || !arrives(state, call, broker)) return null
    const place = { broker, id: call.request.id }
    return { place, decision: decideRequest(createDecisionContext(transactions, state, place), current(call.request)) }
  }
  return action<TransactionalState, CallArrival>(name, {
    kind: "protocol",
    cites,
    choices: listArrivals(transactions, [...transactions.calls.producers, ...transactions.calls.late]),
    guard(state, arrival) {
      const found = decided(state, arrival)
      return found !== null && findRetriableError(transactions, state, arrival.broker, found.decision) === null
    },
    effect(draft, arrival) {
      const found = decided(draft, arrival)
      if (found !== null) applyDecision(transactions, draft, found.place, found.decision, arrival.call)
    },
  })
}

/** A coordinator changes an id on its own, wherever `decide` gives a decision. */
const defineBackgroundAction = (
  transactions: TransactionSetup,
  name: string,
  basics: Basics,
  decide: (state: TransactionalView, place: CoordinatorAndId) => TxnDecision | null,
): Action<TransactionalState> =>
  action<TransactionalState, CoordinatorAndId>(name, {
    ...basics,
    choices: listCoordinatorsAndIds(transactions),
    guard(state, place) {
      const decision = decide(state, place)
      return decision !== null && findRetriableError(transactions, state, place.broker, decision) === null
    },
    effect(draft, place) {
      const decision = decide(draft, place)
      if (decision !== null) applyDecision(transactions, draft, place, decision)
      if (basics.spends && transactions.ids.length > 1) noteFaultOfId(draft, basics.spends, place.id)
    },
  })
