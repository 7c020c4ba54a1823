const switchValues = { true: "on", false: "off" } as const

/** What people write for all brokers, or for clients. */
const inKafka = [
  { name: "broker.count", is: "kafka.brokers", says: "the number of brokers is `brokers`" },
  {
    name: "min.insync.replicas",
    is: "kafka.topics.*.minInsyncReplicas",
    says: "each topic has its `minInsyncReplicas`; this is the default of topics without one",
  },
  {
    name: "default.replication.factor",
    is: "kafka.topics.*.replicationFactor",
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
    says: "write `producer`, which is idempotent, retries (resends without sequence numbers) or givesUp (retries=0)",
  },
  {
    name: "retries",
    is: "kafka.producer",
    values: { "0": "givesUp", "*": "retries" },
    includedIn: { retries: "idempotent" },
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
    implies: (requests: unknown) => (Number(requests) > 1 ? { pipelining: true } : {}),
    says: "write `produceRequests`, the number of partitions to which a client sends at the same time, and `pipelining: true` for several requests to one partition",
  },
  {
    name: "auto.offset.reset",
    is: "kafka.offsetReset",
    values: { latest: "latest", earliest: "earliest" },
    says: "write `offsetReset`, which is latest or earliest",
  },
  {
    name: "log.flush.interval.messages",
    says: "write `flushesEveryRecord: true` for the value 1; with any other, a power failure can cost the last records",
  },
  { name: "version", is: "kafka.profile", says: "write the release as `profile`" },
  {
    name: "inter.broker.protocol.version",
    says: "write the release as `profile`: brokers of different versions are not modelled",
  },
] as const

/** Names without a counterpart, by what decides here instead. */
type DecidedElsewhere = Readonly<Record<string, readonly string[]>>

const decidedElsewhere: DecidedElsewhere = {
  "list the ids of all brokers in `brokerIds`, such as [0, 1, 2]": ["broker.id", "node.id"],
  "racks are not modelled": ["broker.rack"],
  "there is no clock; `budgets.slowFollowers` says how often a leader removes a slow follower from the ISR": [
    "replica.lag.time.max.ms",
  ],
  "there is no clock; a request may time out at any moment": ["request.timeout.ms", "delivery.timeout.ms"],
  "`budgets.retentions` says how often a replica deletes its oldest record": [
    "log.retention.hours",
    "log.retention.minutes",
    "log.retention.ms",
    "log.retention.bytes",
  ],
  "`budgets.preferredElections` says how often a partition is given back to its preferred leader; the model `cluster` also has `autoLeaderRebalance`":
    ["auto.leader.rebalance.enable"],
  "`budgets.controlledShutdowns` says how often a broker does a controlled shutdown": ["controlled.shutdown.enable"],
  "`budgets.topicsDeleted` says how often a topic is deleted": ["delete.topic.enable"],
}

/** Features whose settings stand with brokers, topics and clients alike. */
const notModelled: DecidedElsewhere = {
  "tiered storage is not modelled": [
    ...["remote.*", "local.retention.*", "log.local.retention.*", "rsm.config.*", "rlmm.config.*"],
    ...["tiered.*", "confluent.tier.*"],
  ],
  "share groups are not modelled": ["share.*", "group.share.*"],
}

/** What people write for one topic. */
const inTopics = [
  {
    name: "unclean.leader.election.enable",
    says: "write `kafka.uncleanElection`, which is on or off for all topics",
  },
  { name: "num.partitions", is: "kafka.topics.*.partitions", says: "write `partitions`" },
  { name: "replicas", is: "kafka.topics.*.replicationFactor", says: "write `replicationFactor`" },
  { name: "retention.ms", says: "`budgets.retentions` sets how often a replica deletes its oldest record" },
  { name: "retention.bytes", says: "`budgets.retentions` sets how often a replica deletes its oldest record" },
  {
    name: "cleanup.policy",
    says: "only the model `compaction` compacts logs; here, `budgets.retentions` lets replicas delete old records",
  },
] as const

const withZooKeeper: DecidedElsewhere = {
  "`zookeeper.servers` says how many ZooKeeper servers there are": ["zookeeper.connect"],
  "there is no clock; `budgets.sessionExpiries` says how often a session expires": ["zookeeper.session.timeout.ms"],
  "the model `cluster` has ZooKeeper; write `model: kraft` for a cluster without it": [
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
  ],
}

const withoutZooKeeper: DecidedElsewhere = {
  "`kraft.controllers` says how many controllers there are; they matter with `kraft.grain` raft or voters": [
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
  ],
  "there is no clock; `budgets.electionTimeouts` says how often a controller times out on a slow leader": [
    "controller.quorum.election.timeout.ms",
    "controller.quorum.fetch.timeout.ms",
  ],
  "there is no clock; `budgets.sessionExpiries` says how often a running broker is fenced": [
    "broker.session.timeout.ms",
    "broker.heartbeat.interval.ms",
  ],
  "the model `kraft` has no ZooKeeper; write `model: cluster` for a cluster with it": [
    "zookeeper.connect",
    "zookeeper.session.timeout.ms",
  ],
  "write the release as `profile`": ["metadata.version"],
}

/** The feature that `kafka-features` switches on and off. */
const eligibleLeaderReplicas = {
  name: "eligible.leader.replicas.version",
  in: "kafka",
  is: "kraft.eligibleLeaderReplicas",
  values: { "1": "on", "0": "off" },
  says: "write `kraft.eligibleLeaderReplicas`, which is on or off",
} as const

const inPart = (decided: DecidedElsewhere, part = "kafka") =>
  Object.entries(decided).flatMap(([says, names]) => names.map((name) => ({ name, says, in: part })))

/**
 * Kafka's names of settings, and what they are in a scenario. Names that differ from ours in dots and capitals only need no
 * entry, such as `replication.factor` in a topic.
 */
const settings = [
  ...inKafka.map((setting) => ({ ...setting, in: "kafka" })),
  ...inPart(decidedElsewhere),
  ...inPart(notModelled),
  ...inPart(notModelled, "kafka.topics.*"),
  ...inTopics.map((setting) => ({ ...setting, in: "kafka.topics.*" })),
]

/** The same for a cluster with ZooKeeper. */
export const settingsWithZooKeeper = [...settings, ...inPart(withZooKeeper)]

/** The same for a cluster with KRaft. */
export const settingsWithKraft = [...settings, ...inPart(withoutZooKeeper), eligibleLeaderReplicas]
