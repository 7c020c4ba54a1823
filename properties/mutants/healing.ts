import type { PropertyMutant } from "./mutant.ts"
import { orders, reassignableCluster, smallConfig, withNonPreferredLeader } from "./small-clusters.ts"

const withoutClients = { kafka: { brokers: 2, clients: 0, topics: orders(2, 1) } }

/** Mutants for the parts of `cluster-heals` with ZooKeeper. */
export const healingMutants: readonly PropertyMutant[] = [
  {
    property: "ensemble-recovers",
    system: "cluster",
    wrong: "a server that returns after an election is rejected by the leader",
    config: smallConfig(2, 1, { serverCrashes: 1 }, { ...withoutClients, zookeeper: { servers: 3 } }),
    set: { "zookeeper.synchronisation": "onlyAtElection" },
  },
  {
    property: "one-controller-remains",
    system: "cluster",
    wrong: "a controller resigns after a failed authentication, and keeps /controller (KAFKA-13461)",
    config: smallConfig(2, 1, { authenticationFailures: 1 }, withoutClients),
    set: { "kafka.authenticationFailure": "resignation" },
  },
  {
    property: "brokers-register",
    system: "cluster",
    wrong: "a broker never connects again after a failed authentication (KAFKA-7987)",
    // Without this fix, a broker can stay unregistered because of another bug: vanished-registration.
    config: smallConfig(
      2,
      1,
      { authenticationFailures: 1 },
      { kafka: { ...withoutClients.kafka, vanishedRegistration: "retried" } },
    ),
    set: { "kafka.authenticationFailure": "noSession" },
  },
  {
    property: "partitions-get-leaders",
    system: "cluster",
    wrong: "a new controller leaves the replicas of dead brokers as they are (KAFKA-3143)",
    config: smallConfig(
      2,
      1,
      { brokersRemoved: 2 },
      { kafka: { brokers: 3, clients: 0, topics: { orders: { ...orders(2, 1).orders, startIndex: 0 } } } },
    ),
    set: { "kafka.failoverReplicas": "kept" },
  },
  {
    property: "replicas-catch-up",
    system: "cluster",
    wrong: "the controller sends each request only once (KAFKA-1187)",
    config: smallConfig(
      2,
      1,
      { cuts: 1, preferredElections: 1 },
      {
        start: "restarted",
        inFlight: "dropped",
        kafka: {
          ...withNonPreferredLeader(2, 1).kafka,
          brokers: 2,
          clients: 0,
          alterPartitionConflict: "comparedAgain",
        },
      },
    ),
    set: { "kafka.controlRetry": "never" },
  },
  {
    property: "removed-replicas-stop",
    system: "cluster",
    wrong: "a broker rejects StopReplica with the replica's current epoch (KAFKA-13972)",
    config: smallConfig(1, 1, { reassignments: 2 }, reassignableCluster),
    set: { "kafka.stopReplicaEpoch": "above" },
  },
  {
    property: "deletions-complete",
    system: "cluster",
    wrong: "a new controller does not continue the deletion of a topic (KAFKA-1681)",
    config: smallConfig(2, 1, { controllerMoves: 1, topicsDeleted: 1 }, withoutClients),
    set: { "kafka.pendingDeletions": "left" },
  },
]
