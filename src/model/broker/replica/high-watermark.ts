import type { Draft } from "immer"
import { applyRule } from "../../apply-rule.ts"
import type { HighWatermarkInput } from "../../rule-inputs.ts"
import type { BrokerBehaviour, Kafka } from "../config.ts"
import { computeHighWatermark } from "../decisions/high-watermark.ts"
import { replicaName } from "../names.ts"
import type { BrokerId, DataPlane, Leadership, PartitionName } from "../state.ts"
import { completeWaitingProduces } from "./acknowledgements.ts"
import { ignoresPendingMembers, letsHighWatermarkFall } from "./leader.variants.ts"
import { buildLeaderInput, hasMinIsr, maximalIsr, requiredReplicas } from "./leader-input.ts"
import { logEnd } from "./log.ts"

type Positions = Pick<HighWatermarkInput, "isr" | "maximalIsr" | "highWatermark" | "logEndOffset" | "logEndOffsets">

/**
 * A leader raises its high watermark to the smallest log end in the ISR. Brokers that a pending change adds count as members. A
 * member that is no replica any more, as at the end of a reassignment, does not (Partition.maybeIncrementLeaderHW).
 */
function nextHighWatermark(behaviour: BrokerBehaviour, known: Positions, minInsyncReplicas: () => number): number {
  const { isr, highWatermark, logEndOffset, logEndOffsets } = known
  const members = ignoresPendingMembers(behaviour) ? isr : known.maximalIsr
  const least = letsHighWatermarkFall(behaviour) ? 0 : highWatermark
  const ends = members.map((member) => logEndOffsets[member])
  const next = computeHighWatermark(least, logEndOffset, ends)
  return next !== highWatermark && hasMinIsr(behaviour, isr, minInsyncReplicas) ? next : highWatermark
}

/** A leader updates its high watermark, and responds to the produce requests that waited for it. */
export function advanceHighWatermark(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partition: PartitionName,
): void {
  const replica = draft.replicas[replicaName(broker, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership) return
  const { behaviour, replacedRules } = kafka
  const positions: Positions = {
    isr: leadership.isr,
    maximalIsr: maximalIsr(leadership),
    highWatermark: replica.highWatermark,
    logEndOffset: logEnd(replica),
    logEndOffsets: leadership.followers,
  }
  const original = (input: HighWatermarkInput) => nextHighWatermark(behaviour, input, () => input.minInsyncReplicas)
  // Both branches apply the same rule unless a user has replaced it. The second reads less of the state, which makes
  // searches faster.
  const next = replacedRules.highWatermark
    ? applyRule(replacedRules, "highWatermark", buildLeaderInput(kafka, draft, broker, partition), original)
    : nextHighWatermark(behaviour, positions, () => requiredReplicas(kafka, draft, broker, partition))
  if (next !== positions.highWatermark) replica.highWatermark = next
  completeWaitingProduces(kafka, draft, broker, partition)
}

/** Whether the ISR is large enough for the high watermark to advance. If not, waiting requests can time out. */
export const mayAdvance = (
  kafka: Kafka,
  state: Pick<DataPlane, "brokers" | "replicas">,
  broker: BrokerId,
  partition: PartitionName,
  { isr }: Leadership,
): boolean => hasMinIsr(kafka.behaviour, isr, () => requiredReplicas(kafka, state, broker, partition))
