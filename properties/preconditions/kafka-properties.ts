import type { ClusterConfig } from "../../src/model/zk-mode/index.ts"
import { failsAfterLoss } from "../kafka/clients-do-not-fail.ts"
import type { AnyClusterConfig } from "../kafka/stored-partitions.ts"
import { keepsController, keepsLeaders, keepsWriting, linksHeal, outages, writesAgain } from "./availability.ts"
import { type ClusterFacts, clusterPrecondition } from "./cluster-facts.ts"
import { asOptional, type Preconditions } from "./precondition.ts"

const isPipelined = ({ kafka }: ClusterFacts): boolean => kafka.pipelining === true && kafka.produceRequests > 1

/** Whether a broker can forget records that it has acknowledged, and with them the sequence numbers of their producer. */
const forgetsRecords = ({ kafka, has }: ClusterFacts): boolean =>
  kafka.uncleanElection === "on" || has("uncleanElections", "lostDisks", "lostTails", "serverDiskLosses")

const healingLinks = clusterPrecondition("network partitions that heal", linksHeal)

/** When Kafka guarantees its conditional properties, in both modes. */
export const kafkaPropertyPreconditions: Preconditions<AnyClusterConfig> = {
  "partitions-come-back": healingLinks,
  "leaders-know-their-isr": healingLinks,
  "leaders-know-min-insync-replicas": clusterPrecondition(
    "budgets.configsAltered, and network partitions that heal",
    (cluster) => cluster.has("configsAltered") && linksHeal(cluster),
  ),
  "orderly-stops-hand-over": clusterPrecondition(
    "a controlled shutdown, in a cluster that starts settled",
    ({ has, startsAtRest }) => has("controlledShutdowns") && startsAtRest,
  ),
  "clients-recover": clusterPrecondition(
    "a client, and enough replicas for acks=all after the faults have healed",
    (cluster) => cluster.kafka.clients > 0 && writesAgain(cluster),
  ),
  "partitions-are-led": clusterPrecondition("faults that leave each partition an electable replica", keepsLeaders),
  "reads-go-on": clusterPrecondition(
    "a client, and faults that leave each partition an electable replica",
    (cluster) => cluster.kafka.clients > 0 && keepsLeaders(cluster),
  ),
  "writes-go-on": clusterPrecondition(
    "a client, and faults that leave each partition a leader and min.insync.replicas",
    (cluster) => cluster.kafka.clients > 0 && keepsWriting(cluster),
  ),
  "consumers-skip-nothing": clusterPrecondition(
    "records, and a consumer with kafka.offsetReset=earliest",
    ({ kafka, isWritten }) => isWritten && kafka.consumer === "reads" && kafka.offsetReset === "earliest",
  ),
  "records-keep-their-order": clusterPrecondition(
    "one client, whose producer is idempotent or pipelines its requests",
    (cluster) => cluster.kafka.clients === 1 && (cluster.kafka.producer === "idempotent" || isPipelined(cluster)),
  ),
  "sequences-have-no-gaps": clusterPrecondition(
    "an idempotent producer",
    ({ kafka }) => kafka.producer === "idempotent",
  ),
  "clients-do-not-fail": {
    ...clusterPrecondition(
      "a client; if its producer is idempotent, no pipelining and no fault that loses records",
      (cluster) =>
        cluster.kafka.clients > 0 &&
        !(cluster.kafka.producer === "idempotent" && (isPipelined(cluster) || forgetsRecords(cluster))),
    ),
    isExempt: failsAfterLoss,
    isOptional: true,
  },
  "acknowledged-records-are-durable": asOptional(
    clusterPrecondition(
      "topics that allow no unclean election by their settings",
      ({ kafka }) =>
        kafka.uncleanElection === "off" && !("altersUncleanElection" in kafka && kafka.altersUncleanElection),
    ),
  ),
}

/** With KRaft a network partition can stay forever (`cutLinks`). A process behind it does not recover. */
export const recoveryPreconditions: Preconditions<AnyClusterConfig> = {
  "metadata-spreads": healingLinks,
  "majorities-elect-a-leader": asOptional(
    clusterPrecondition("a check that names it, because metadata-spreads covers it otherwise", () => false),
  ),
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
export const administrationPreconditions: Preconditions<ClusterConfig> = {
  "allowed-elections-happen": clusterPrecondition<ClusterConfig>(
    "kafka.altersUncleanElection, and faults that leave a working controller",
    (cluster) => cluster.kafka.altersUncleanElection === true && keepsController(cluster),
  ),
  "preferred-replicas-lead": clusterPrecondition<ClusterConfig>(
    "kafka.autoLeaderRebalance, and faults that leave a working controller",
    (cluster) => cluster.kafka.autoLeaderRebalance === true && keepsController(cluster),
  ),
  "controllers-know-reassignments": clusterPrecondition("a reassignment", ({ has }) => has("reassignments")),
  "reassignment-requests-end": clusterPrecondition<ClusterConfig>(
    "kafka.reassignsThroughZooKeeper, a reassignment and a topic deletion",
    ({ kafka, has }) => kafka.reassignsThroughZooKeeper === true && has("reassignments") && has("topicsDeleted"),
  ),
  "reassignments-end": clusterPrecondition(
    "a reassignment, no topic deletion, and faults that leave all brokers and a working controller",
    (cluster) => cluster.has("reassignments") && !cluster.has(...outages, "topicsDeleted") && keepsController(cluster),
  ),
  "new-logs-get-changed-settings": clusterPrecondition(
    "budgets.slowLogCreations and budgets.configsAltered",
    ({ has }) => has("slowLogCreations") && has("configsAltered"),
  ),
}
