import { invariant } from "../../../support/errors.ts"
import type { HighWatermarkInput } from "../../rule-inputs.ts"
import { type BrokerBehaviour, type Kafka, topicConfig } from "../config.ts"
import { replicaName, topicOf } from "../names.ts"
import type { BrokerId, DataPlane, Leadership, PartitionName } from "../state.ts"
import { advancesBelowMinIsr, requiresMoreThanExist } from "./leader.variants.ts"
import { logEnd } from "./log.ts"
/**
 * Collects all that a leader knows about a partition, as the input of a rule that a user has replaced. Searches are
 * faster if a step reads less of the state, so frequent steps build this only if the rule is in fact replaced.
 */
export function buildLeaderInput(
  kafka: Kafka,
  state: Pick<DataPlane, "brokers" | "replicas">,
  leader: BrokerId,
  partition: PartitionName,
): HighWatermarkInput {
  const replica = state.replicas[replicaName(leader, partition)]
  invariant(replica?.leadership, `broker ${leader} does not lead ${partition}`)
  const { leadership } = replica
  return {
    partition,
    leader,
    leaderEpoch: replica.leaderEpoch,
    leaderEpochStartOffset: leadership.startOffset,
    replicas: [...replica.replicas],
    isr: [...leadership.isr],
    maximalIsr: [...maximalIsr(leadership)],
    minInsyncReplicas: requiredReplicas(kafka, state, leader, partition),
    logStartOffset: replica.logStart,
    logEndOffset: logEnd(replica),
    highWatermark: replica.highWatermark,
    logEndOffsets: { ...leadership.followers, [leader]: logEnd(replica) },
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

/** The high watermark stays while the stored ISR is smaller than min.insync.replicas (Partition.isUnderMinIsr). */
export const hasMinIsr = (
  behaviour: BrokerBehaviour,
  isr: readonly BrokerId[],
  minInsyncReplicas: () => number,
): boolean => advancesBelowMinIsr(behaviour) || isr.length >= minInsyncReplicas()
