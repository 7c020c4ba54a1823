import type { Draft } from "immer"
import { send } from "../../network/channels.ts"
import { type Kafka, topicConfig } from "../config.ts"
import type { ProduceError } from "../messages.ts"
import { brokerProcess, replicaName, topicOf } from "../names.ts"
import type { BrokerId, DataPlane, Leadership, PartitionName, Replica, WaitingProduce } from "../state.ts"
import { afterLoss } from "./after-loss.ts"
import { ignoresMinInsyncReplicas, requiresMoreThanExist } from "./leader.variants.ts"

/**
 * Responds to the produce requests with acks=all whose records the high watermark has passed. They succeed only if the ISR
 * still has enough members (Partition.checkEnoughReplicasReachOffset).
 */
export function answerWaiting(kafka: Kafka, draft: Draft<DataPlane>, broker: BrokerId, partition: PartitionName): void {
  const replica = draft.replicas[replicaName(broker, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership) return
  const reached = leadership.waiting.filter(({ offset }) => offset < replica.highWatermark)
  if (reached.length === 0) return
  leadership.waiting = leadership.waiting.filter(({ offset }) => offset >= replica.highWatermark)
  const required = requiredReplicas(kafka, draft, broker, partition)
  const isEnough = ignoresMinInsyncReplicas(kafka.behaviour) || maximalIsr(leadership).length >= required
  for (const produce of reached) {
    answer(draft, broker, partition, produce, isEnough ? null : "NOT_ENOUGH_REPLICAS_AFTER_APPEND")
    if (isEnough && !kafka.isOpen) recordAcknowledgement(draft, partition, replica, produce, required)
  }
}

/** The stored ISR together with a pending change: every broker that may be in the ISR by now (PartitionState.maximalIsr). */
export const maximalIsr = ({ isr, pending }: Pick<Leadership, "isr" | "pending">): readonly BrokerId[] =>
  pending === null ? isr : [...isr, ...pending.isr.filter((broker) => !isr.includes(broker))]

/**
 * The number of in-sync replicas that acks=all requires, by the topic configuration and the replicas that this broker knows
 * (Partition.effectiveMinIsr).
 */
export function requiredReplicas(
  kafka: Kafka,
  state: Pick<DataPlane, "brokers" | "replicas">,
  broker: BrokerId,
  partition: PartitionName,
): number {
  const topic = topicOf(partition)
  const known = state.brokers[broker]
  const minInsyncReplicas =
    known?.logSettings?.[partition] ?? known?.minInsyncReplicas[topic] ?? topicConfig(kafka, topic).minInsyncReplicas
  const replicas = state.replicas[replicaName(broker, partition)]?.replicas.length ?? 0
  return minInsyncReplicas > replicas && !requiresMoreThanExist(kafka.behaviour) ? replicas : minInsyncReplicas
}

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

/** For the properties: records the acknowledgement, and whether too few replicas have stored the record. */
function recordAcknowledgement(
  draft: Draft<DataPlane>,
  partition: PartitionName,
  leader: Draft<Replica>,
  produce: WaitingProduce,
  required: number,
): void {
  const { offset, value } = produce
  const acknowledged = draft.history.acknowledged[partition] ?? []
  acknowledged.push({ topicId: leader.topicId, offset, value, ...afterLoss(draft.history, partition, leader, offset) })
  draft.history.acknowledged[partition] = acknowledged
  const holders = leader.replicas.filter((broker) => hasStored(draft, broker, partition, leader, produce))
  if (holders.length < required)
    draft.history.thinAcknowledgements.push({ partition, offset, holders: holders.length, required })
}

/** Whether a replica has a record, or had it until its disk lost it or the replica was deleted. */
function hasStored(
  state: DataPlane,
  broker: BrokerId,
  partition: PartitionName,
  { topicId, leadership, log }: Replica,
  { offset, value }: WaitingProduce,
): boolean {
  const name = replicaName(broker, partition)
  const holds = (copy?: Replica | null): boolean =>
    copy?.topicId === topicId && (copy.log[offset]?.value === value || offset < copy.logStart)
  if (holds(state.replicas[name])) return true
  // A client may still reach a follower's old process, while the leader replicates to the new one.
  const copy = (state.newestReplicas ?? state.replicas)[name]
  if (holds(copy)) return true
  if (leadership === null) return false
  const isInSync = maximalIsr(leadership).includes(broker)
  const lostEpoch = state.history.lostEpochs[`${broker}/${topicId}/${partition}`]
  if (isInSync && lostEpoch !== undefined && lostEpoch >= (log[offset]?.epoch ?? -1)) return true
  // The retry of a record from an earlier epoch is acknowledged without a new fetch.
  const hasFetched = (leadership.followers[broker] ?? 0) > offset || (isInSync && offset < leadership.startOffset)
  return copy?.topicId !== topicId && hasFetched
}
