/**
 * The connections of clients to brokers: sending a produce request, and telling whether a request can still get a
 * response. The model has no clock, so the actions for timeouts and retries use these tests instead of timers.
 */
import type { Draft } from "immer"
import type { Visible } from "../../../engine/model.ts"
import { connected, send } from "../../network/channels.ts"
import { linkName, type ProcessName } from "../../network/state.ts"
import type { Kafka } from "../config.ts"
import { isServing } from "../liveness.ts"
import { brokerProcess, replicaName } from "../names.ts"
import { hasTooFewInSync } from "../replica/append.ts"
import { mayAdvance } from "../replica/high-watermark.ts"
import type { BrokerId, DataPlane, OutstandingRequest, ProducerBatch } from "../state.ts"
import { addRequest } from "./pipeline.ts"
import type { ProduceRequest, SentRecord } from "./state.ts"

/** Whether a client can exchange messages with a broker now. */
export const canReach = (state: Visible<DataPlane>, name: ProcessName, broker: BrokerId): boolean =>
  isServing(state, broker) && connected(state.links, name, brokerProcess(broker))

/** Sends a record to the leader that the producer knows, for the first time or again. With acks=0 no response will come. */
export function sendProduce(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  name: ProcessName,
  { partition, value, acks, stamp }: SentRecord,
): void {
  const producer = draft.clients[name]
  const broker = producer?.metadata?.partitions[partition]?.leader
  if (!producer || broker == null) return
  const numbered = stamp == null ? {} : { stamp: { ...stamp } }
  send(draft.clientChannels, name, brokerProcess(broker), { kind: "Produce", partition, value, acks, ...numbered })
  if (acks !== "0") addRequest(kafka, producer.pipeline, { kind: "Produce", broker, partition, value })
}

/** Whether a request can still get a response: it is in a channel, its response is, or it waits at the leader. */
export const isAlive = (kafka: Kafka, state: Visible<DataPlane>, name: ProcessName, request: ProduceRequest): boolean =>
  [linkName(name, brokerProcess(request.broker)), linkName(brokerProcess(request.broker), name)].some((link) =>
    state.clientChannels[link]?.some((message) => "value" in message && message.value === request.value),
  ) || mayStillBeAcknowledged(kafka, state, request)

/**
 * A broker reads the next request of a connection only after it has responded to the last one (SocketServer mutes the channel).
 * A request that waits while the ISR is too small does not count, because the model lets such a request time out.
 */
export const isMuted = (kafka: Kafka, state: Visible<DataPlane>, name: ProcessName, broker: BrokerId): boolean =>
  kafka.partitions.some((partition) => {
    const leadership = state.replicas[replicaName(broker, partition)]?.leadership
    if (!leadership?.waiting.some(({ client }) => client === name)) return false
    return mayAdvance(kafka, state, broker, partition, leadership)
  })

/**
 * A producer that retries closes the connection on which its request timed out, so a late response on it is lost
 * (NetworkClient.processTimeoutDisconnection).
 */
export function closeConnection(draft: Draft<DataPlane>, name: ProcessName, broker: BrokerId): void {
  const link = linkName(brokerProcess(broker), name)
  const channel = draft.clientChannels[link] ?? []
  draft.clientChannels[link] = channel.filter(({ kind }) => kind !== "ProduceResponse")
}

/** Whether a produce request waits at its leader for a high watermark that can still advance. */
export function mayStillBeAcknowledged(kafka: Kafka, state: Visible<DataPlane>, request: OutstandingRequest): boolean {
  if (request.kind !== "Produce") return false
  const { broker, partition, value } = request
  const leadership = state.replicas[replicaName(broker, partition)]?.leadership
  if (!leadership?.waiting.some((waiting) => waiting.value === value)) return false
  return mayAdvance(kafka, state, broker, partition, leadership)
}

/** Whether a retry can get another response than the same refusal. It cannot while the leader's ISR is too small. */
export function wouldAccept(
  kafka: Kafka,
  state: Visible<DataPlane>,
  broker: BrokerId,
  { partition, acks }: ProducerBatch,
): boolean {
  const leadership = state.replicas[replicaName(broker, partition)]?.leadership
  return !leadership || !hasTooFewInSync(kafka, state, broker, partition, acks, leadership.isr.length)
}
