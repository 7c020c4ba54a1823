/**
 * How a leader sends its changes of the ISR to the controller with AlterPartition. For each partition a broker has at
 * most one request in flight, and one change that waits to be sent (`isrUpdates`). A change is kept until a response
 * settles it, and is sent again if the response says that the receiver is not the controller or does not know the
 * broker's epoch yet.
 */
import type { Draft } from "immer"
import { isServing } from "../../broker/liveness.ts"
import type { ControllerMessage, IsrChange } from "../../broker/messages.ts"
import { brokerProcess, replicaName } from "../../broker/names.ts"
import { isPending, isRetried, settleIsrChange } from "../../broker/replica/isr-change.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import { connected, send } from "../../network/channels.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"

type Response = Extract<ControllerMessage, { kind: "AlterPartitionResponse" }>

/** Whether a broker can exchange messages with another one, or with itself. */
export const hasConnection = (state: Pick<ClusterState, "links" | "brokers">, from: BrokerId, to: BrokerId): boolean =>
  isServing(state, to) && (from === to || connected(state.links, brokerProcess(from), brokerProcess(to)))

/**
 * The broker that another one takes for the controller. It keeps its connection as long as that works, even if its
 * metadata names a later controller. Otherwise it uses the one in its metadata. Null if it can reach neither
 * (NodeToControllerRequestThread).
 */
export function controllerFor(
  state: Pick<ClusterState, "links" | "brokers" | "metadata">,
  broker: BrokerId,
): BrokerId | null {
  const active = state.brokers[broker]?.activeController ?? null
  if (active !== null && hasConnection(state, broker, active)) return active
  const known = state.metadata[broker]?.controller ?? null
  return known !== null && hasConnection(state, broker, known) ? known : null
}

/**
 * Queues a change of an ISR, and sends it at once unless another one for this partition is in flight
 * (AlterPartitionManager.submit).
 */
export function submitIsrChange(
  draft: Draft<ClusterState>,
  id: BrokerId,
  partition: PartitionName,
  change: IsrChange,
): void {
  const broker = draft.brokers[id]
  if (!broker) return
  const inFlight = broker.isrUpdates[partition]?.inFlight ?? null
  broker.isrUpdates[partition] = { unsent: change as Draft<IsrChange>, inFlight }
  if (inFlight === null) sendIsrChange(draft, id, partition)
}

/** Sends the queued change of a partition's ISR to the controller, for the first time or again. */
export function sendIsrChange(draft: Draft<ClusterState>, id: BrokerId, partition: PartitionName): void {
  const broker = draft.brokers[id]
  const update = broker?.isrUpdates[partition]
  const change = update?.inFlight?.change ?? update?.unsent
  const to = controllerFor(draft, id)
  if (!broker || !update || !change || to === null || broker.brokerEpoch === null) return
  const { brokerEpoch } = broker
  broker.activeController = to
  update.inFlight = { change, to, brokerEpoch }
  const request: ControllerMessage = { kind: "AlterPartition", brokerEpoch, partition, change: change as IsrChange }
  send(draft.controllerRequestChannels, brokerProcess(id), brokerProcess(to), request as Draft<ControllerMessage>)
}

/**
 * Handles the controller's response. The request is sent again if the receiver was not the controller, or did not know
 * the broker's registration yet. Any other response ends the request. It takes effect if the change is still the
 * pending one (AlterPartitionManager.handleAlterPartitionResponse, Partition.submitAlterPartition).
 */
export function applyAlterPartitionResponse(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  id: BrokerId,
  from: BrokerId,
  { partition, brokerEpoch, result }: Response,
): void {
  const broker = draft.brokers[id]
  const update = broker?.isrUpdates[partition]
  const sent = update?.inFlight
  if (!broker || !sent || sent.to !== from || sent.brokerEpoch !== brokerEpoch) return
  if ("error" in result && isRetried(result.error)) {
    update.inFlight = null
    update.unsent ??= sent.change
    if (result.error === "NOT_CONTROLLER") broker.activeController = draft.metadata[id]?.controller ?? null
    return
  }
  const { change } = sent
  delete broker.isrUpdates[partition]
  if ("error" in result && result.error === "UNKNOWN_SERVER_ERROR")
    handleUnexpectedError(kafka, draft, id, partition, change)
  else settleIsrChange(kafka, draft, id, partition, change, result)
}

/**
 * The leader submits a pending change again. Before KAFKA-14010 the failed request was still in the queue, so the queue
 * rejected the new one. Since 3.1 that refusal at least ended the pending change.
 */
function handleUnexpectedError(
  { behaviour }: ZkKafka,
  draft: Draft<ClusterState>,
  id: BrokerId,
  partition: PartitionName,
  change: IsrChange,
): void {
  const replica = draft.replicas[replicaName(id, partition)]
  if (!replica?.leadership || !isPending(replica, change)) return
  if (behaviour.alterPartitionError === "retried") submitIsrChange(draft, id, partition, change)
  else if (behaviour.alterPartitionError === "reverted") replica.leadership.pending = null
}
