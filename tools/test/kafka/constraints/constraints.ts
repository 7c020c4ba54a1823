// The constraints of a cluster: the settings, quotas and ACLs that limit what the test may do there. A request that
// they block is reported as skipped, and not as a divergence.

import { below, DescribedConfigs } from "./settings.ts"

/** How the test asks for a topic. */
export interface TopicTemplate {
  /** Set if the server's policy refuses the numbers that the test would choose. */
  readonly partitions?: number
  readonly replicationFactor: number
  readonly configs: Readonly<Record<string, string>>
}

type Activity = "creation" | "deletion" | "records" | "largeRecords" | "groups" | "transactions"

/** What a cluster allows this user. `probeConstraints` fills it in before the first run. */
export interface ClusterConstraints {
  settings: DescribedConfigs
  form: TopicTemplate
  /** The settings of a new topic that do not suit the test, and that it may not replace. */
  unsuited: DescribedConfigs
  /** In milliseconds. */
  sessionTimeout: number
  transactionTimeout: number
  /** What the test cannot do, each with the setting or the ACL that stands in the way. */
  readonly blockers: { [activity in Activity]?: string | undefined }
  readonly notes: Set<string>
}

/** Milliseconds after which a member or a transaction expires. No run takes so long. */
export const usualTimeout = 60_000

export const defaultConstraints = (brokers: number): ClusterConstraints => ({
  settings: new DescribedConfigs(),
  form: { replicationFactor: Math.min(3, brokers), configs: {} },
  unsuited: new DescribedConfigs(),
  sessionTimeout: usualTimeout,
  transactionTimeout: usualTimeout,
  blockers: {},
  notes: new Set(),
})

/** What each feature needs beside the creation of topics. A feature that is not listed needs only `records`. */
const activities: Readonly<Record<string, readonly Activity[]>> = {
  protocol: [],
  metadata: [],
  topics: [],
  transactions: ["records", "transactions"],
  "transactions-kip-890": ["records", "transactions"],
  "committed-offsets": ["groups"],
  "classic-groups": ["groups"],
  "consumer-groups": ["groups"],
}

/** What keeps any client from using a feature. */
const findFeatureBlocker = ({ blockers }: ClusterConstraints, feature: string): string | undefined =>
  blockers.creation ?? (activities[feature] ?? ["records"]).map((activity) => blockers[activity]).find(Boolean)

/**
 * What keeps the test from a feature. Each run of the first phase creates a topic, so it also needs the right to delete
 * topics. The second phase creates so few that it may leave them behind.
 */
export const findTestBlocker = (constraints: ClusterConstraints, feature: string): string | undefined =>
  findFeatureBlocker(constraints, feature) ?? (feature === "concurrency" ? undefined : constraints.blockers.deletion)

export function findConcurrentBlocker(constraints: ClusterConstraints, feature: string): string | undefined {
  const isOfProducers = ["idempotence", "transactions"].includes(feature)
  const expiry = isOfProducers ? constraints.settings.shown("producer.id.expiration.ms", below(30_000)) : undefined
  return findFeatureBlocker(constraints, feature) ?? (expiry && `${expiry} lets a broker forget a producer`)
}
