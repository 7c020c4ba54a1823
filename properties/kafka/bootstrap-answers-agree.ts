import { afterHealing } from "../../src/engine/index.ts"
import { type PartitionName, topicOf } from "../../src/model/broker/index.ts"
import { isCreatedUnnoticed, isKraft, type KafkaCluster, storedMetadata, upBrokers } from "./stored-partitions.ts"

/**
 * A client can bootstrap from any broker. Each answers with all brokers and the leader of every partition, as they are
 * stored. With ZooKeeper, two kinds of topics are ignored. While a deletion waits for a missing broker, some brokers
 * still list the topic. A deleted topic can stay in a broker's metadata for ever, if the broker had no session at that
 * moment or the controller died before it sent the update. No controller sends it again
 * (ZkMetadataCache.updateMetadata).
 */
export const bootstrapAnswersAgree = afterHealing<KafkaCluster>({
  name: "bootstrap-answers-agree",
  says: "Once faults stop, every broker gives a new client the same complete list of brokers and partition leaders. With ZooKeeper, a new partition is not judged if the controller has created its state without knowing it (leaderless-partition)",
  cites: ["kafka.bootstrap", "kafka.update-metadata", "kafka.broker-startup", "kafka.controller-failover"],
  broken(state) {
    const stored = storedMetadata(state)
    const brokers = Object.keys(stored.brokers)
      .map(Number)
      .sort((a, b) => a - b)
    const isIgnored = (partition: PartitionName) =>
      stored.topics[topicOf(partition)]?.isBeingDeleted === true || isCreatedUnnoticed(state, partition)
    const isForgotten = (topicId: number) => !isKraft(state) && state.history.deletedTopicIds.includes(topicId)
    const leaders = Object.fromEntries(
      stored.partitions
        .filter(({ partition }) => !isIgnored(partition))
        .map(({ partition, leader, leaderEpoch }) => [partition, `${leader}@${leaderEpoch}`]),
    )
    const expected = JSON.stringify([brokers, Object.entries(leaders).sort()])
    for (const broker of upBrokers(state)) {
      const known = state.metadata[broker] ?? { brokers: [], partitions: {} }
      const answers = Object.entries(known.partitions)
        .filter(([partition, { topicId }]) => !isIgnored(partition) && !isForgotten(topicId))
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
