import { type AlwaysNext, alwaysNext, type Step } from "../../src/engine/index.ts"
import { noBroker, topicOf } from "../../src/model/broker/index.ts"
import type { KraftCluster } from "../../src/model/kraft/index.ts"
import { findMetadataChange, type MetadataChange } from "./metadata-change.ts"
import { inactiveBroker } from "./situations.ts"

/**
 * A fenced broker, and one that is shutting down, cannot lead. If it joined an ISR, nobody might be left who can. It may remain in
 * an ISR that it was in, as the last member (KIP-841).
 */
export const isrMembersAreLive = (isUncleanByDefault: boolean): AlwaysNext<KraftCluster> =>
  alwaysNext<KraftCluster>({
    name: "isr-members-are-live",
    exercisedBy: inactiveBroker,
    says: "No broker joins an ISR, or is made a leader, while it is fenced or shutting down, unless a cancelled reassignment would leave the ISR empty",
    cites: [
      "kraft.alter-partition",
      "kraft.topic-creation",
      "kraft.election",
      "kraft.return-before-fencing",
      "kafka.isr-eligibility",
    ],
    broken(earlier, later, step) {
      const change = findMetadataChange(earlier, later)
      if (change === null) return null
      const { was, is } = change
      const isActive = (broker: number) => is.brokers[broker]?.isFenced === false && !is.brokers[broker].isStopping
      for (const [partition, { isr, leader, leaderEpoch }] of Object.entries(is.partitions)) {
        const before = was.partitions[partition]
        const joined = isr.find((broker) => before?.isr.includes(broker) !== true && !isActive(broker))
        if (joined !== undefined && !isUncleanCancellation(step, change, partition, isUncleanByDefault))
          return { partition, broker: joined, isr, before: before?.isr ?? [] }
        // A broker that has restarted does not lead because it did so before.
        const isSame =
          leader === before?.leader && was.brokers[leader ?? noBroker]?.epoch === is.brokers[leader ?? noBroker]?.epoch
        if (leader !== null && !isSame && !isActive(leader)) return { partition, leader, leaderEpoch }
      }
      return null
    },
  })

/**
 * Whether a step cancels a reassignment while no original replica is in sync. Kafka then deliberately makes the first replica the ISR,
 * even a fenced one, if the topic allows unclean elections (PartitionReassignmentRevert). That broker must still not lead.
 */
function isUncleanCancellation(
  { action }: Step,
  { was, is }: MetadataChange,
  partition: string,
  isUncleanByDefault: boolean,
): boolean {
  const before = was.partitions[partition]
  const after = is.partitions[partition]
  if (action !== "CancelReassignment" || !before || !after) return false
  if (!(was.topics[topicOf(partition)]?.uncleanElection ?? isUncleanByDefault)) return false
  return before.isr.every((one) => before.adding.includes(one)) && after.isr.every((one) => one === after.replicas[0])
}
