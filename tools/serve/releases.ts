// Which API versions and feature levels each Kafka release has, so that a served cluster offers those of its release.

import { firstProtocol } from "../wire/kafka/apis/transactions.ts"
import type { ServedApi } from "./api.ts"
import type { ServerPlan } from "./server.ts"

/** A minor release of Kafka as one number, so that two can be compared: 3.9.1 is 309. */
export type MinorReleaseNumber = number

/** A plan without a version has the newest release. */
export function releaseOf({ version = "4.4.0" }: Pick<ServerPlan, "version">): MinorReleaseNumber {
  const [major, minor] = version.split(".")
  return Number(major) * 100 + Number(minor)
}

type ByApi = { readonly [api: string]: number }

/** The first version that each release added to an API, from the message schemas in kafka-clients. */
const added: { readonly [release: MinorReleaseNumber]: ByApi } = {
  305: { Fetch: 14, ListOffsets: 8 },
  306: { AddPartitionsToTxn: 4 },
  307: {
    Produce: 10,
    Fetch: 16,
    OffsetCommit: 9,
    OffsetFetch: 9,
    DescribeCluster: 1,
    ConsumerGroupHeartbeat: 0,
    ListConfigResources: 0,
  },
  308: {
    Produce: 11,
    FindCoordinator: 5,
    ListGroups: 5,
    InitProducerId: 5,
    AddPartitionsToTxn: 5,
    AddOffsetsToTxn: 4,
    EndTxn: 4,
    TxnOffsetCommit: 4,
    ListTransactions: 1,
    ConsumerGroupDescribe: 0,
    DescribeTopicPartitions: 0,
  },
  309: { Fetch: 17, ListOffsets: 9, FindCoordinator: 6, ApiVersions: 4, DescribeQuorum: 2 },
  400: {
    ListOffsets: 10,
    Metadata: 13,
    DescribeGroups: 6,
    DescribeCluster: 2,
    ConsumerGroupHeartbeat: 1,
    ConsumerGroupDescribe: 1,
  },
  401: { Produce: 13, Fetch: 18, AlterPartitionReassignments: 1, ListTransactions: 2, ListConfigResources: 1 },
  402: { ListOffsets: 11, OffsetCommit: 10, OffsetFetch: 10, WriteTxnMarkers: 2 },
  403: { DescribeLogDirs: 5 },
  404: { ApiVersions: 5, TxnOffsetCommit: 6, DeleteGroups: 3 },
}

/** The oldest versions that Kafka 4.0 kept (KIP-896). */
const kept: ByApi = {
  Produce: 3,
  Fetch: 4,
  ListOffsets: 1,
  OffsetCommit: 2,
  OffsetFetch: 1,
  CreateTopics: 2,
  DeleteTopics: 1,
  OffsetForLeaderEpoch: 2,
  WriteTxnMarkers: 1,
  DescribeAcls: 1,
  CreateAcls: 1,
  DeleteAcls: 1,
  DescribeConfigs: 1,
  AlterReplicaLogDirs: 1,
  DescribeLogDirs: 1,
}

/**
 * Returns a function that narrows a handler's versions to those of the release, which may leave none. The versions of
 * KIP-890 depend on the rule choice `transactions.version` instead: with `KIP-98`, they end at those in
 * `firstProtocol`.
 */
export function createVersionFilter(
  plan: Pick<ServerPlan, "rules" | "version">,
): (served: ServedApi) => ServedApi["versions"] {
  const release = releaseOf(plan)
  const later = Object.entries(added).filter(([since]) => Number(since) > release)
  // For each API, the first version that this release lacks. The list is reversed, so that the earliest of the later
  // releases wins.
  const firstMissing: ByApi = Object.assign({}, ...later.map(([, apis]) => apis).reverse())
  const oldest = release < 400 ? {} : kept
  const newest = plan.rules.transactions.version === "KIP-98" ? firstProtocol : {}
  return ({ api, versions: [first, last] }) => [
    Math.max(first, oldest[api] ?? 0),
    Math.min(newest[api] ?? last, (firstMissing[api] ?? Number.POSITIVE_INFINITY) - 1),
  ]
}

/** The newest `metadata.version` of each release (MetadataVersion.LATEST_PRODUCTION). */
const metadataVersions: { readonly [release: MinorReleaseNumber]: number } = {
  303: 7,
  304: 8,
  305: 11,
  306: 14,
  307: 19,
  308: 20,
  309: 21,
  400: 25,
  401: 27,
  402: 29,
  403: 30,
  404: 33,
}

interface Feature {
  readonly name: string
  readonly minVersion: number
  readonly maxVersion: number
  /** The finalized level. 0 means that the feature is off. */
  readonly level: number
}

/**
 * The features of a new cluster. Those of share groups and Streams groups are left out, so that no client tries them.
 */
export function listFeatures(plan: Pick<ServerPlan, "rules" | "version">): readonly Feature[] {
  const release = releaseOf(plan)
  const newest = metadataVersions[release] ?? 0
  const optional = (name: string, since: MinorReleaseNumber, maxVersion: number, isOn: boolean): readonly Feature[] =>
    isOn || release >= since ? [{ name, minVersion: 0, maxVersion, level: isOn ? maxVersion : 0 }] : []
  return [
    { name: "metadata.version", minVersion: release < 400 ? 1 : 7, maxVersion: newest, level: newest },
    ...optional("kraft.version", 309, 1, false),
    ...optional("group.version", 400, 1, release >= 400),
    ...optional("transaction.version", 400, 2, plan.rules.transactions.version === "KIP-890"),
    ...optional("eligible.leader.replicas.version", 400, 1, plan.rules.cluster.kraft.eligibleLeaderReplicas === "on"),
  ]
}
