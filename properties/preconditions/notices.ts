import { allowedAcks } from "../../src/model/broker/index.ts"
import type { AnyClusterConfig } from "../kafka/stored-partitions.ts"
import { type ClusterFacts, clusterPrecondition } from "./cluster-facts.ts"
import { electsUncleanly } from "./leader-changes.ts"
import type { Preconditions } from "./precondition.ts"

/** The values of acks with which records are written. */
export const listAcks = ({ kafka, isWritten }: ClusterFacts): readonly string[] => (isWritten ? allowedAcks(kafka) : [])

/** When `check` looks out for each loss. No run has to reach one, so these preconditions are generous. */
export const noticePreconditions: Preconditions<AnyClusterConfig> = {
  "a-deleted-topic-returns": clusterPrecondition(
    "a client, kafka.autoCreateTopics and budgets.missingTopicsCreated",
    ({ kafka, has }) => kafka.clients > 0 && kafka.autoCreateTopics === "on" && has("missingTopicsCreated"),
  ),
  "a-lost-disk-costs-an-acknowledged-record": clusterPrecondition(
    "a record with acks=all, and a broker that loses data",
    (cluster) => listAcks(cluster).includes("all") && cluster.has("lostDisks", "lostTails"),
  ),
  "lost-metadata-costs-an-acknowledged-record": clusterPrecondition(
    "an acknowledged record, and a controller or a ZooKeeper server that loses data",
    (cluster) =>
      listAcks(cluster).some((one) => one !== "0") &&
      (cluster.has("controllerDiskLosses", "serverDiskLosses") ||
        (cluster.has("controllerTailLosses", "serverTailLosses") && cluster.has("topicsCreated", "topicsExpanded"))),
  ),
  "a-record-with-acks-1-is-lost": clusterPrecondition(
    "a record with acks=1, and two brokers",
    (cluster) => listAcks(cluster).includes("1") && cluster.kafka.brokers > 1,
  ),
  "an-unclean-election-loses-a-record": clusterPrecondition(
    "a record with acks=all, and unclean elections",
    (cluster) => listAcks(cluster).includes("all") && electsUncleanly(cluster),
  ),
  "a-consumer-skips-a-record": clusterPrecondition(
    "a record, and a consumer with kafka.offsetReset=latest",
    ({ kafka, isWritten }) => isWritten && kafka.consumer === "reads" && kafka.offsetReset === "latest",
  ),
  "a-stale-offset-skips-a-record": clusterPrecondition(
    "a record, a consumer, and a topic that is deleted and created again",
    ({ kafka, isWritten, has }) =>
      isWritten && kafka.consumer === "reads" && has("topicsDeleted") && has("topicsCreated", "missingTopicsCreated"),
  ),
}
