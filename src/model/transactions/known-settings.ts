/**
 * Maps the names of Kafka's settings for transactions to the model's configuration. In each entry, `is` is the key of
 * the model that the setting stands for, and `says` is the hint for a user.
 */
import { resolveConsumers } from "../broker/known-settings/consumer.ts"
import type { SettingFacts, SettingOutcome } from "../broker/known-settings/facts.ts"
import { kafkaSettings, listUnusedKeys, withOtherKeys } from "../broker/known-settings/table.ts"
import { resolveInternalTopics } from "../broker/known-settings/topic-defaults.ts"

/**
 * `values` maps Kafka's values to the model's, and `unused` lists those that are accepted but change nothing. `combine`
 * works out what follows from a setting together with the others.
 */
const inTransactions = [
  { name: "transactional.id", is: "transactions.transactionalId", says: "write `transactions.transactionalId`" },
  {
    name: "isolation.level",
    is: "transactions.isolationLevel",
    values: { read_committed: "read_committed", read_uncommitted: "read_uncommitted" },
    combine: resolveConsumers,
    says: "write `transactions.isolationLevel`, which is read_committed or read_uncommitted",
  },
  {
    name: "transaction.version",
    is: "transactions.version",
    values: { "0": "KIP-98", "1": "KIP-98", "2": "KIP-890" },
    says: "write `transactions.version`, which is KIP-98 (version 0 or 1) or KIP-890 (version 2)",
  },
  {
    name: "transaction.partition.verification.enable",
    is: "transactions.verification",
    values: { true: "enabled", false: "disabled" },
    says: "write `transactions.verification`, which is enabled or disabled",
  },
  {
    name: "enable.auto.commit",
    is: "transactions.application",
    values: { true: "auto-commit" },
    unused: {
      values: ["false"],
      matters: true,
      because: "`transactions.application` says how an application commits its offsets",
    },
    says: "write `transactions.application`, which is auto-commit, commits-offsets (with commitSync) or exactly-once",
  },
] as const

/** The names for which the model `transactions` has something else to write. */
const decidedElsewhere: Readonly<Record<string, readonly string[]>> = {
  "there is no clock; `budgets.transactionTimeouts` says how often the coordinator aborts a slow transaction": [
    "transaction.timeout.ms",
    "transaction.max.timeout.ms",
    "transaction.abort.timed.out.transaction.cleanup.interval.ms",
  ],
  "there is no clock; `budgets.idExpiries` says how often the coordinator deletes a transactional id": [
    "transactional.id.expiration.ms",
  ],
  "write `model: consumer-groups`; here `transactions.application` adds a group whose partition moves in one step": [
    "group.protocol",
    "group.coordinator.rebalance.protocols",
  ],
}

const ofInternalTopics = [
  {
    name: "transaction.state.log.replication.factor",
    is: "transactions.stateTopic.replicationFactor",
  },
  {
    name: "transaction.state.log.min.isr",
    is: "transactions.stateTopic.minInsyncReplicas",
    combine: resolveInternalTopics,
  },
  {
    name: "offsets.topic.replication.factor",
    is: "transactions.offsetsTopic.replicationFactor",
  },
]

const partitionCounts = [
  { name: "transaction.state.log.num.partitions", is: "transactions.stateTopic.partitions" },
  { name: "offsets.topic.num.partitions", is: "transactions.offsetsTopic.partitions" },
]

/** No property depends on these counts, so a verdict must not seem to cover them. */
function notePartitionCounts({ at }: SettingFacts): SettingOutcome {
  const names = partitionCounts.flatMap(({ name, is }) => (Number(at(is)) > 1 ? name : []))
  const says = "the model runs one partition of each internal topic"
  return names.length === 0 ? {} : { notes: [`Only the end of an incident covers ${names.join(", ")}: ${says}`] }
}

/** People write these beside Kafka's other settings, or in the section of transactions. */
const inBothParts = <Setting extends object>(settings: readonly Setting[]): (Setting & { readonly in: string })[] =>
  ["kafka", "transactions"].flatMap((part) => settings.map((setting) => ({ ...setting, in: part })))

/** The rows of Kafka's table that also stand in the section of transactions. */
const unused = listUnusedKeys(
  "transactions",
  kafkaSettings.filter(({ name }) => /^(transaction|offsets\.|group\.(id|protocol)$)/.test(name)),
)

/** Kafka's names for the settings of transactions and groups, in a cluster with replicas. */
export const settingsOnReplicas = [
  ...inBothParts([
    ...inTransactions,
    ...ofInternalTopics.map((setting) => ({ ...setting, says: `write \`${setting.is}\`` })),
    ...partitionCounts.map((setting) => ({
      ...setting,
      combine: notePartitionCounts,
      says: `write \`${setting.is}\``,
    })),
  ]),
  ...unused,
]

/** Kafka's names for those settings in the model `transactions`, which has no replicas. */
export const settingsOnOneLog = withOtherKeys(
  inBothParts([
    ...inTransactions,
    ...Object.entries(decidedElsewhere).flatMap(([says, names]) => names.map((name) => ({ name, says }))),
    ...ofInternalTopics.map(({ name }) => ({
      name,
      says: "the model `transactions` has no replicas; write `model: kraft` or `model: cluster`",
    })),
  ]),
  ["kafka", "transactions"],
)

/** The entries of `settingsOnReplicas` for a cluster with ZooKeeper, which has no transaction.version 2. */
export const settingsBeforeKip890 = settingsOnReplicas.map((setting) =>
  setting.name === "transaction.version"
    ? {
        ...setting,
        values: { "0": "KIP-98", "1": "KIP-98" },
        says: "version 2 (KIP-890) came with Kafka 4.0, which has no ZooKeeper; write `model: kraft`",
      }
    : setting,
)
