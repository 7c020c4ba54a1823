import type { Draft } from "immer"
import type { Kafka } from "../config.ts"
import type { IsrChange } from "../messages.ts"
import type { BrokerId, DataPlane, Replica } from "../state.ts"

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
