import { afterHealing } from "../../src/engine/index.ts"
import { type KafkaClusterState, replicaOf, storedPartitions } from "./stored-partitions.ts"

/**
 * Kafka violates this property if the controller loses the response to its write of an ISR, and treats the write as that of another
 * process. The leader then changes its ISR no more. After a shrink acks=all waits for the follower that has left.
 */
export const leadersKnowTheirIsr = afterHealing<KafkaClusterState>({
  name: "leaders-know-their-isr",
  says: "Once faults stop, every leader knows its partition's stored ISR",
  cites: ["kafka.isr-change-response", "kafka.alter-partition-conflict"],
  broken(state) {
    for (const stored of storedPartitions(state)) {
      const { partition, leader, isr, isBeingDeleted } = stored
      const known = leader === null || isBeingDeleted ? undefined : replicaOf(state, stored, leader)?.leadership?.isr
      if (known !== undefined && (known.length !== isr.length || !isr.every((broker) => known.includes(broker))))
        return { what: "a leader with an old ISR", partition, leader, known: [...known], isr: [...isr] }
    }
    return null
  },
})
