import { afterHealing } from "../../src/engine/index.ts"
import { type PartitionName, topicOf } from "../../src/model/broker/index.ts"
import { type KafkaClusterState, storedMetadata, upBrokers } from "./stored-partitions.ts"

/**
 * A client can bootstrap from any broker. Each responds with all brokers and the leader of every partition, as they are
 * stored. While a deletion waits for a missing broker, some brokers still list the topic.
 */
export const bootstrapAnswersAgree = afterHealing<KafkaClusterState>({
  name: "bootstrap-answers-agree",
  says: "Once faults stop, every broker gives a new client the same complete list of brokers and partition leaders. Topics that are being deleted do not count",
  cites: ["kafka.bootstrap", "kafka.update-metadata", "kafka.broker-startup", "kafka.controller-failover"],
  broken(state) {
    const stored = storedMetadata(state)
    const brokers = Object.keys(stored.brokers)
      .map(Number)
      .sort((a, b) => a - b)
    const isIgnored = (partition: PartitionName) => stored.topics[topicOf(partition)]?.isBeingDeleted === true
    const leaders = Object.fromEntries(
      stored.partitions
        .filter(({ partition }) => !isIgnored(partition))
        .map(({ partition, leader, leaderEpoch }) => [partition, `${leader}@${leaderEpoch}`]),
    )
    const expected = JSON.stringify([brokers, Object.entries(leaders).sort()])
    for (const broker of upBrokers(state)) {
      const known = state.metadata[broker] ?? { brokers: [], partitions: {} }
      const answers = Object.entries(known.partitions)
        .filter(([partition]) => !isIgnored(partition))
        .map(([partition, { leader, leaderEpoch }]) => [partition, `${leader}@${leaderEpoch}`])
      if (JSON.stringify([known.brokers, answers.sort()]) === expected) continue
      return {
        broker,
        answers: { brokers: known.brokers, leaders: Object.fromEntries(answers) },
        expected: { brokers, leaders },
      }
    }
    return null
  },
})
