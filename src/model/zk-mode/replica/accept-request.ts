import type { Draft } from "immer"
import type { BrokerId, BrokerState, DataPlane } from "../../broker/state.ts"
import type { ZkBehaviour, ZkKafka } from "../kafka.ts"
import type { ControlMessage } from "../messages.ts"

/** A request of the controller to a broker. */
export type ControlRequest = Extract<ControlMessage, { brokerEpoch: number }>

/**
 * Whether a broker carries out a controller's request. It rejects one that was meant for an earlier registration of
 * itself, and one of an earlier controller than the last that it accepted.
 */
export function acceptsRequest(
  kafka: ZkKafka,
  draft: Draft<DataPlane>,
  id: BrokerId,
  request: ControlRequest,
): boolean {
  const broker = draft.brokers[id]
  if (!broker || broker.brokerEpoch === null) return false
  if (isRefused(kafka.behaviour, broker, broker.brokerEpoch, request)) return false
  broker.controllerEpoch = Math.max(broker.controllerEpoch, request.controllerEpoch)
  // For the properties: a broker that ignores broker epochs has accepted a request for one of its earlier registrations.
  if (request.brokerEpoch < broker.brokerEpoch)
    draft.history.misdirected.push({ broker: id, request: request.kind, sentTo: request.brokerEpoch })
  return true
}

/** The request may name a later registration than the broker knows, because the controller can learn of it first. */
function isRefused(
  behaviour: ZkBehaviour,
  { controllerEpoch }: Pick<BrokerState, "controllerEpoch">,
  brokerEpoch: number,
  request: ControlRequest,
): boolean {
  if (request.brokerEpoch < brokerEpoch && !ignoresBrokerEpoch(behaviour)) return true
  if (request.brokerEpoch > brokerEpoch && refusesLaterBrokerEpoch(behaviour)) return true
  return request.controllerEpoch < controllerEpoch && !ignoresControllerEpoch(behaviour)
}

/** Before KIP-380 requests had no broker epoch. */
const ignoresBrokerEpoch = (behaviour: ZkBehaviour): boolean => behaviour.brokerEpochInControlRequests === "off"

/** Before KAFKA-9839 a broker rejected a request for a registration that it did not know yet. */
const refusesLaterBrokerEpoch = (behaviour: ZkBehaviour): boolean => behaviour.brokerEpochInControlRequests === "exact"

/** Before KAFKA-532 a broker obeyed a controller that had been replaced. */
const ignoresControllerEpoch = (behaviour: ZkBehaviour): boolean => behaviour.controllerEpochCheck === "off"
