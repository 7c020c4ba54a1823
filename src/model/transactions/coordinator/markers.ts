import type { Draft } from "immer"
import { send } from "../calls.ts"
import { identityOf, type TxnMarker } from "../entries.ts"
import type { TxnResponse, WriteTxnMarkers } from "../requests.ts"
import type { TransactionalState, TransactionalView } from "../state.ts"
import { markerCall, type TransactionSetup } from "../transactions.ts"
import { preparedResult } from "./decision.ts"
import type { CoordinatorAndId } from "./writes.ts"

/**
 * If a transaction is prepared, sends a marker to each of its partitions
 * (TransactionMarkerChannelManager.addTxnMarkersToSend). `decidedAt` is the offset of the decision in the coordinator's
 * log, by which an unreleased fix recognises a repeated marker. Each marker stays in `calls` until it has its response.
 */
export function sendMarkers(
  { rules }: TransactionSetup,
  draft: Draft<TransactionalState>,
  { broker, id }: CoordinatorAndId,
  decidedAt: number,
): void {
  const coordinator = draft.coordinators[broker]
  const state = coordinator?.ids[id]?.state
  const result = state && preparedResult(state)
  if (!coordinator || !state || !result) return
  const marker: TxnMarker = {
    kind: "marker",
    ...identityOf(state),
    result,
    coordinatorEpoch: coordinator.epoch,
    protocol: state.protocol,
    ...(rules.repeatedMarker === "recognised" && { decidedAt }),
  }
  for (const partition of state.partitions)
    send(draft, markerCall(broker, id, partition), {
      kind: "WriteTxnMarkers",
      coordinator: broker,
      id,
      partition,
      marker,
    })
}

export const awaitsMarkers = (
  { partitions }: TransactionSetup,
  state: TransactionalView,
  { broker, id }: CoordinatorAndId,
): boolean => partitions.some((partition) => state.calls[markerCall(broker, id, partition)])

/**
 * A leader that rejects a marker knows a newer producer or coordinator. So this coordinator gives up, and the id stays prepared
 * until the next load. The other markers are in flight already (TransactionMarkerRequestCompletionHandler.onComplete).
 */
export function receiveMarkerResponse(
  draft: Draft<TransactionalState>,
  { coordinator, id }: WriteTxnMarkers,
  { error }: TxnResponse,
): void {
  const known = draft.coordinators[coordinator]?.ids[id]
  if (error !== null && known) known.hasGivenUp = true
}
