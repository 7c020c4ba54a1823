import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import { callOf, isInFlight } from "../calls.ts"
import type { WriteTxnMarkers } from "../requests.ts"
import type { CallName, TransactionalState } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"
import { awaitsMarkers } from "./markers.ts"

/**
 * A marker was in flight when its broker resigned, and that broker is the coordinator again. Older releases then
 * removed the pending markers of the id, although those belonged to the new epoch (KAFKA-16352). `hasGivenUp` means
 * that the coordinator will not complete the transaction until it loads its log again.
 */
export function receiveOldMarkerResponse(
  transactions: TransactionSetup,
  draft: Draft<TransactionalState>,
  { coordinator: broker, id, marker }: WriteTxnMarkers,
): void {
  const coordinator = draft.coordinators[broker]
  const known = coordinator?.ids[id]
  if (!known || coordinator.epoch === marker.coordinatorEpoch) return
  if (awaitsMarkers(transactions, draft, { broker, id }) && transactions.rules.oldMarkerAnswer === "cancelsCompletion")
    known.hasGivenUp = true
}

/** A broker without the replica answered UNSUPPORTED_FOR_MESSAGE_FORMAT, which means that no marker is needed (KAFKA-5610). */
export const markerVariants = ({ rules, logs, calls }: TransactionSetup): readonly Action<TransactionalState>[] =>
  rules.markerWithoutReplica === "retried"
    ? []
    : [
        action<TransactionalState, { readonly call: CallName }>("SkipMarker", {
          kind: "protocol",
          cites: ["transactions.marker-without-replica"],
          choices: calls.markers.map((call) => ({ call })),
          guard(state, { call: name }) {
            const call = callOf(state, name, "WriteTxnMarkers")
            return isInFlight(call) && logs.mayHaveMoved?.(state, call.request.partition) === true
          },
          effect(draft, { call }) {
            draft.calls[call] = null
          },
        }),
      ]
