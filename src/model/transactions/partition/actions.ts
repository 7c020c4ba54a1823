/**
 * The way of a transactional record through its partition leader. Unless the producer already has an open transaction
 * in the partition, the leader holds the record (`received`) until the coordinator has confirmed that the partition is
 * in the transaction (`verified`). It then checks the record, appends it (`appended`), and responds once it is
 * committed. Markers need no verification.
 *
 * A marker can end the transaction while a record waits. Appending that record would open a transaction that nobody
 * ends, so the marker takes away the record's verification guard (`hasGuard`), and the leader rejects the record.
 */
import type { Draft } from "immer"
import { current } from "../../../engine/draft/index.ts"
import { type Action, action } from "../../../engine/model.ts"
import { type ProducerState, producerState } from "../../broker/decisions/producer-state.ts"
import type { BrokerId } from "../../broker/ids.ts"
import { type CallArrival, callOf, isInFlight, listArrivals, moveCall } from "../calls.ts"
import type { TxnLogRecord, TxnMarker } from "../entries.ts"
import { noteRefusalOfFenced } from "../history.ts"
import { findWriteError, isCommitted } from "../logs.ts"
import { validateGroupOffset } from "../offsets/responses.ts"
import { success, type TxnProduce, type WriteTxnMarkers } from "../requests.ts"
import { awaitCommit, respond } from "../responses.ts"
import type { CallName, TransactionalState, TransactionalView } from "../state.ts"
import { isLateCall, type TransactionSetup } from "../transactions.ts"
import {
  type AppendCheck,
  checkMarker,
  checkRecord,
  checkUnverifiedRecord,
  isFenced,
  needsVerification,
} from "./checks.ts"
import { type EntryPlace, findEntry, keepsEntry, noteVerification, removeEntry } from "./verification-entries.ts"

type ToLeader = TxnProduce | WriteTxnMarkers

const contentOf = (request: ToLeader): TxnLogRecord | TxnMarker =>
  request.kind === "Produce" ? request.written : request.marker

const placeOf = (broker: BrokerId, request: ToLeader): EntryPlace => ({
  broker,
  partition: request.partition,
  producerId: contentOf(request).producerId,
})

function readProducerState(
  { logs }: TransactionSetup,
  state: TransactionalView,
  broker: BrokerId,
  request: ToLeader,
): ProducerState<TxnMarker> | null {
  const entries = logs.leader(state, broker, request.partition)?.entries ?? []
  return producerState({ log: logs.isPlain ? entries : current(entries) }, contentOf(request).producerId)
}

/** What the leader of a partition does with the records and markers of transactions. */
export function partitionActions(transactions: TransactionSetup): readonly Action<TransactionalState>[] {
  const { logs, rules, calls } = transactions
  const takes = (state: TransactionalView, broker: BrokerId, { partition }: ToLeader): boolean =>
    findWriteError(logs, state, broker, partition) === null
  const records = [...calls.producers, ...calls.late]
  return [
    // The first record of a transaction waits until the coordinator has been asked (UnifiedLog.maybeStartTransactionVerification).
    action<TransactionalState, CallArrival>("ReceiveRecord", {
      kind: "protocol",
      cites: [
        "transactions.verification",
        "transactions.epoch-before-verification",
        "transactions.verified-protocol",
        "transactions.verified-sequence",
        "transactions.producer-state",
      ],
      choices: listArrivals(transactions, records),
      guard(state, { call: name, broker }) {
        const call = callOf(state, name, "Produce")
        return isInFlight(call) && takes(state, broker, call.request)
      },
      effect(draft, { call, broker }) {
        const request = current(callOf(draft, call, "Produce")?.request)
        if (request === undefined) return
        const known = readProducerState(transactions, draft, broker, request)
        if (!needsVerification(rules, known, request)) {
          const check = checkUnverifiedRecord(rules, known, request, findEntry(draft, placeOf(broker, request)))
          appendChecked(transactions, draft, { call, broker }, request, check)
        } else {
          const leaderEpoch = logs.leader(draft, broker, request.partition)?.leaderEpoch ?? 0
          moveCall(draft, call, { atLeader: { broker, leaderEpoch, stage: "received", hasGuard: true } })
          noteVerification(rules, draft, { broker, leaderEpoch }, request, known)
        }
      },
    }),
    action<TransactionalState, { readonly call: CallName }>("AppendVerifiedRecord", {
      kind: "protocol",
      cites: ["transactions.verification-guard", "transactions.fenced-while-verified", "transactions.producer-state"],
      choices: records.map((call) => ({ call })),
      guard(state, { call: name }) {
        const call = callOf(state, name, "Produce")
        return call?.atLeader?.stage === "verified" && takes(state, call.atLeader.broker, call.request)
      },
      effect(draft, { call }) {
        const { request, atLeader } = current(callOf(draft, call, "Produce")) ?? {}
        if (request === undefined || atLeader?.stage !== "verified") return
        const { broker, hasGuard } = atLeader
        const known = readProducerState(transactions, draft, broker, request)
        const check = checkRecord(rules, known, request, hasGuard, findEntry(draft, placeOf(broker, request)))
        const isRefusedByLog =
          check !== "append" && "error" in check && validateGroupOffset(transactions, draft, broker, request) === null
        if (isRefusedByLog && isFenced(known, request) && !isLateCall(call))
          noteRefusalOfFenced(draft, request.producer, check.error)
        appendChecked(transactions, draft, { call, broker }, request, check)
      },
    }),
    action<TransactionalState, CallArrival>("AppendMarker", {
      kind: "protocol",
      cites: ["transactions.markers", "transactions.marker-epochs", "transactions.repeated-marker"],
      choices: listArrivals(transactions, [...calls.markers, ...calls.late]),
      guard(state, { call: name, broker }) {
        const call = callOf(state, name, "WriteTxnMarkers")
        if (!isInFlight(call) || !takes(state, broker, call.request)) return false
        return isLateCall(name) || logs.connects(state, call.request.coordinator, broker)
      },
      effect(draft, arrival) {
        const request = current(callOf(draft, arrival.call, "WriteTxnMarkers")?.request)
        if (request === undefined) return
        const known = readProducerState(transactions, draft, arrival.broker, request)
        appendChecked(transactions, draft, arrival, request, checkMarker(rules, known, request.marker))
      },
    }),
    action<TransactionalState, { readonly call: CallName }>("AcknowledgeAppend", {
      kind: "protocol",
      cites: ["transactions.markers", "transactions.producer-state"],
      choices: [...calls.producers, ...calls.markers].map((call) => ({ call })),
      guard(state, { call }) {
        const { request, atLeader } = state.calls[call] ?? {}
        if (atLeader?.stage !== "appended" || request === undefined || !("partition" in request)) return false
        return isCommitted(logs, state, atLeader.broker, request.partition, atLeader.offset)
      },
      effect: (draft, { call }) => respond(transactions, draft, call, success),
    }),
  ]
}

/** Refuses a request, or lets it wait for the high watermark. */
function appendChecked(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  { call, broker }: CallArrival,
  request: ToLeader,
  ofLog: AppendCheck,
): void {
  const { logs } = transactions
  // The group coordinator checks the member after the verification, and before the log checks the producer.
  const isUnverified = ofLog !== "append" && "isUnverified" in ofLog
  const check = isUnverified ? ofLog : (validateGroupOffset(transactions, draft, broker, request) ?? ofLog)
  if (check !== "append" && "error" in check) {
    respond(transactions, draft, call, check)
    return
  }
  const more = (request.kind === "Produce" && request.more) || []
  const offset =
    check === "append"
      ? logs.append(draft, broker, request.partition, [contentOf(request), ...more])
      : check.duplicateOf
  awaitCommit(transactions, draft, { call, broker }, request.partition, offset + more.length)
  if (check === "append") endVerification(transactions, draft, broker, request)
}

/**
 * After an append, removes the producer id's verification entry and the guards of its waiting records, because the
 * transaction that they were verified for may have ended (UnifiedLog.updateProducers).
 */
function endVerification(
  { rules, calls }: TransactionSetup,
  draft: Draft<TransactionalState>,
  broker: BrokerId,
  appended: ToLeader,
): void {
  const place = placeOf(broker, appended)
  const entry = findEntry(draft, place)
  if (entry === undefined || keepsEntry(rules, entry, contentOf(appended))) return
  removeEntry(draft, place)
  for (const name of [...calls.producers, ...calls.late]) {
    const { request, atLeader } = callOf(draft, name, "Produce") ?? {}
    if (request?.partition !== appended.partition || atLeader?.broker !== broker || atLeader.stage === "appended")
      continue
    if (request.written.producerId === place.producerId)
      moveCall(draft, name, { atLeader: { ...atLeader, hasGuard: false } })
  }
}
