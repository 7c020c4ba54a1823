/**
 * Maps the names of Kafka's settings to the configuration of the model `compaction`. `is` is the key that a setting
 * stands for. A setting that the model lacks has only `says`, a hint that tells the user what replaces it.
 */
import { kafkaSettings, topicSettings, withOtherKeys } from "../broker/known-settings/table.ts"

const policies = {
  compact: ["compact"],
  delete: ["delete"],
  ...Object.fromEntries(
    ["compact,delete", "compact, delete", "delete,compact", "delete, compact"].map((both) => [
      both,
      ["compact", "delete"],
    ]),
  ),
}

const withoutClock = {
  "there is no clock; `budgets.retentionPeriods` says how often this time passes, and `longOutages` whether a replica can miss it":
    ["delete.retention.ms", "log.cleaner.delete.retention.ms"],
  "`budgets.retentions` says how often a replica deletes its oldest segment": ["retention.*", "log.retention.*"],
  "`budgets.producerExpiries` says how often an idle producer is forgotten": ["producer.id.expiration.ms"],
  "each batch starts a new segment": ["segment.*", "log.segment.bytes", "log.roll.*"],
  "a replica can be compacted at any time; `budgets.cleanings` says how often": [
    "min.cleanable.dirty.ratio",
    "min.compaction.lag.ms",
    "max.compaction.lag.ms",
  ],
  "`budgets.partialCleanings` says how often the offset map fills up": ["log.cleaner.dedupe.buffer.size"],
  "`producers` lists the type of each producer, and all use acks=all": [
    "acks",
    "enable.idempotence",
    "transactional.id",
  ],
  "the consumer always reads with read_committed": ["isolation.level"],
  "this model has one partition; write its settings directly under `kafka`": ["topics", "partitions", "brokers"],
}

const mapToKey = (key: string, ...names: string[]): { name: string; is: string; says: string }[] =>
  names.map((name) => ({ name, is: `kafka.${key}`, says: `write \`${key}\`` }))

const own = [
  ...mapToKey("cleanupPolicy", "cleanup.policy", "log.cleanup.policy").map((one) => ({ ...one, values: policies })),
  ...mapToKey("replicationFactor", "replication.factor", "default.replication.factor"),
  ...mapToKey("minInsyncReplicas", "min.insync.replicas"),
  ...mapToKey("transactionVersion", "transaction.version"),
  ...Object.entries(withoutClock).flatMap(([says, names]) => names.map((name) => ({ name, says }))),
].map((setting) => ({ ...setting, in: "kafka" }))

/**
 * Kafka's names for the settings of a compacted topic. `in` is the section in which a user writes them. `withOtherKeys` adds all
 * of Kafka's other settings, as ones that this model does not read.
 */
export const compactionSettings = withOtherKeys(own, ["kafka"], [...kafkaSettings, ...topicSettings])
