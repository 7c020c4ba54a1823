import { always } from "../../src/engine/index.ts"
import { reassignment } from "./situations.ts"
import { type KafkaClusterState, storedPartitions } from "./stored-partitions.ts"

/**
 * An administrator who cancels or replaces a reassignment can rely on it that the earlier one does not return
 * (KIP-455).
 */
export const reassignmentsStand = always<KafkaClusterState>({
  name: "reassignments-stand",
  exercisedBy: reassignment,
  says: "Once a reassignment is accepted, only a later request can replace it",
  cites: ["kafka.reassignment", "kafka.reassignment-replacement", "kafka.controller-resignation"],
  broken(state) {
    for (const { partition, topicId, target } of storedPartitions(state)) {
      const known = state.history.reassigned[partition]
      if (known?.topicId !== topicId || known.asked.some((asked) => asked.join() === target.join())) continue
      return { partition, target, accepted: known.asked[0] ?? [], askedSince: known.asked.slice(1) }
    }
    return null
  },
})
