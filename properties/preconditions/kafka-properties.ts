import type { ClusterConfig } from "../../src/model/zk-mode/index.ts"
import { keepsController, keepsLeaders, keepsWriting, linksHeal, outages, writesAgain } from "./availability.ts"
import { type Cluster, clusterNeed, type KafkaConfig } from "./cluster-facts.ts"
import type { Needs } from "./need.ts"

const isPipelined = ({ kafka }: Cluster): boolean => kafka.pipelining === true && kafka.produceRequests > 1

/** Whether a broker can forget records that it has acknowledged, and with them the sequence numbers of their producer. */
const forgetsRecords = ({ kafka, has }: Cluster): boolean =>
  kafka.uncleanElection === "on" || has("uncleanElections", "lostDisks", "lostTails", "serverDiskLosses")

const healingLinks = clusterNeed("network partitions that heal", linksHeal)

/** When Kafka guarantees its conditional properties, in both modes. */
export const kafkaPropertyNeeds: Needs<KafkaConfig> = {
  "partitions-come-back": healingLinks,
  "leaders-know-their-isr": healingLinks,
  "leaders-know-min-insync-replicas": clusterNeed(
    "budgets.configsAltered, and network partitions that heal",
    (cluster) => cluster.has("configsAltered") && linksHeal(cluster),
  ),
  "orderly-stops-hand-over": clusterNeed(
    "a controlled shutdown, in a cluster that starts settled",
    ({ has, startsAtRest }) => has("controlledShutdowns") && startsAtRest,
  ),
  "clients-recover": clusterNeed(
    "a client, and enough replicas for acks=all after the faults have healed",
    (cluster) => cluster.kafka.clients > 0 && writesAgain(cluster),
  ),
  "partitions-are-led": clusterNeed("faults that leave each partition an electable replica", keepsLeaders),
  "reads-go-on": clusterNeed(
    "a client, and faults that leave each partition an electable replica",
    (cluster) => cluster.kafka.clients > 0 && keepsLeaders(cluster),
  ),
  "writes-go-on": clusterNeed(
    "a client, and faults that leave each partition a leader and min.insync.replicas",
    (cluster) => cluster.kafka.clients > 0 && keepsWriting(cluster),
  ),
  "consumers-skip-nothing": clusterNeed(
    "records, and a consumer with kafka.offsetReset=earliest",
    ({ kafka, isWritten }) => isWritten && kafka.consumer === "reads" && kafka.offsetReset === "earliest",
  ),
  "records-keep-their-order": clusterNeed(
    "one client, whose producer is idempotent or pipelines its requests",
    (cluster) => cluster.kafka.clients === 1 && (cluster.kafka.producer === "idempotent" || isPipelined(cluster)),
  ),
  "sequences-have-no-gaps": clusterNeed("an idempotent producer", ({ kafka }) => kafka.producer === "idempotent"),
  "clients-do-not-fail": clusterNeed(
    "a client; if its producer is idempotent, no pipelining and no fault that loses records",
    (cluster) =>
      cluster.kafka.clients > 0 &&
      !(cluster.kafka.producer === "idempotent" && (isPipelined(cluster) || forgetsRecords(cluster))),
  ),
}

/** With KRaft a network partition can stay forever (`cutLinks`). A process behind it does not recover. */
export const recoveryNeeds: Needs<KafkaConfig> = {
  "metadata-spreads": healingLinks,
  "brokers-register": healingLinks,
  "partitions-get-leaders": healingLinks,
  "replicas-catch-up": healingLinks,
  "reassignments-complete": healingLinks,
  "reassignments-wait-only-for-new-replicas": healingLinks,
  "removed-replicas-stop": healingLinks,
  "removed-leaders-leave": healingLinks,
  "bootstrap-answers-agree": healingLinks,
}

/** The preconditions of the properties for administrators of a cluster with ZooKeeper. */
export const administrationNeeds: Needs<ClusterConfig> = {
  "allowed-elections-happen": clusterNeed<ClusterConfig>(
    "kafka.altersUncleanElection, and faults that leave a working controller",
    (cluster) => cluster.kafka.altersUncleanElection === true && keepsController(cluster),
  ),
  "preferred-replicas-lead": clusterNeed<ClusterConfig>(
    "kafka.autoLeaderRebalance, and faults that leave a working controller",
    (cluster) => cluster.kafka.autoLeaderRebalance === true && keepsController(cluster),
  ),
  "controllers-know-reassignments": clusterNeed("a reassignment", ({ has }) => has("reassignments")),
  "reassignments-end": clusterNeed(
    "a reassignment, no topic deletion, and faults that leave all brokers and a working controller",
    (cluster) => cluster.has("reassignments") && !cluster.has(...outages, "topicsDeleted") && keepsController(cluster),
  ),
  "new-logs-get-changed-settings": clusterNeed(
    "budgets.slowLogCreations and budgets.configsAltered",
    ({ has }) => has("slowLogCreations") && has("configsAltered"),
  ),
}
