// The events of a Kafka cluster in each mode, and the order of its timeouts.

import { isKraft, type KafkaClusterState, storedPartitions } from "../../../properties/kafka/stored-partitions.ts"
import type { Step } from "../../engine/index.ts"
import type { Timeouts, Vocabulary, WantedChoice } from "../language/vocabulary.ts"
import { ensembleElections, ensembleGrain } from "./ensemble-vocabulary.ts"
import type { KafkaDraft, KafkaWord } from "./kafka-arguments.ts"
import { brokerFaultWords } from "./kafka-broker-faults.ts"
import { brokerWords, isPaused } from "./kafka-brokers.ts"
import { clientWords, polling, read, write } from "./kafka-clients.ts"
import { controllerWords, zooKeeperWords } from "./kafka-controllers.ts"
import { topicWords } from "./kafka-topics.ts"
import { producerWords } from "./kafka-transactions.ts"
import { applicationWords } from "./kafka-transactions-application.ts"
import { transactionFaultWords } from "./kafka-transactions-faults.ts"
import { hasTransactionEvents } from "./kafka-transactions-state.ts"
import { isMisdirected, listTransactionTimeouts } from "./kafka-transactions-timing.ts"
import { kraftFaultWords } from "./kraft-faults.ts"
import { kraftEventNeeds, zooKeeperModeEventNeeds } from "./needs.ts"
import { networkWords } from "./network.ts"
import { rackWords } from "./racks.ts"
import { explainImpossible } from "./reasons.ts"
import { timingWords } from "./timing.ts"
import { zooKeeperModeFaultWords } from "./zk-mode-faults.ts"

const timeouts: Timeouts<KafkaClusterState> = {
  groups: [
    // replica.high.watermark.checkpoint.interval.ms: 5 s
    ["CheckpointHighWatermarks"],
    // broker.session.timeout.ms: 9 s, and zookeeper.session.timeout.ms: 18 s
    ["ExpireLostSession"],
    // replica.lag.time.max.ms and request.timeout.ms: 30 s
    [
      "ShrinkIsrJointly",
      "ShrinkIsr",
      "RequestTimesOut",
      "ConnectionTimesOut",
      "ControlledShutdownTimesOut",
      "StopWithoutController",
    ],
    // unclean.leader.election.interval.ms and leader.imbalance.check.interval.seconds: 5 min
    ["ElectPeriodically", "RebalanceLeader"],
  ],
  onRequest: polling,
  elections: ["StandForElection", ...ensembleElections],
  // Metadata spreads before the next fetch, so that no leader has two ISR changes under way. `check` tries that race.
  yieldsTo: { HandleFetch: ["CommitMetadata", "FetchMetadataLog", "ReadMetadata"] },
  waits: isMisdirected,
  listDue: (draft) => [...listSlowFollowers(draft), ...listTransactionTimeouts(draft)],
}

/** The steps that remove each follower whose replication is paused from the ISR, as replica.lag.time.max.ms would. */
const listSlowFollowers = ({ state, holds }: KafkaDraft): readonly Step[] =>
  holds.length === 0
    ? []
    : storedPartitions(state).flatMap(({ partition, leader, isr }) =>
        isr
          .filter((follower) => follower !== leader && isPaused(holds, leader, follower))
          .map((follower) => ({ action: "ShrinkIsrOfSlowFollower", choice: { leader, follower, partition } })),
      )

/**
 * Applies an event that is written as a step, as in a trace. A write or a read also runs until its response. With
 * ZooKeeper, an admin request that is impossible at the broker that it names is tried at any broker, because settling
 * may have elected another controller than the trace had.
 */
function applyStep(draft: KafkaDraft, step: Step): void {
  const choice = step.choice as WantedChoice
  const { broker: _, ...request } = choice
  // With ZooKeeper, a request names the broker that is the controller.
  const isAdminRequest = !isKraft(draft.state) && /Topic$|Leader$|Replicas?$|Reassignment$|Election$/.test(step.action)
  if (step.action === "Produce") write(draft, choice)
  else if (step.action === "Consume") read(draft, choice)
  else if (!draft.tryStep(step.action, choice)) draft.step(step.action, isAdminRequest ? request : choice)
}

const createVocabulary = (
  ofMode: readonly KafkaWord[],
  eventNeeds: Vocabulary<KafkaClusterState>["eventNeeds"],
  grain: Vocabulary<KafkaClusterState>["grain"],
): Vocabulary<KafkaClusterState> => ({
  words: [
    ...clientWords,
    ...topicWords,
    ...brokerWords,
    ...brokerFaultWords,
    ...rackWords<KafkaClusterState>(),
    ...networkWords<KafkaClusterState>("broker"),
    ...timingWords<KafkaClusterState>(),
    ...producerWords,
    ...transactionFaultWords,
    ...applicationWords,
    ...ofMode,
  ],
  eventNeeds,
  timeouts,
  // The topics start new, so that each first replica leads, and the history also keeps the records with acks=1.
  needs: { start: "created", "kafka.remembersAcks1": true },
  grain,
  applyStep,
  explainImpossible,
  focus(state, config) {
    // A location that names any producer makes the timeline show the columns of transactions.
    if (hasTransactionEvents(config)) return { producer: 1 }
    const [only, other] = storedPartitions(state).filter(({ partition }) => !partition.startsWith("__"))
    return only === undefined || other !== undefined ? {} : { partition: only.partition }
  },
})

export const kraftVocabulary = createVocabulary([...controllerWords, ...kraftFaultWords], kraftEventNeeds, {
  key: "kraft.grain",
  levels: ["log", "raft", "voters"],
})
export const zooKeeperModeVocabulary = createVocabulary(
  [...zooKeeperWords, ...zooKeeperModeFaultWords],
  zooKeeperModeEventNeeds,
  ensembleGrain,
)
