import type { Draft } from "immer"
import type { BrokerBehaviour, Kafka } from "../config.ts"
import type { BrokerId, DataPlane, PartitionName } from "../state.ts"

/** A mutant: one fetch is enough to join the ISR. */
export const joinsAtAnyFetch = ({ isrExpansion }: BrokerBehaviour): boolean => isrExpansion === "anyFetch"

/** Before KAFKA-7128 a follower could join the ISR before it had reached the start of the leader epoch. */
export const joinsBeforeEpochStart = ({ isrExpansion }: BrokerBehaviour): boolean => isrExpansion !== "leaderEpochStart"

/** Before KAFKA-14140 a leader did not ask whether a follower was alive. */
export const acceptsDeadFollowers = ({ ineligibleReplicas }: BrokerBehaviour): boolean =>
  ineligibleReplicas === "accepted"

/** Before KAFKA-13091 a leader advanced the high watermark after a change of the ISR only at the next fetch. */
export const leavesHighWatermark = ({ highWatermarkOnIsrChange }: BrokerBehaviour): boolean =>
  highWatermarkOnIsrChange === "left"

/**
 * Before KAFKA-12686 a new LeaderAndIsr removed the queued change of a partition. The request that was in flight
 * stayed, so its response could be taken for that of the next change.
 */
export function cancelIsrChange(kafka: Kafka, draft: Draft<DataPlane>, id: BrokerId, partition: PartitionName): void {
  const update = draft.brokers[id]?.isrUpdates[partition]
  if (update && kafka.behaviour.pendingIsrOnLeaderAndIsr === "forgotten") update.unsent = null
}

/** A fix that no release has: a leader commits the records that have waited for a rejected ISR member (`rejected-expansion`). */
export const commitsAtRejection = ({ highWatermarkOnRejection }: BrokerBehaviour): boolean =>
  highWatermarkOnRejection === "tried"
