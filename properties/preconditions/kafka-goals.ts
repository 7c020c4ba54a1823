import type { ClusterConfig } from "../../src/model/zk-mode/index.ts"
import { type Cluster, clusterGoalNeed, type KafkaConfig } from "./cluster-facts.ts"
import {
  cutOff,
  deaths,
  deposesLeader,
  expiries,
  followersLag,
  hasWitness,
  isReassigned,
  isReplicated,
  slowFollowers,
  stops,
} from "./leader-changes.ts"
import type { Needs } from "./need.ts"

const losesLeader = (cluster: Cluster): boolean =>
  deposesLeader(cluster) || (isReplicated(cluster) && cluster.has(...stops, "diskFailures"))

/** Whether a broker can continue for a while without the news from its controller. */
const learnsLate = ({ config, isSlow }: Cluster): boolean =>
  "kraft" in config ? isSlow("metadata", "control") : isSlow("control", "fromController")

const isAcknowledged = ({ kafka, topics }: Cluster): boolean =>
  (kafka.acks.includes("all") || kafka.producer === "idempotent") &&
  (kafka.minInsyncReplicasLimit === "atMostReplicas" ||
    topics.some((topic) => topic.minInsyncReplicas <= topic.replicationFactor))

/** What the goals of brokers and clients need, in both modes. */
export const brokerGoalNeeds: Needs<KafkaConfig> = {
  "a-partition-leader-fails-over": clusterGoalNeed(
    "a leader that fails or is moved, and a replica that can take over",
    (cluster) =>
      losesLeader(cluster) ||
      isReassigned(cluster) ||
      (cluster.topics.length > 0 && hasWitness(cluster) && cluster.has("brokerCrashes")),
  ),
  "an-isr-shrinks-to-one": clusterGoalNeed("a fault for each follower of a partition", (cluster) =>
    cluster.topics.some(
      ({ replicationFactor }) =>
        replicationFactor > 1 && replicationFactor - 1 <= deaths(cluster) + slowFollowers(cluster),
    ),
  ),
  "a-zombie-leader-accepts-a-write": clusterGoalNeed(
    "a record that arrives late, and a leader that is deposed while running and notices late",
    (cluster) => cluster.isWritten && deposesLeader(cluster) && learnsLate(cluster) && cluster.isSlow("clients"),
  ),
  "a-record-is-acknowledged-and-read": clusterGoalNeed(
    "a record with acks=all, and a consumer",
    (cluster) => cluster.isWritten && cluster.kafka.consumer === "reads" && isAcknowledged(cluster),
  ),
  "a-follower-truncates": clusterGoalNeed(
    "a record that followers fetch late or not at all, and a leader that is replaced and then follows",
    (cluster) =>
      (cluster.isWritten && isReplicated(cluster) && cutOff(cluster) > 0) ||
      (followersLag(cluster) && (deposesLeader(cluster) || (isReplicated(cluster) && cluster.has("brokerCrashes")))),
  ),
  "a-partition-is-without-a-leader": clusterGoalNeed("a fault for each replica of a partition", (cluster) => {
    const slow = cluster.kafka.uncleanElection === "on" ? 0 : slowFollowers(cluster)
    const fails = ({ replicationFactor }: Cluster["topics"][number]): boolean =>
      replicationFactor <= deaths(cluster) + slow
    const isLeft = "kraft" in cluster.config || cluster.kafka.brokers > cluster.count("brokersRemoved")
    return hasWitness(cluster) && isLeft && deaths(cluster) > 0 && cluster.topics.some(fails)
  }),
}

/** What the goals of a controller that ZooKeeper elects need. */
export const controllerGoalNeeds: Needs<ClusterConfig> = {
  "a-controller-fails-over": clusterGoalNeed(
    "a controller that fails or is moved",
    (cluster) =>
      cluster.has(...expiries, "brokerCrashes", "controllerMoves") ||
      cutOff(cluster) > 0 ||
      (cluster.kafka.brokers > 1 && cluster.has(...stops)),
  ),
  "a-zombie-controller": clusterGoalNeed(
    "two brokers, and a controller that is deposed while running and notices late",
    (cluster) =>
      cluster.kafka.brokers > 1 &&
      (cutOff(cluster) > 0 || (cluster.isSlow("zookeeper") && cluster.has("sessionExpiries", "controllerMoves"))),
  ),
  "a-topic-is-deleted-while-one-of-its-brokers-is-down": clusterGoalNeed(
    "a topic deletion, and a broker that stops",
    ({ topics, has }) => topics.length > 0 && has("topicsDeleted") && has(...stops),
  ),
  "a-topic-deletion-completes": clusterGoalNeed(
    "a topic deletion",
    ({ topics, has }) => topics.length > 0 && has("topicsDeleted"),
  ),
}
