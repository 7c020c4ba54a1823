import type { Draft } from "immer"
import { connected, send } from "../../network/channels.ts"
import type { Kafka } from "../config.ts"
import { isServing } from "../liveness.ts"
import type { AlterPartitionError, ControllerMessage, IsrChange } from "../messages.ts"
import { brokerProcess, replicaName } from "../names.ts"
import type { BrokerId, DataPlane, KafkaState, PartitionName, Replica } from "../state.ts"
import { advance } from "./leader.ts"

type Response = Extract<ControllerMessage, { kind: "AlterPartitionResponse" }>
export type AlterPartitionResult = Response["result"]

/** Whether a broker can exchange messages with another one, or with itself. */
export const hasConnection = (state: Pick<KafkaState, "links" | "brokers">, from: BrokerId, to: BrokerId): boolean =>
  isServing(state, to) && (from === to || connected(state.links, brokerProcess(from), brokerProcess(to)))

/**
 * The broker that another one takes for the controller. It keeps its connection as long as that works, even if its
 * metadata names a later controller. Otherwise it uses the one in its metadata. Null if it can reach neither
 * (NodeToControllerRequestThread).
 */
export function controllerFor(
  state: Pick<KafkaState, "links" | "brokers" | "metadata">,
  broker: BrokerId,
): BrokerId | null {
  const active = state.brokers[broker]?.activeController ?? null
  if (active !== null && hasConnection(state, broker, active)) return active
  const known = state.metadata[broker]?.controller ?? null
  return known !== null && hasConnection(state, broker, known) ? known : null
}

/**
 * Queues a change of an ISR, and sends it at once unless another one for this partition is under way
 * (AlterPartitionManager.submit).
 */
export function submitIsrChange(
  draft: Draft<KafkaState>,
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
export function sendIsrChange(draft: Draft<KafkaState>, id: BrokerId, partition: PartitionName): void {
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
 * Before KAFKA-12686 a new LeaderAndIsr removed the queued change of a partition. The request that was under way
 * stayed, so its response could be taken for that of the next change.
 */
export function cancelIsrChange(kafka: Kafka, draft: Draft<DataPlane>, id: BrokerId, partition: PartitionName): void {
  const update = draft.brokers[id]?.isrUpdates[partition]
  if (update && kafka.behaviour.pendingIsrOnLeaderAndIsr === "forgotten") update.unsent = null
}

/**
 * Handles the controller's response. The request is sent again if the receiver was not the controller, or did not know
 * the broker's registration yet. Any other response ends the request. It takes effect if the change is still the
 * pending one (AlterPartitionManager.handleAlterPartitionResponse, Partition.submitAlterPartition).
 */
export function applyAlterPartitionResponse(
  kafka: Kafka,
  draft: Draft<KafkaState>,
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
 * refused the new one. Since 3.1 that refusal at least ended the pending change.
 */
function handleUnexpectedError(
  { behaviour }: Kafka,
  draft: Draft<KafkaState>,
  id: BrokerId,
  partition: PartitionName,
  change: IsrChange,
): void {
  const replica = draft.replicas[replicaName(id, partition)]
  if (!replica?.leadership || !isPending(replica, change)) return
  if (behaviour.alterPartitionError === "retried") submitIsrChange(draft, id, partition, change)
  else if (behaviour.alterPartitionError === "reverted") replica.leadership.pending = null
}

const isPending = ({ leadership, leaderEpoch, partitionEpoch }: Replica, change: IsrChange): boolean =>
  leadership?.pending != null &&
  leaderEpoch === change.leaderEpoch &&
  partitionEpoch === change.partitionEpoch &&
  isSameIsr(leadership.pending.isr, change.isr)

/** The controller's answer to a change of the ISR takes effect if the change is still the pending one. */
export function settleIsrChange(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  id: BrokerId,
  partition: PartitionName,
  change: IsrChange,
  result: AlterPartitionResult,
): void {
  const replica = draft.replicas[replicaName(id, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership || !isPending(replica, change)) return
  if ("error" in result) {
    if (result.error === "INELIGIBLE_REPLICA") leadership.pending = null
    return
  }
  if (result.leaderEpoch !== replica.leaderEpoch || result.partitionEpoch < replica.partitionEpoch) return
  leadership.isr = [...result.isr]
  leadership.pending = null
  replica.partitionEpoch = result.partitionEpoch
  if (kafka.behaviour.highWatermarkOnIsrChange === "tried") advance(kafka, draft, id, partition)
}

export const isRetried = (error: AlterPartitionError): boolean =>
  error === "NOT_CONTROLLER" || error === "STALE_BROKER_EPOCH"

/**
 * Whether two ISRs have the same members in the same order, as Kafka compares them
 * (LeaderAndIsr.equalsAllowStalePartitionEpoch).
 */
export const isSameIsr = (a: readonly BrokerId[], b: readonly BrokerId[]): boolean =>
  a.length === b.length && a.every((broker, index) => broker === b[index])
