import type { PropertyMutant } from "./mutant.ts"
import { orders, smallConfig, withNonPreferredLeader } from "./small-clusters.ts"

/** A partition is added to a topic, and a client may write to it before it reads from it. */
const newPartition = smallConfig(
  1,
  1,
  { topicsExpanded: 1, records: 1 },
  {
    prompt: ["clients", "zookeeper", "control", "checkpoints"],
    kafka: {
      brokers: 1,
      clients: 1,
      offsetReset: "earliest",
      topics: { orders: { partitions: 1, expandsTo: 2, replicationFactor: 1, minInsyncReplicas: 1 } },
    },
  },
)

/** Mutants for the properties about records, producers and consumers. */
export const recordMutants: readonly PropertyMutant[] = [
  {
    property: "acknowledged-records-survive",
    system: "cluster",
    wrong: "a replica outside the ISR can become the leader",
    config: smallConfig(2, 1, { brokerCrashes: 1, slowFollowers: 1, records: 1 }),
    set: { "kafka.uncleanElection": "on" },
  },
  {
    property: "in-sync-replicas-hold-acknowledged-records",
    system: "cluster",
    wrong: "followers truncate to their own high watermark (before KIP-101)",
    config: smallConfig(3, 2, { records: 1, preferredElections: 1 }, withNonPreferredLeader(3, 2)),
    set: { "kafka.truncation": "highWatermark" },
  },
  {
    property: "acknowledgements-need-min-insync-replicas",
    system: "cluster",
    wrong: "acks=all does not require min.insync.replicas",
    config: smallConfig(
      2,
      2,
      { brokerCrashes: 1, records: 1 },
      { kafka: { brokers: 3, clients: 1, isrChange: "zooKeeper", topics: orders(2, 2) } },
    ),
    set: { "kafka.minInsyncReplicasCheck": "off" },
  },
  {
    property: "replicas-agree",
    system: "cluster",
    wrong: "followers do not truncate",
    config: smallConfig(2, 1, { preferredElections: 1, records: 3 }, withNonPreferredLeader(2, 1)),
    set: { "kafka.truncation": "none" },
  },
  {
    property: "high-watermark-never-falls",
    system: "cluster",
    wrong: "a follower can join the ISR however far it is behind, and the leader then lowers its high watermark",
    config: smallConfig(2, 1, { slowFollowers: 1, records: 1 }),
    set: { "kafka.isrExpansion": "anyFetch", "kafka.highWatermark": "minimum" },
  },
  {
    property: "followers-keep-what-their-leader-has",
    system: "cluster",
    wrong:
      "a follower whose offset was out of range starts again at the beginning of the leader's log, though that log has only grown (before KAFKA-2143)",
    config: smallConfig(
      2,
      1,
      { records: 5, brokerCrashes: 1, slowFollowers: 1 },
      {
        kafka: {
          brokers: 2,
          clients: 1,
          truncation: "highWatermark",
          uncleanElection: "on",
          consumer: "idle",
          acks: ["all"],
          topics: orders(2, 1),
        },
        prompt: ["clients", "zookeeper", "control", "checkpoints"],
      },
    ),
    set: { "kafka.outOfRange": "startsOver" },
  },
  {
    property: "consumers-read-what-stays",
    system: "cluster",
    wrong: "consumers read to the end of the leader's log",
    config: smallConfig(2, 1, { preferredElections: 1, records: 1 }, withNonPreferredLeader(2, 1)),
    set: { "kafka.consumerReads": "logEnd" },
  },
  {
    property: "consumers-notice-truncation",
    system: "cluster",
    wrong:
      "consumers keep reading after a leader change without checking whether their last record still exists (before KIP-320)",
    config: smallConfig(
      2,
      1,
      { records: 3, brokerCrashes: 1, slowFollowers: 1 },
      {
        kafka: { brokers: 2, clients: 1, uncleanElection: "on", producer: "idempotent", topics: orders(2, 1) },
        prompt: ["clients", "zookeeper", "control", "checkpoints"],
      },
    ),
    set: { "kafka.consumerValidation": "none" },
  },
  {
    property: "consumers-skip-nothing",
    system: "cluster",
    wrong: "a consumer starts at the end of a partition that is new to it (the default of auto.offset.reset)",
    config: newPartition,
    set: { "kafka.offsetReset": "latest" },
  },
  {
    property: "latest-offsets-never-fall",
    system: "cluster",
    wrong: "a new leader returns its high watermark as the latest offset, however far it is behind (before KIP-207)",
    config: smallConfig(
      2,
      1,
      { preferredElections: 1, records: 1, offsetLookups: 3 },
      { ...withNonPreferredLeader(2, 1), prompt: ["clients", "zookeeper", "control", "checkpoints"] },
    ),
    set: { "kafka.latestOffset": "anyTime" },
  },
  {
    property: "idempotent-records-appear-once",
    system: "cluster",
    wrong: "a leader treats a duplicate batch as a sequence gap, so the producer renumbers the batch",
    config: smallConfig(
      1,
      1,
      { records: 1, cuts: 1 },
      { kafka: { brokers: 1, clients: 1, producer: "idempotent", topics: orders(1, 1) } },
    ),
    set: { "kafka.duplicateSequence": "outOfOrder" },
  },
  {
    property: "records-keep-their-order",
    system: "cluster",
    wrong: "a producer without idempotence has two requests in flight for one partition, and retries them",
    config: smallConfig(
      1,
      1,
      { records: 2, brokerCrashes: 1 },
      {
        kafka: {
          brokers: 1,
          producer: "retries",
          acks: ["all"],
          pipelining: true,
          consumer: "idle",
          topics: orders(1, 1),
        },
        prompt: ["zookeeper", "control", "checkpoints"],
      },
    ),
    set: { "kafka.produceRequests": 2 },
  },
  {
    property: "sequences-have-no-gaps",
    system: "cluster",
    wrong: "a leader that has lost a batch accepts the next one",
    config: smallConfig(
      1,
      1,
      { records: 3, brokerCrashes: 1, lostTails: 1 },
      {
        kafka: { brokers: 1, producer: "idempotent", consumer: "idle", topics: orders(1, 1) },
        prompt: ["clients", "zookeeper", "control"],
      },
    ),
    set: { "kafka.sequenceGap": "accepted" },
    isRare: true,
  },
  {
    property: "leaders-know-min-insync-replicas",
    system: "cluster",
    wrong: "a broker misses a configuration change while it creates a log (KAFKA-8813)",
    config: smallConfig(
      2,
      1,
      { topicsCreated: 1, configsAltered: 1, slowLogCreations: 1 },
      {
        kafka: {
          brokers: 2,
          clients: 0,
          topics: { orders: { replicationFactor: 2, minInsyncReplicas: 1, exists: false } },
        },
        prompt: ["clients", "zookeeper", "fetches", "checkpoints"],
      },
    ),
    set: { "kafka.configInLogCreation": "missed" },
    isRare: true,
  },
  {
    property: "orderly-stops-hand-over",
    system: "cluster",
    wrong: "a broker shuts down without asking the controller",
    config: smallConfig(2, 1, { controlledShutdowns: 1 }),
    set: { "kafka.shutdownRequest": "skipped" },
  },
  {
    property: "clients-do-not-fail",
    system: "cluster",
    wrong: "a producer fails a send because the leader has forgotten the producer (aiokafka, issue 510)",
    config: smallConfig(
      1,
      1,
      { records: 2, retentions: 1 },
      {
        kafka: { brokers: 1, producer: "idempotent", producerState: "refused", consumer: "idle", topics: orders(1, 1) },
        prompt: ["clients", "checkpoints"],
      },
    ),
    set: { "kafka.unknownProducer": "fails" },
  },
]
