// The values that omitted settings have: Kafka's defaults, or the recommended ones. No other table has them.

import type { SettingFacts } from "./facts.ts"

/** The first release whose producer retries by default (KIP-91). */
const retriesSince = "2.1.0"
/** The first release whose producer uses acks=all by default (KIP-679). */
const acksAllSince = "3.0.0"
/** The first release with idempotent producers (KIP-98), and without unclean elections by default (KIP-106). */
const safeSince = "0.11.0"

type Release = Pick<SettingFacts, "isBefore">

export interface KafkaDefaults {
  readonly "default.replication.factor": number
  readonly "min.insync.replicas": number
  readonly "num.partitions": number
  readonly "auto.leader.rebalance.enable": boolean
  readonly "auto.create.topics.enable": boolean
  readonly "unclean.leader.election.enable": boolean
  readonly "offsets.topic.replication.factor": number
  readonly "transaction.state.log.replication.factor": number
  readonly "transaction.state.log.min.isr": number
  readonly acks: "all" | "1"
  readonly retries: number
  readonly "enable.idempotence": boolean
  readonly "max.in.flight.requests.per.connection": number
  readonly "isolation.level": "read_uncommitted"
  readonly "auto.offset.reset": "latest"
}

/** Idempotence is the default since 3.0.0, but a bug kept it off in 3.0.0 and 3.1.0 (KAFKA-13598). */
const isIdempotent = ({ isBefore }: Release): boolean => !isBefore("3.0.1") && (isBefore("3.1.0") || !isBefore("3.1.1"))

/** The defaults that take effect in a release's broker and Java clients. */
export const kafkaDefaults = (release: Release): KafkaDefaults => ({
  "default.replication.factor": 1,
  "min.insync.replicas": 1,
  "num.partitions": 1,
  "auto.leader.rebalance.enable": true,
  "auto.create.topics.enable": true,
  "unclean.leader.election.enable": release.isBefore(safeSince),
  "offsets.topic.replication.factor": 3,
  "transaction.state.log.replication.factor": 3,
  "transaction.state.log.min.isr": 2,
  acks: release.isBefore(acksAllSince) ? "1" : "all",
  retries: release.isBefore(retriesSince) ? 0 : 2 ** 31 - 1,
  "enable.idempotence": isIdempotent(release),
  "max.in.flight.requests.per.connection": 5,
  "isolation.level": "read_uncommitted",
  "auto.offset.reset": "latest",
})

/**
 * The setup `recommended`. The first three values are those that `TopicConfig` describes for min.insync.replicas. The
 * others are defaults of the latest release that older ones lack.
 */
export const recommendedSettings = (release: Release): Partial<KafkaDefaults> => ({
  "default.replication.factor": 3,
  "min.insync.replicas": 2,
  acks: "all",
  "unclean.leader.election.enable": false,
  ...(!release.isBefore(safeSince) && { "enable.idempotence": true, retries: 2 ** 31 - 1 }),
})

/** The values of the settings that a configuration omits. Undefined if it has the model's own, as a stored trace does. */
export function defaultsOf(facts: Pick<SettingFacts, "isBefore" | "omitted">): KafkaDefaults | undefined {
  if (facts.omitted === undefined) return undefined
  return { ...kafkaDefaults(facts), ...(facts.omitted === "recommended" && recommendedSettings(facts)) }
}
