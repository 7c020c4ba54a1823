import type { Draft } from "immer"
import { send } from "../../network/channels.ts"
import { type Kafka, topicConfig } from "../config.ts"
import { advancedHighWatermark } from "../decisions/high-watermark.ts"
import { epochsWith } from "../decisions/leader-epochs.ts"
import type { PartitionState, ProduceError } from "../messages.ts"
import { brokerProcess, replicaName, topicOf } from "../names.ts"
import type { BrokerId, DataPlane, Leadership, PartitionName, Replica, WaitingProduce } from "../state.ts"
import { logEnd } from "./log.ts"

/** The stored ISR together with a pending change: every broker that may be in the ISR by now (KIP-497). */
export const maximalIsr = ({ isr, pending }: Pick<Leadership, "isr" | "pending">): readonly BrokerId[] =>
  pending === null ? isr : [...isr, ...pending.isr.filter((broker) => !isr.includes(broker))]

/** The number of in-sync replicas that acks=all requires, by the topic configuration that this broker knows. */
export function requiredReplicas(
  kafka: Kafka,
  state: Pick<DataPlane, "brokers">,
  broker: BrokerId,
  partition: PartitionName,
): number {
  const topic = topicOf(partition)
  const config = topicConfig(kafka, topic)
  const known = state.brokers[broker]
  const minInsyncReplicas =
    known?.logSettings?.[partition] ?? known?.minInsyncReplicas[topic] ?? config.minInsyncReplicas
  return kafka.behaviour.minInsyncReplicasLimit === "asConfigured"
    ? minInsyncReplicas
    : Math.min(minInsyncReplicas, config.replicationFactor)
}

/**
 * Makes a replica the leader of a new epoch. It records where the epoch starts and takes the stored ISR. The positions
 * of its followers become unknown, unless it has led before (Partition.makeLeader; KAFKA-7415).
 */
export function becomeLeader(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  next: PartitionState,
  epochBefore: number,
): void {
  const replica = draft.replicas[replicaName(broker, next.partition)]
  if (!replica) return
  const before = replica.leadership
  const followers = next.replicas.filter((other) => other !== broker)
  const isTrusted = kafka.behaviour.followerPositions === "kept" || epochBefore + 1 === next.leaderEpoch
  const positions = isTrusted ? before?.followers : undefined
  if (kafka.behaviour.epochStart === "onElection")
    replica.epochs = epochsWith(replica.epochs, next.leaderEpoch, logEnd(replica))
  replica.leadership = {
    controllerEpoch: next.controllerEpoch,
    isr: [...next.isr],
    pending: null,
    startOffset: logEnd(replica),
    followers: Object.fromEntries(followers.map((other) => [other, positions?.[other] ?? null])),
    waiting: before?.waiting ?? [],
  }
  replica.fetcher = null
  advance(kafka, draft, broker, next.partition)
}

/**
 * Advances the high watermark of a leader as far as its followers allow, and answers the produce requests that waited
 * for it. It does not wait for a member of the ISR that is no replica any more, as at the end of a reassignment.
 */
export function advance(kafka: Kafka, draft: Draft<DataPlane>, broker: BrokerId, partition: PartitionName): void {
  const replica = draft.replicas[replicaName(broker, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership || !mayAdvance(kafka, draft, broker, partition, leadership)) return
  const isr = kafka.behaviour.highWatermark === "committedIsr" ? leadership.isr : maximalIsr(leadership)
  const logEnds = isr.map((other) => leadership.followers[other]).filter((end) => end !== undefined)
  const least = kafka.behaviour.highWatermark === "minimum" ? 0 : replica.highWatermark
  replica.highWatermark = advancedHighWatermark(least, logEnd(replica), logEnds)
  const reached = leadership.waiting.filter(({ offset }) => offset < replica.highWatermark)
  if (reached.length === 0) return
  leadership.waiting = leadership.waiting.filter(({ offset }) => offset >= replica.highWatermark)
  const required = requiredReplicas(kafka, draft, broker, partition)
  const isEnough = kafka.behaviour.minInsyncReplicasCheck === "off" || maximalIsr(leadership).length >= required
  for (const produce of reached) {
    answer(draft, broker, partition, produce, isEnough ? null : "NOT_ENOUGH_REPLICAS_AFTER_APPEND")
    if (isEnough) recordAcknowledgement(draft, partition, replica, produce, required)
  }
}

/**
 * Whether the high watermark may advance. It may not while the stored ISR is smaller than min.insync.replicas
 * (KAFKA-15583).
 */
export const mayAdvance = (
  kafka: Kafka,
  state: Pick<DataPlane, "brokers">,
  broker: BrokerId,
  partition: PartitionName,
  { isr }: Leadership,
): boolean =>
  kafka.behaviour.highWatermarkBelowMinIsr === "moves" ||
  kafka.behaviour.minInsyncReplicasCheck === "off" ||
  isr.length >= requiredReplicas(kafka, state, broker, partition)

/** Refuses the produce requests that wait at a replica when it stops being the leader. */
export function refuseWaiting(draft: Draft<DataPlane>, broker: BrokerId, partition: PartitionName): void {
  const waiting = draft.replicas[replicaName(broker, partition)]?.leadership?.waiting ?? []
  for (const produce of waiting) answer(draft, broker, partition, produce, "NOT_LEADER")
}

function answer(
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partition: PartitionName,
  produce: WaitingProduce,
  error: ProduceError | null,
): void {
  const { client, value } = produce
  send(draft.clientChannels, brokerProcess(broker), client, { kind: "ProduceResponse", partition, value, error })
}

/**
 * For the properties: records the acknowledgement, and whether too few replicas held the record. A replica whose copy
 * was deleted or lost in the meantime counts as holding it.
 */
function recordAcknowledgement(
  draft: Draft<DataPlane>,
  partition: PartitionName,
  leader: Draft<Replica>,
  produce: WaitingProduce,
  required: number,
): void {
  const { offset, value } = produce
  const acknowledged = draft.history.acknowledged[partition] ?? []
  acknowledged.push({ topicId: leader.topicId, offset, value })
  draft.history.acknowledged[partition] = acknowledged
  const holds = (broker: BrokerId) => {
    const copy = draft.replicas[replicaName(broker, partition)]
    // Without a replica of this topic, the broker has learned that the topic is deleted.
    return copy?.topicId !== leader.topicId || copy.log[offset]?.value === value || draft.history.lossy.includes(broker)
  }
  const holders = leader.replicas.filter(holds)
  if (holders.length < required)
    draft.history.thinAcknowledgements.push({ partition, offset, holders: holders.length, required })
}
