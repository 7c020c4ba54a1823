import type { Draft } from "immer"
import type { Kafka } from "../config.ts"
import type { BrokerId, DataPlane, Leadership, PartitionName } from "../state.ts"

/**
 * How a leader changes the ISR that is stored in the cluster's metadata. Replicas need nothing else from ZooKeeper or
 * from the KRaft controller. In the other direction, new leaders and ISRs reach them as a `PartitionState`.
 */
export interface StoredIsr {
  /** Whether a leader can ask for a new ISR now. */
  canChange(
    kafka: Kafka,
    state: Pick<DataPlane, "brokers">,
    broker: BrokerId,
    partition: PartitionName,
    leadership: Leadership,
  ): boolean
  /** Whether a leader knows that the process which has fetched from it is alive, so that it may join the ISR. */
  isEligible(state: Pick<DataPlane, "metadata">, leader: BrokerId, follower: BrokerId, leadership: Leadership): boolean
  /** Whether a leader serves no clients of a partition, because it waits for the response to such a change. */
  isWaiting?(kafka: Kafka, state: Pick<DataPlane, "replicas">, broker: BrokerId, partition: PartitionName): boolean
  /** Asks for a new ISR, which is pending until the response arrives. */
  change(
    kafka: Kafka,
    draft: Draft<DataPlane>,
    broker: BrokerId,
    partition: PartitionName,
    isr: readonly BrokerId[],
  ): void
}
