import * as fc from "fast-check"
import { type SettingAlternatives, someOf, values } from "./choices.ts"
import { aclSets, type KafkaConfiguration } from "./kafka.ts"

/**
 * The settings of `KafkaConfig` in 3.9.1 and 4.4.0 that a client of a healthy cluster can notice. Left out are those of TLS and of
 * logins, which `conformance/wire` tests, and those of share groups, streams groups and tiered storage, which no run uses.
 */
const ofBrokers: readonly SettingAlternatives[] = [
  // Topics
  values("auto.create.topics.enable", true),
  values("num.partitions", 3, 8),
  values("min.insync.replicas", 2, 3),
  values("unclean.leader.election.enable", true),
  values("leader.imbalance.check.interval.seconds", 1),
  values("max.request.partition.size.limit", 1),
  // Logs
  values("log.cleanup.policy", "compact", "compact,delete"),
  values("log.retention.ms", 1000, 300_000),
  values("log.retention.bytes", 1, 100_000),
  values("log.roll.ms", 10, 60_000),
  values("log.segment.bytes", 1_048_576),
  values("log.index.interval.bytes", 1),
  values("log.flush.interval.messages", 1),
  values("log.message.timestamp.type", "LogAppendTime"),
  values("log.message.timestamp.before.max.ms", 5000, 300_000),
  values("log.message.timestamp.after.max.ms", 0, 1000),
  values("log.message.downconversion.enable", false),
  values("compression.type", "uncompressed", "gzip", "snappy", "lz4", "zstd"),
  values("message.max.bytes", 1024, 20_000, 100_000),
  values("max.decompressed.message.bytes", 50_000),
  // Fetches
  values("fetch.max.bytes", 1024),
  values("max.incremental.fetch.session.cache.slots", 0, 8),
  values("replica.fetch.max.bytes", 1024),
  [{ "replica.selector.class": "org.apache.kafka.common.replica.RackAwareReplicaSelector", "broker.rack": "a" }],
  // Producers
  values("producer.id.expiration.ms", 10_000, 60_000),
  values("transactional.id.expiration.ms", 5000),
  values("transaction.max.timeout.ms", 3000, 30_000, 2 ** 31 - 1),
  values("transaction.partition.verification.enable", false),
  values("transaction.two.phase.commit.enable", true),
  values("transaction.state.log.replication.factor", 3),
  values("transaction.state.log.min.isr", 2),
  // Groups
  values("offsets.topic.replication.factor", 3),
  values("offsets.topic.num.partitions", 5),
  values("offsets.topic.compression.codec", 1, 4),
  [{ "offsets.retention.minutes": 1, "offsets.retention.check.interval.ms": 1000 }],
  values("offset.metadata.max.bytes", 0, 65_536),
  [...values("group.max.session.timeout.ms", 10_000, 45_000), { "group.min.session.timeout.ms": 90_000 }],
  values("group.initial.rebalance.delay.ms", 0, 15_000),
  values("group.max.size", 1, 2),
  values("group.coordinator.rebalance.protocols", "classic"),
  values("group.coordinator.append.linger.ms", 0, 50),
  values("group.consumer.max.size", 1, 2),
  values("group.consumer.assignors", "org.apache.kafka.coordinator.group.assignor.RangeAssignor"),
  values("group.consumer.assignment.interval.ms", 0, 15_000),
  values("group.consumer.assignor.offload.enable", false),
  values("group.consumer.migration.policy", "disabled"),
  [{ "group.consumer.min.session.timeout.ms": 6000, "group.consumer.session.timeout.ms": 6000 }],
  // Connections
  values("connections.max.reauth.ms", 1000, 5000),
  values("connections.max.idle.ms", 2000, 30_000),
  values("max.connections.per.ip", 60),
  values("listener.name.sasl_plaintext.max.connections", 25),
  values("max.connection.creation.rate", 20),
  values("socket.request.max.bytes", 65_536),
  values("queued.max.requests", 1),
  values("unstable.api.versions.enable", true),
]

/** Without these, nothing would expire within a test. */
const promptChecks = {
  "log.initial.task.delay.ms": 1000,
  "log.retention.check.interval.ms": 1000,
  "log.cleaner.backoff.ms": 1000,
  "producer.id.expiration.check.interval.ms": 1000,
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": 1000,
  "transaction.remove.expired.transaction.cleanup.interval.ms": 1000,
}

const ofQuotas = [
  values("producer_byte_rate", 2048, 500_000),
  values("consumer_byte_rate", 2048, 500_000),
  values("request_percentage", 5),
  values("controller_mutation_rate", 2, 20),
]

const ofPolicy = [values("policy.partitions", 3), values("policy.forbids.configs", true)]

export const kafkaConfigurations: fc.Arbitrary<KafkaConfiguration> = fc.record({
  release: fc.constantFrom("kafka-4.4.0", "kafka-4.4.0", "kafka-3.9.1"),
  brokers: fc.constantFrom(1, 1, 1, 3),
  // Without deletion, little else is tested. So that is rare.
  settings: fc
    .tuple(someOf([...ofBrokers, ...ofPolicy], 5), someOf([values("delete.topic.enable", false)], 15))
    .map((parts) => Object.assign({}, promptChecks, ...parts)),
  features: someOf([values("transaction.version", 0, 1), values("group.version", 0)], 8),
  quotas: someOf(ofQuotas, 6),
  rights: fc.option(fc.constantFrom(...(Object.keys(aclSets) as (keyof typeof aclSets)[])), {
    freq: 2,
    nil: undefined,
  }),
})
