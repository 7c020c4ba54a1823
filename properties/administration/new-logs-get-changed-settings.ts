import { afterHealing } from "../../src/engine/index.ts"
import { topicOf } from "../../src/model/broker/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { settingsChange } from "../kafka/situations.ts"
import { replicaOf, storedMetadata, upBrokers } from "../kafka/stored-partitions.ts"

/** A leader whose log has an old min.insync.replicas can acknowledge records that too few replicas hold. */
export const newLogsGetChangedSettings = afterHealing<ClusterState>({
  name: "new-logs-get-changed-settings",
  exercisedBy: settingsChange,
  says: "Once faults stop, a log keeps its initial min.insync.replicas only if its topic still has that value",
  cites: ["kafka.config-in-log-creation"],
  broken(state) {
    const { partitions, topics } = storedMetadata(state)
    for (const stored of partitions) {
      const { partition } = stored
      const configured = topics[topicOf(partition)]?.minInsyncReplicas ?? 1
      for (const broker of upBrokers(state)) {
        const used = state.brokers[broker]?.logSettings?.[partition] ?? configured
        if (used !== configured && replicaOf(state, stored, broker))
          return { what: "a log with old settings", partition, broker, used, configured }
      }
    }
    return null
  },
})
