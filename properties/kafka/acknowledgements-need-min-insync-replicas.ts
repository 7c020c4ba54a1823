import { always } from "../../src/engine/index.ts"
import { acknowledgement } from "./situations.ts"
import type { KafkaClusterState } from "./stored-partitions.ts"

/** Compares the logs at the time of the acknowledgement, not what the leader knows about them. */
export const acknowledgementsNeedMinInsyncReplicas = always<KafkaClusterState>({
  name: "acknowledgements-need-min-insync-replicas",
  exercisedBy: acknowledgement,
  says: "A record is acknowledged with acks=all only if at least min.insync.replicas replicas have stored it, or all replicas if there are fewer",
  cites: ["kafka.min-insync-replicas", "kafka.topic-config"],
  broken: ({
    history: {
      thinAcknowledgements: [thin],
    },
  }) => (thin ? { ...thin } : null),
})
