import type { Draft } from "immer"
import type { Kafka } from "../config.ts"
import type { AlterPartitionError, ControllerMessage, IsrChange } from "../messages.ts"
import { replicaName } from "../names.ts"
import type { BrokerId, DataPlane, PartitionName, Replica } from "../state.ts"
import { advance } from "./leader.ts"

export type AlterPartitionResult = Extract<ControllerMessage, { kind: "AlterPartitionResponse" }>["result"]

/** A request for a new ISR, with what the leader knows of the partition and of its members. */
export function isrChange(
  kafka: Kafka,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  replica: Draft<Replica>,
  isr: readonly BrokerId[],
): IsrChange {
  const { topicId, leaderEpoch, partitionEpoch } = replica
  const change = { topicId, leaderEpoch, partitionEpoch, isr: [...isr] }
  if (kafka.behaviour.brokerEpochInAlterPartition === "notSent") return change
  const epochs = isr.flatMap((member) => {
    const epoch = member === broker ? draft.brokers[broker]?.brokerEpoch : replica.leadership?.followerEpochs?.[member]
    return epoch == null ? [] : [[member, epoch] as const]
  })
  return { ...change, brokerEpochs: Object.fromEntries(epochs) }
}

export const isPending = ({ leadership, leaderEpoch, partitionEpoch }: Replica, change: IsrChange): boolean =>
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

/**
 * Before KAFKA-12686 a new LeaderAndIsr removed the queued change of a partition. The request that was under way
 * stayed, so its response could be taken for that of the next change.
 */
export function cancelIsrChange(kafka: Kafka, draft: Draft<DataPlane>, id: BrokerId, partition: PartitionName): void {
  const update = draft.brokers[id]?.isrUpdates[partition]
  if (update && kafka.behaviour.pendingIsrOnLeaderAndIsr === "forgotten") update.unsent = null
}
