import { type AfterHealing, afterHealing } from "../../src/engine/index.ts"
import { topicOf } from "../../src/model/broker/index.ts"
import { settingsChange } from "./situations.ts"
import { type KafkaClusterState, replicaOf, storedMetadata } from "./stored-partitions.ts"

type Topics = Readonly<Record<string, { readonly minInsyncReplicas: number }>>

/**
 * An acknowledgement is checked by the value that its leader knows. So a leader that never learns the value must show here.
 * A broker without a value of its own uses that of the scenario.
 */
export const leadersKnowMinInsyncReplicas = (ofScenario: Topics): AfterHealing<KafkaClusterState> =>
  afterHealing<KafkaClusterState>({
    name: "leaders-know-min-insync-replicas",
    exercisedBy: settingsChange,
    says: "Once faults stop, every leader uses its topic's stored min.insync.replicas",
    cites: ["kafka.topic-config"],
    broken(state) {
      const { partitions, topics, brokers } = storedMetadata(state)
      for (const stored of partitions) {
        const { partition, leader: broker, isBeingDeleted } = stored
        if (broker === null || isBeingDeleted || !(broker in brokers) || !replicaOf(state, stored, broker)?.leadership)
          continue
        const { logSettings, minInsyncReplicas } = state.brokers[broker] ?? {}
        const used =
          logSettings?.[partition] ??
          minInsyncReplicas?.[topicOf(partition)] ??
          ofScenario[topicOf(partition)]?.minInsyncReplicas
        const configured = topics[topicOf(partition)]?.minInsyncReplicas ?? used
        if (used !== undefined && used !== configured) return { partition, broker, used, configured }
      }
      return null
    },
  })
