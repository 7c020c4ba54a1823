import type { Draft } from "immer"
import type { Broker, BrokerId, DataPlane } from "../../broker/state.ts"
import type { ZkBehaviour, ZkKafka } from "../kafka.ts"
import type { ControlMessage } from "../messages.ts"
import { partitionsToDelete, recordMissedDeletions } from "../missed-deletions.ts"

/** A request of the controller to a broker. */
export type ControlRequest = Extract<ControlMessage, { brokerEpoch: number }>

/**
 * Whether a broker carries out a controller's request. It refuses one that was meant for an earlier registration of
 * itself (KIP-380), and one of an earlier controller than the last that it accepted.
 */
export function acceptsRequest(
  kafka: ZkKafka,
  draft: Draft<DataPlane>,
  id: BrokerId,
  request: ControlRequest,
): boolean {
  const broker = draft.brokers[id]
  if (!broker || broker.brokerEpoch === null) return false
  if (isRefused(kafka.behaviour, broker, broker.brokerEpoch, request)) {
    if (request.kind === "StopReplica") recordMissedDeletions(draft, id, partitionsToDelete(request))
    return false
  }
  broker.controllerEpoch = Math.max(broker.controllerEpoch, request.controllerEpoch)
  if (request.brokerEpoch < broker.brokerEpoch)
    draft.history.misdirected.push({ broker: id, request: request.kind, sentTo: request.brokerEpoch })
  return true
}

/**
 * The request may name a later registration than the broker knows, because the controller can learn of it first. Such a
 * request was refused before KAFKA-9839 (`exact`).
 */
function isRefused(
  behaviour: ZkBehaviour,
  { controllerEpoch }: Pick<Broker, "controllerEpoch">,
  brokerEpoch: number,
  request: ControlRequest,
): boolean {
  const { brokerEpochInControlRequests: check } = behaviour
  if (request.brokerEpoch < brokerEpoch && check !== "off") return true
  if (request.brokerEpoch > brokerEpoch && check === "exact") return true
  return request.controllerEpoch < controllerEpoch && behaviour.controllerEpochCheck === "on"
}
