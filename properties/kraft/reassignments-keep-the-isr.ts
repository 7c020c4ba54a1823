import { alwaysNext } from "../../src/engine/index.ts"
import { isBeingReassigned, topicOf } from "../../src/model/broker/index.ts"
import type { KraftCluster } from "../../src/model/kraft/index.ts"
import { findMetadataChange } from "./metadata-change.ts"
import { replicaRemoval } from "./situations.ts"

/** Replicas that are to be removed still protect the records. They may go once others do so in their place. */
export const reassignmentsKeepTheIsr = alwaysNext<KraftCluster>({
  name: "reassignments-keep-the-isr",
  exercisedBy: replicaRemoval,
  says: "When a reassignment ends, all replicas are in sync, or at least as many as before, not counting the replicas that it added",
  cites: ["kraft.reassignment"],
  broken(earlier, later) {
    const change = findMetadataChange(earlier, later)
    if (change === null) return null
    const { was, is } = change
    for (const [partition, after] of Object.entries(is.partitions)) {
      const before = was.partitions[partition]
      const topic = topicOf(partition)
      if (!before || was.topics[topic]?.topicId !== is.topics[topic]?.topicId) continue
      if (isBeingReassigned(after) || before.replicas.every((broker) => after.replicas.includes(broker))) continue
      // With `prompt`, one step can hold several changes. A member may have left by another one: it has failed, or is still a replica.
      const hasLeftOtherwise = (broker: number): boolean =>
        after.partitionEpoch > before.partitionEpoch + 1 &&
        !after.isr.includes(broker) &&
        (after.replicas.includes(broker) || is.brokers[broker]?.isFenced !== false || is.brokers[broker].isStopping)
      const inSync = before.isr.filter((broker) => !before.adding.includes(broker) && !hasLeftOtherwise(broker))
      if (after.isr.length < Math.min(inSync.length, after.replicas.length))
        return { partition, replicas: after.replicas, isr: after.isr, before: before.isr }
    }
    return null
  },
})
