import { always } from "../../src/engine/index.ts"
import { topicDeletion } from "./situations.ts"
import { type KafkaClusterState, storedPartitions } from "./stored-partitions.ts"

/** A topic is identified by its id. Another topic of the same name has none of its records. */
export const deletedTopicsStayDeleted = always<KafkaClusterState>({
  name: "deleted-topics-stay-deleted",
  exercisedBy: topicDeletion,
  says: "A deleted topic stays deleted, and a new topic of the same name has none of its records",
  cites: ["kafka.topic-deletion", "kafka.topic-id-check", "kafka.stop-replica"],
  broken(state) {
    const { deletedTopicIds, origins } = state.history
    for (const { partition, topicId } of storedPartitions(state)) {
      if (deletedTopicIds.includes(topicId)) return { partition, topicId, what: "deleted, and there again" }
    }
    for (const name in state.replicas) {
      const replica = state.replicas[name]
      const foreign = replica?.log.find(
        (entry) => entry !== null && entry.content === undefined && !origins[entry.value]?.includes(replica.topicId),
      )
      if (replica && foreign)
        return {
          replica: name,
          topicId: replica.topicId,
          record: foreign.value,
          producedTo: origins[foreign.value] ?? [],
        }
    }
    return null
  },
})
