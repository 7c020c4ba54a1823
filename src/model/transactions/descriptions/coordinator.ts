import type { Happening } from "../../../engine/index.ts"
import { joinWithAnd } from "../../story-parts.ts"
import { storedStates } from "../coordinator/load.ts"
import { type TransactionState, transactionLog } from "../entries.ts"
import type { Request } from "../requests.ts"
import { isLateCall } from "../transactions.ts"
import { coordinatorName, entryName, identityText, isSame, requestContent, requestName } from "./names.ts"
import { appendedTo, getsError, type Scene } from "./scene.ts"

/** What a transaction coordinator has loaded, decided and sent in a step. */
export const coordinatorNews = (scene: Scene): readonly Happening[] =>
  [...loaded(scene), ...decided(scene), ...markersSent(scene)].map((does) => ({
    who:
      scene.action === "LoadCoordinator" && scene.broker === 0 ? "the new coordinator" : coordinatorName(scene.broker),
    does,
  }))

function loaded({ transactions, before, after, broker, action }: Scene): readonly string[] {
  const log = transactions.logs.leader(after, broker, transactionLog)
  if (action !== "LoadCoordinator" || log === null || before.coordinators[broker]) return []
  return [...storedStates(log.entries)].map(([id, { state, offset }]) => {
    const caveat = offset < log.highWatermark ? "" : " without waiting until all replicas have it"
    return `loads ${entryName({ kind: "state", id, state })}${ofId(transactions.ids, id)}${caveat}`
  })
}

const ofId = (ids: readonly string[], id: string): string => (ids.length > 1 ? ` for ${id}` : "")

function decided(scene: Scene): readonly string[] {
  const { transactions, before, call, broker, action } = scene
  const record = appendedTo(scene, transactionLog)
  if (record?.kind !== "state") return call && isForCoordinator(action) ? withoutWrite(scene, call.request) : []
  const { id, state } = record
  if (state === null) return []
  const known = before.coordinators[broker]?.ids[id]?.state
  const writes = `writes ${state.status}${known && isSame(known, state) ? "" : ` with ${identityText(transactions, state)}`}`
  if (!call || call.request.kind === "WriteTxnMarkers") return [`${writes}${ofId(transactions.ids, id)}`]
  return withWrite(scene, call.request, state, writes)
}

const isForCoordinator = (action: string): boolean =>
  ["HandleInitProducerId", "HandleAddPartitions", "HandleEndTxn", "VerifyPartition"].includes(action)

type OfProducer = Exclude<Request, { kind: "WriteTxnMarkers" }>

const described = ({ transactions, name }: Scene, request: OfProducer): string =>
  `the ${isLateCall(name) ? "late " : ""}${requestName(request)} of producer ${request.producer} (${requestContent(transactions, request)})`

function withWrite(scene: Scene, request: OfProducer, state: TransactionState, writes: string): readonly string[] {
  const known = scene.before.coordinators[scene.broker]?.ids[request.id]?.state
  const asked = described(scene, request)
  if (request.kind === "Produce" && !isLateCall(scene.name))
    return [`adds ${request.partition} to t${request.written.transaction}`]
  if ("partition" in request)
    return isLateCall(scene.name)
      ? [`adds ${request.partition} to a transaction for ${asked}`]
      : [`adds ${request.partition} to the transaction of producer ${request.producer}`]
  if (request.kind === "InitProducerId" && state.status === "PrepareAbort" && known)
    return [`aborts the open transaction of ${identityText(scene.transactions, known)} because of ${asked}`, writes]
  return [`accepts ${asked}${known ? "" : " for an id that it does not know"}`, writes]
}

function withoutWrite(scene: Scene, request: Request): readonly string[] {
  if (request.kind === "WriteTxnMarkers") return []
  const { transactions, before, after, name, broker } = scene
  const isVerified = after.calls[name]?.atLeader?.stage === "verified"
  if (!before.history.illegalTransition && after.history.illegalTransition)
    return [`throws an exception at ${described(scene, request)}`]
  if (request.kind === "Produce" && !isVerified)
    return [
      `tells the leader of ${request.partition} to reject ${entryName(request.written)} (${identityText(scene.transactions, request.written)})`,
    ]
  if (isLateCall(name) && !isVerified) return [`writes nothing for ${described(scene, request)}`]
  if (getsError(scene, request.producer)) return [`rejects ${described(scene, request)}`]
  if (!("partition" in request)) return [`treats ${described(scene, request)} as a retry, and returns success`]
  const log = transactions.logs.leader(after, broker, transactionLog)
  const offset = storedStates(log?.entries ?? []).get(request.id)?.offset ?? 0
  const isLoaded = log?.entries[offset]?.epoch !== log?.leaderEpoch
  const confirms = `confirms that ${request.partition} is in the transaction`
  if (isLoaded && offset >= (log?.highWatermark ?? 0))
    return [`${confirms}, although some replicas may lack the record that says so`]
  return isLateCall(name) ? [confirms] : []
}

function markersSent({ transactions, before, after, broker }: Scene): readonly string[] {
  const sent = transactions.calls.markers.flatMap((name) => {
    const request = before.calls[name] ? undefined : after.calls[name]?.request
    return request?.kind === "WriteTxnMarkers" && request.coordinator === broker ? [request] : []
  })
  return (["commit", "abort"] as const).flatMap((result) => {
    const to = sent.filter(({ marker }) => marker.result === result).map(({ partition }) => partition)
    return to.length === 0 ? [] : [`sends the ${result} marker to ${joinWithAnd(to)}`]
  })
}
