import type { ClusterConfig } from "../../src/model/zk-mode/index.ts"
import type { AnyClusterConfig } from "../kafka/stored-partitions.ts"
import { type ClusterFacts, clusterGoalPrecondition } from "./cluster-facts.ts"
import {
  countFailedReplicas,
  countIsolatedBrokers,
  countSlowFollowers,
  deposesLeader,
  expiries,
  followersLag,
  hasSurvivingController,
  isReassigned,
  isReplicated,
  stops,
} from "./leader-changes.ts"
import type { Preconditions } from "./precondition.ts"

const losesLeader = (cluster: ClusterFacts): boolean =>
  deposesLeader(cluster) || (isReplicated(cluster) && cluster.has(...stops, "diskFailures"))

/** Whether a broker can continue for a while without the news from its controller. */
const learnsLate = ({ config, isSlow }: ClusterFacts): boolean =>
  "kraft" in config ? isSlow("metadata", "control") : isSlow("control", "fromController")

const isAcknowledged = ({ kafka, topics }: ClusterFacts): boolean =>
  (kafka.acks.includes("all") || kafka.producer === "idempotent") &&
  (kafka.minInsyncReplicasLimit === "atMostReplicas" ||
    topics.some((topic) => topic.minInsyncReplicas <= topic.replicationFactor))

/** What the goals of brokers and clients need, in both modes. */
export const brokerGoalPreconditions: Preconditions<AnyClusterConfig> = {
  "a-partition-leader-fails-over": clusterGoalPrecondition(
    "a leader that fails or is moved, and a replica that can take over",
    (cluster) =>
      losesLeader(cluster) ||
      isReassigned(cluster) ||
      (cluster.topics.length > 0 && hasSurvivingController(cluster) && cluster.has("brokerCrashes")),
  ),
  "an-isr-shrinks-to-one": clusterGoalPrecondition("a fault for each follower of a partition", (cluster) =>
    cluster.topics.some(
      ({ replicationFactor }) =>
        replicationFactor > 1 && replicationFactor - 1 <= countFailedReplicas(cluster) + countSlowFollowers(cluster),
    ),
  ),
  "a-zombie-leader-accepts-a-write": clusterGoalPrecondition(
    "a record that arrives late, and a leader that is deposed while running and notices late",
    (cluster) => cluster.isWritten && deposesLeader(cluster) && learnsLate(cluster) && cluster.isSlow("clients"),
  ),
  "a-record-is-acknowledged-and-read": clusterGoalPrecondition(
    "a record with acks=all, and a consumer",
    (cluster) => cluster.isWritten && cluster.kafka.consumer === "reads" && isAcknowledged(cluster),
  ),
  "a-follower-truncates": clusterGoalPrecondition(
    "a record that followers fetch late or not at all, and a leader that is replaced and then follows",
    (cluster) =>
      (cluster.isWritten && isReplicated(cluster) && countIsolatedBrokers(cluster) > 0) ||
      (followersLag(cluster) && (deposesLeader(cluster) || (isReplicated(cluster) && cluster.has("brokerCrashes")))),
  ),
  "a-partition-is-without-a-leader": clusterGoalPrecondition("a fault for each replica of a partition", (cluster) => {
    const slow = cluster.kafka.uncleanElection === "on" ? 0 : countSlowFollowers(cluster)
    const fails = ({ replicationFactor }: ClusterFacts["topics"][number]): boolean =>
      replicationFactor <= countFailedReplicas(cluster) + slow
    const isLeft = "kraft" in cluster.config || cluster.kafka.brokers > cluster.count("brokersRemoved")
    return hasSurvivingController(cluster) && isLeft && countFailedReplicas(cluster) > 0 && cluster.topics.some(fails)
  }),
}

/** What the goals of a controller that ZooKeeper elects need. */
export const controllerGoalPreconditions: Preconditions<ClusterConfig> = {
  "a-controller-fails-over": clusterGoalPrecondition(
    "a controller that fails or is moved",
    (cluster) =>
      cluster.has(...expiries, "brokerCrashes", "controllerMoves") ||
      countIsolatedBrokers(cluster) > 0 ||
      (cluster.kafka.brokers > 1 && cluster.has(...stops)),
  ),
  "a-zombie-controller": clusterGoalPrecondition(
    "two brokers, and a controller that is deposed while running and notices late",
    (cluster) =>
      cluster.kafka.brokers > 1 &&
      (countIsolatedBrokers(cluster) > 0 ||
        (cluster.isSlow("zookeeper") && cluster.has("sessionExpiries", "controllerMoves"))),
  ),
  "a-topic-is-deleted-while-one-of-its-brokers-is-down": clusterGoalPrecondition(
    "a topic deletion, and a broker that stops",
    ({ topics, has }) => topics.length > 0 && has("topicsDeleted") && has(...stops),
  ),
  "a-topic-deletion-completes": clusterGoalPrecondition(
    "a topic deletion",
    ({ topics, has }) => topics.length > 0 && has("topicsDeleted"),
  ),
}
