import type { PropertyMutant } from "./mutant.ts"
import { orders, reassignableCluster, smallConfig, withNonPreferredLeader } from "./small-clusters.ts"

/** Mutants for the properties about controllers, brokers and topics. */
export const clusterMutants: readonly PropertyMutant[] = [
  {
    property: "nothing-changes-without-zookeeper",
    system: "cluster",
    wrong: "two of four ZooKeeper servers commit a write",
    config: smallConfig(2, 1, { serverCrashes: 2, topicsDeleted: 1 }, { zookeeper: { servers: 4 } }),
    set: { "zookeeper.writeQuorum": "half" },
  },
  {
    property: "one-controller-acts",
    system: "cluster",
    wrong: "controllers write without checking that no other one has been elected (before KAFKA-6082)",
    config: smallConfig(2, 1, { controllerMoves: 1, preferredElections: 1 }, withNonPreferredLeader(2, 1)),
    set: { "kafka.controllerWriteFencing": "off" },
  },
  {
    property: "one-leader-per-epoch",
    system: "cluster",
    wrong: "an election does not raise the leader epoch",
    config: smallConfig(2, 1, { preferredElections: 1 }, withNonPreferredLeader(2, 1)),
    set: { "kafka.electionEpoch": "kept" },
  },
  {
    property: "epochs-never-fall",
    system: "cluster",
    wrong: "an election does not raise the leader epoch",
    config: smallConfig(2, 1, { preferredElections: 1 }, withNonPreferredLeader(2, 1)),
    set: { "kafka.electionEpoch": "kept" },
  },
  {
    property: "isr-within-replicas",
    system: "cluster",
    wrong: "a dead leader that nobody can replace leaves the ISR and stays the leader",
    config: smallConfig(2, 1, { brokerCrashes: 2 }),
    set: { "kafka.offlineLeader": "kept" },
  },
  {
    property: "isr-within-replicas",
    system: "cluster",
    wrong: "two replicas of a partition can be on the same broker",
    config: smallConfig(2, 1, {}),
    set: { "kafka.replicaAssignment": "withRepetition" },
  },
  {
    property: "reassignments-stand",
    system: "cluster",
    wrong:
      "a controller that resigns keeps its reassignments, and starts them again when it is next elected (before KAFKA-5310)",
    config: smallConfig(1, 1, { reassignments: 2, controllerMoves: 1, brokerCrashes: 1 }, reassignableCluster),
    set: { "kafka.resignation": "keepsReassignments" },
  },
  {
    property: "stopping-brokers-stay-out-of-isrs",
    system: "cluster",
    wrong: "a controller accepts an ISR with a broker that is shutting down (before KAFKA-14140)",
    config: smallConfig(
      2,
      1,
      { controlledShutdowns: 1 },
      { prompt: ["checkpoints"], kafka: { brokers: 3, clients: 0, topics: orders(2, 1) } },
    ),
    set: { "kafka.ineligibleReplicas": "accepted" },
  },
  {
    property: "one-registration-per-broker",
    system: "cluster",
    wrong: "a second broker takes over a registered id",
    config: smallConfig(2, 1, { secondBrokers: 1 }),
    set: { "kafka.brokerRegistration": "overwrite" },
  },
  {
    property: "requests-reach-the-life-they-are-meant-for",
    system: "cluster",
    wrong: "brokers do not check the broker epoch in control requests (before KIP-380)",
    config: smallConfig(2, 1, { brokerCrashes: 1, preferredElections: 1 }, withNonPreferredLeader(2, 1)),
    set: { "kafka.brokerEpochInControlRequests": "off" },
  },
  {
    property: "deleted-topics-stay-deleted",
    system: "cluster",
    wrong: "brokers keep the logs of deleted topics, and topics have no id",
    config: smallConfig(2, 1, { records: 1, topicsDeleted: 1, topicsCreated: 1 }),
    set: { "kafka.stopReplica": "keepsLog", "kafka.topicIds": "off" },
  },
  {
    property: "deleted-topics-stay-deleted",
    system: "cluster",
    wrong: "a deletion does not wait for dead brokers, and topics have no id",
    config: smallConfig(
      2,
      1,
      { records: 1, brokerCrashes: 1, topicsDeleted: 1, topicsCreated: 1 },
      {
        prompt: ["clients", "zookeeper", "control", "fetches", "checkpoints"],
        kafka: { brokers: 2, clients: 1, topicIds: "off", topics: orders(2, 1) },
      },
    ),
    set: { "kafka.topicDeletion": "liveReplicas" },
  },
  {
    property: "bootstrap-answers-agree",
    system: "cluster",
    wrong: "a broker that starts gets no metadata",
    config: smallConfig(2, 1, { brokerCrashes: 1 }),
    set: { "kafka.startupMetadata": "none" },
  },
  {
    property: "cluster-heals",
    system: "cluster",
    wrong: "the controller does not notice a broker that has restarted between two reads (KAFKA-7235)",
    config: smallConfig(2, 1, { brokerCrashes: 1 }, { kafka: { brokers: 3, clients: 0, topics: orders(2, 1) } }),
    set: { "kafka.bounceDetection": "off" },
  },
  {
    property: "leaders-know-their-isr",
    system: "cluster",
    wrong: "a controller that has lost its connection does not recognize its own write, and the leader waits forever",
    config: smallConfig(
      2,
      1,
      { cuts: 1, slowFollowers: 1, records: 1 },
      {
        inFlight: "dropped",
        prompt: ["clients", "control", "checkpoints"],
        kafka: { brokers: 2, clients: 1, alterPartitionConflict: "comparedAgain", topics: orders(2, 1) },
      },
    ),
    set: { "kafka.alterPartitionConflict": "refused" },
  },
]
