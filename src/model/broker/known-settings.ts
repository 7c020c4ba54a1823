// Maps the modelled settings of `known-settings/table.ts` to the keys of a cluster. The other rows of that table are only named.

import { resolveDirectories, resolveQuorum, splitList } from "./known-settings/nodes.ts"
import { idempotentRequestsMax, resolveProducer } from "./known-settings/producer.ts"
import { listUnusedKeys, topicSettings } from "./known-settings/table.ts"
import {
  defaultOfTopics,
  guessReplicationFactor,
  inheritMinInsyncReplicas,
  resolveBrokers,
  resolveLeaderRebalance,
} from "./known-settings/topic-defaults.ts"
import { noteTopicElections } from "./topic-elections.ts"

/** The topics of a cluster that names none. */
const defaultTopics = ["orders"]

const countEntries = (list: unknown): number | undefined =>
  typeof list === "number" ? list : splitList(list).length || undefined

const switchValues = { true: "on", false: "off" } as const

/**
 * The settings that a scenario can have under `kafka`, for all brokers or for clients. Each entry of this file is a
 * `KnownSetting`:
 * - `name` is Kafka's name, `in` the section where it is written, and `is` the path of the model's key.
 * - `values` maps Kafka's values to the model's, and `#` stands for any whole number.
 * - `translate` computes the model's value, where no table can list it.
 * - `says` is the hint for the user.
 * - `takes` tells whether a value is meant for `is`, where the model has a key of the same name too.
 * - `includedIn` names a value that includes another one, so that the two do not conflict.
 * - `implies` gives further keys to set, and `combine` what follows from several settings together.
 * - `shared` gives the default of a setting for all topics, and `guess` the values that an omitted one may really have.
 * - `unused` accepts a setting that the model ignores, and says whether that `matters` for a real cluster.
 */
const inKafka = [
  { name: "broker.count", is: "kafka.brokers", says: "the number of brokers is `brokers`" },
  {
    name: "min.insync.replicas",
    is: "kafka.topics.*.minInsyncReplicas",
    combine: inheritMinInsyncReplicas,
    shared: { value: defaultOfTopics("min.insync.replicas"), members: defaultTopics },
    says: "each topic has its `minInsyncReplicas`; this is the default of topics without one",
  },
  {
    name: "default.replication.factor",
    is: "kafka.topics.*.replicationFactor",
    shared: { value: defaultOfTopics("default.replication.factor"), members: defaultTopics },
    combine: resolveBrokers,
    guess: guessReplicationFactor,
    says: "each topic has its `replicationFactor`; this is the default of topics without one",
  },
  {
    name: "replication.factor",
    is: "kafka.topics.*.replicationFactor",
    says: "each topic has its `replicationFactor`; this is the default of topics without one",
  },
  {
    name: "num.partitions",
    is: "kafka.topics.*.partitions",
    says: "each topic has its `partitions`; this is the default of topics without them",
  },
  {
    name: "unclean.leader.election.enable",
    is: "kafka.uncleanElection",
    values: switchValues,
    says: "write `uncleanElection`, which is on or off for all topics",
  },
  {
    name: "auto.create.topics.enable",
    is: "kafka.autoCreateTopics",
    values: switchValues,
    says: "write `autoCreateTopics`, which is on or off",
  },
  {
    name: "acks",
    is: "kafka.acks",
    values: { "-1": "all", all: "all", "1": "1", "0": "0" },
    says: "write `acks`, a list of all, 1 and 0: each producer picks one of them for each record",
  },
  {
    name: "enable.idempotence",
    is: "kafka.producer",
    // Kafka's producer retries unless `retries` is 0.
    values: { true: "idempotent", false: "retries" },
    includedIn: { retries: "givesUp" },
    combine: resolveProducer,
    says: "write `producer`, which is idempotent, retries (resends without sequence numbers) or givesUp (retries=0)",
  },
  {
    name: "retries",
    is: "kafka.producer",
    values: { "0": "givesUp", "#": "retries" },
    includedIn: { retries: "idempotent" },
    combine: resolveProducer,
    says: "write `producer`, which is givesUp (retries=0), retries or idempotent",
  },
  {
    name: "replica.selector.class",
    is: "kafka.consumerReplica",
    values: {
      "org.apache.kafka.common.replica.leaderselector": "leader",
      "org.apache.kafka.common.replica.rackawarereplicaselector": "follower",
    },
    says: "write `consumerReplica`, which is leader, or follower for a selector that prefers a nearby replica",
  },
  {
    name: "max.in.flight.requests.per.connection",
    is: "kafka.produceRequests",
    translate: (requests: unknown) => (Number(requests) > idempotentRequestsMax ? idempotentRequestsMax : requests),
    implies: (requests: unknown) => (Number(requests) > 1 ? { pipelining: true } : {}),
    says: "write `produceRequests`, the number of partitions to which a client sends at the same time, and `pipelining: true` for several requests to one partition",
  },
  {
    name: "auto.offset.reset",
    is: "kafka.offsetReset",
    values: { latest: "latest", earliest: "earliest" },
    unused: { values: ["none"], matters: true, because: "a consumer without a valid position always resets it" },
    says: "write `offsetReset`, which is latest or earliest",
  },
  {
    name: "log.flush.interval.messages",
    is: "kafka.flushesEveryRecord",
    values: { "1": true, "#": false },
    says: "write `flushesEveryRecord: true` for the value 1; with any other, a power failure can cost the last records",
  },
  {
    name: "log.dirs",
    is: "kafka.logDirectories",
    translate: countEntries,
    combine: resolveDirectories,
    says: "write the directories with commas between them, or their number as `logDirectories`",
  },
  { name: "version", is: "kafka.profile", says: "write the release as `profile`" },
] as const

/** What people write for one topic. */
const inTopics = [
  {
    name: "unclean.leader.election.enable",
    is: "kafka.topics.*.uncleanLeaderElectionEnable",
    values: { true: true, false: false },
    combine: noteTopicElections,
    says: "write true or false, the same for all topics",
  },
  { name: "num.partitions", is: "kafka.topics.*.partitions", says: "write `partitions`" },
  {
    name: "replicas",
    is: "kafka.topics.*.replicationFactor",
    takes: (value: unknown) => !Array.isArray(value),
    says: "write `replicationFactor`",
  },
] as const

/** Rejects the settings of the other mode: those of KRaft with ZooKeeper, and the reverse. */
const refuse = (says: string, ...names: readonly string[]) => names.map((name) => ({ name, says, in: "kafka" }))

const rebalance = {
  name: "auto.leader.rebalance.enable",
  in: "kafka",
  is: "kafka.autoLeaderRebalance",
  combine: resolveLeaderRebalance,
  values: { true: true, false: false },
  says: "write `autoLeaderRebalance`, which is true or false",
} as const

const withZooKeeper = [
  rebalance,
  ...refuse(
    "the model `cluster` has ZooKeeper; write `model: kraft` for a cluster without it",
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "eligible.leader.replicas.version",
  ),
]

const withoutZooKeeper = [
  rebalance,
  {
    name: "process.roles",
    in: "kafka",
    is: "kraft.combined",
    translate: (roles: unknown) =>
      ({ broker: false, "broker,controller": true })[splitList(roles).toSorted().join() as "broker"],
    combine: resolveQuorum,
    says: "write the roles of the brokers, which are broker, or broker,controller",
  },
  {
    name: "controller.quorum.voters",
    in: "kafka",
    is: "kraft.controllers",
    translate: countEntries,
    implies: () => ({ staticQuorum: true }),
    says: "write the voters with commas between them, or `kraft.controllers` and `kraft.staticQuorum`",
  },
  ...refuse("the model `kraft` has no ZooKeeper; write `model: cluster` for a cluster with it", "zookeeper.connect"),
]

/** The feature that `kafka-features` switches on and off. */
const eligibleLeaderReplicas = {
  name: "eligible.leader.replicas.version",
  in: "kafka",
  is: "kraft.eligibleLeaderReplicas",
  values: { "1": "on", "0": "off" },
  says: "write `kraft.eligibleLeaderReplicas`, which is on or off",
} as const

/**
 * Kafka's names of settings, and what they are in a scenario. Names that differ from ours in dots and capitals only need no
 * entry, such as `replication.factor` in a topic.
 */
const settings = [
  ...inKafka.map((setting) => ({ ...setting, in: "kafka" })),
  ...inTopics.map((setting) => ({ ...setting, in: "kafka.topics.*" })),
]

const unused = [...listUnusedKeys("kafka"), ...listUnusedKeys("kafka.topics.*", topicSettings)]

/** All settings of a cluster with ZooKeeper: the modelled ones, and then those that are only accepted. */
export const settingsWithZooKeeper = [...settings, ...withZooKeeper, ...unused]

/** All settings of a cluster with KRaft, in the same order. */
export const settingsWithKraft = [...settings, ...withoutZooKeeper, eligibleLeaderReplicas, ...unused]
