import type { Draft } from "immer"
import type { Kafka } from "../config.ts"
import { advancedHighWatermark } from "../decisions/high-watermark.ts"
import { replicaName } from "../names.ts"
import type { BrokerId, DataPlane, Leadership, PartitionName } from "../state.ts"
import { answerWaiting, maximalIsr, requiredReplicas } from "./acknowledgements.ts"
import { advancesBelowMinIsr, ignoresPendingMembers, letsHighWatermarkFall } from "./leader.variants.ts"
import { logEnd } from "./log.ts"

/**
 * A leader raises its high watermark to the smallest log end in the ISR, and responds to the produce requests that waited for
 * it. Brokers that a pending change adds count as members. A member that is no replica any more, as at the end of a
 * reassignment, does not (Partition.maybeIncrementLeaderHW).
 */
export function advance(kafka: Kafka, draft: Draft<DataPlane>, broker: BrokerId, partition: PartitionName): void {
  const replica = draft.replicas[replicaName(broker, partition)]
  const leadership = replica?.leadership
  if (!replica || !leadership) return
  const isr = ignoresPendingMembers(kafka.behaviour) ? leadership.isr : maximalIsr(leadership)
  const least = letsHighWatermarkFall(kafka.behaviour) ? 0 : replica.highWatermark
  const next = advancedHighWatermark(
    least,
    logEnd(replica),
    isr.map((member) => leadership.followers[member]),
  )
  const hasNews = next !== replica.highWatermark || leadership.waiting.some(({ offset }) => offset < next)
  if (!hasNews || !mayAdvance(kafka, draft, broker, partition, leadership)) return
  replica.highWatermark = next
  answerWaiting(kafka, draft, broker, partition)
}

/** The high watermark stays while the stored ISR is smaller than min.insync.replicas (Partition.isUnderMinIsr). */
export const mayAdvance = (
  kafka: Kafka,
  state: Pick<DataPlane, "brokers" | "replicas">,
  broker: BrokerId,
  partition: PartitionName,
  { isr }: Leadership,
): boolean => advancesBelowMinIsr(kafka.behaviour) || isr.length >= requiredReplicas(kafka, state, broker, partition)
