/**
 * Text for the timeline of a counterexample: what the transaction coordinator has loaded, written and sent in one step.
 * It is found by comparing the states before and after the step. `call` is the request that the step has handled, and a
 * late call is a duplicate that nobody waits for.
 */
import type { Happening } from "../../../engine/index.ts"
import { noBroker } from "../../broker/ids.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import { readStoredStates } from "../coordinator/load.ts"
import { type TransactionMetadata, transactionLog } from "../entries.ts"
import type { TxnRequest } from "../requests.ts"
import { isLateCall } from "../transactions.ts"
import { coordinatorName, describeEntry, describeRequestContent, formatIdentity, isSame, requestName } from "./names.ts"
import { findAppended, getsError, type TxnStepContext } from "./step-context.ts"

/** What a transaction coordinator has loaded, decided and sent in a step. */
export const describeCoordinatorChanges = (context: TxnStepContext): readonly Happening[] =>
  [...describeLoad(context), ...describeDecision(context), ...describeMarkers(context)].map((does) => ({
    who:
      context.action === "LoadCoordinator" && context.shown === noBroker
        ? "the new coordinator"
        : coordinatorName(context.shown),
    does,
  }))

function describeLoad({ transactions, before, after, broker, action }: TxnStepContext): readonly string[] {
  const log = transactions.logs.leader(after, broker, transactionLog)
  if (action !== "LoadCoordinator" || log === null || before.coordinators[broker]) return []
  return [...readStoredStates(log.entries)].map(([id, { state, offset }]) => {
    const caveat = offset < log.highWatermark ? "" : " without waiting until all replicas have it"
    return `loads ${describeEntry({ kind: "state", id, state })}${ofId(transactions.ids, id)}${caveat}`
  })
}

const ofId = (ids: readonly string[], id: string): string => (ids.length > 1 ? ` for ${id}` : "")

function describeDecision(context: TxnStepContext): readonly string[] {
  const { transactions, before, call, broker, action } = context
  const record = findAppended(context, transactionLog)
  if (record?.kind !== "state")
    return call && isForCoordinator(action) ? describeWithoutWrite(context, call.request) : []
  const { id, state } = record
  if (state === null) return []
  const known = before.coordinators[broker]?.ids[id]?.state
  const writes = `writes ${state.status}${known && isSame(known, state) ? "" : ` with ${formatIdentity(transactions, state)}`}`
  if (!call || call.request.kind === "WriteTxnMarkers") return [`${writes}${ofId(transactions.ids, id)}`]
  return describeWrite(context, call.request, state, writes)
}

const isForCoordinator = (action: string): boolean =>
  ["HandleInitProducerId", "HandleAddPartitions", "HandleEndTxn", "VerifyPartition"].includes(action)

type OfProducer = Exclude<TxnRequest, { kind: "WriteTxnMarkers" }>

const describeRequest = ({ transactions, name }: TxnStepContext, request: OfProducer): string =>
  `the ${isLateCall(name) ? "late " : ""}${requestName(request)} of producer ${request.producer} (${describeRequestContent(transactions, request)})`

function describeWrite(
  context: TxnStepContext,
  request: OfProducer,
  state: TransactionMetadata,
  writes: string,
): readonly string[] {
  const known = context.before.coordinators[context.broker]?.ids[request.id]?.state
  const asked = describeRequest(context, request)
  if (request.kind === "Produce" && !isLateCall(context.name))
    return [`adds ${request.partition} to t${request.written.transaction}`]
  if ("partition" in request)
    return isLateCall(context.name)
      ? [`adds ${request.partition} to a transaction for ${asked}`]
      : [`adds ${request.partition} to the transaction of producer ${request.producer}`]
  if (request.kind === "InitProducerId" && state.status === "PrepareAbort" && known)
    return [`aborts the open transaction of ${formatIdentity(context.transactions, known)} because of ${asked}`, writes]
  return [`accepts ${asked}${known ? "" : " for an id that it does not know"}`, writes]
}

function describeWithoutWrite(context: TxnStepContext, request: TxnRequest): readonly string[] {
  if (request.kind === "WriteTxnMarkers") return []
  const { transactions, before, after, name, broker } = context
  const isVerified = after.calls[name]?.atLeader?.stage === "verified"
  if (!before.history.illegalTransition && after.history.illegalTransition)
    return [`throws an exception at ${describeRequest(context, request)}`]
  if (request.kind === "Produce" && !isVerified)
    return [
      `tells the leader of ${request.partition} to reject ${describeEntry(request.written)} (${formatIdentity(context.transactions, request.written)})`,
    ]
  if (isLateCall(name) && !isVerified) return [`writes nothing for ${describeRequest(context, request)}`]
  if (getsError(context, request.producer)) return [`rejects ${describeRequest(context, request)}`]
  if (!("partition" in request)) return [`treats ${describeRequest(context, request)} as a retry, and returns success`]
  const log = transactions.logs.leader(after, broker, transactionLog)
  const offset = readStoredStates(log?.entries ?? []).get(request.id)?.offset ?? 0
  const isLoaded = log?.entries[offset]?.epoch !== log?.leaderEpoch
  const confirms = `confirms that ${request.partition} is in the transaction`
  if (isLoaded && offset >= (log?.highWatermark ?? 0))
    return [`${confirms}, although some replicas may lack the record that says so`]
  return isLateCall(name) ? [confirms] : []
}

function describeMarkers({ transactions, before, after, broker }: TxnStepContext): readonly string[] {
  const sent = transactions.calls.markers.flatMap((name) => {
    const request = before.calls[name] ? undefined : after.calls[name]?.request
    return request?.kind === "WriteTxnMarkers" && request.coordinator === broker ? [request] : []
  })
  return (["commit", "abort"] as const).flatMap((result) => {
    const to = sent.filter(({ marker }) => marker.result === result).map(({ partition }) => partition)
    return to.length === 0 ? [] : [`sends the ${result} marker to ${joinWithAnd(to)}`]
  })
}
