/** The oldest versions that Kafka 4.0 kept (KIP-896), for the APIs that applications use. */
const oldestVersions: Readonly<Record<string, number>> = {
  Produce: 3,
  Fetch: 4,
  ListOffsets: 1,
  OffsetCommit: 2,
  OffsetFetch: 1,
  CreateTopics: 2,
  DeleteTopics: 1,
  OffsetForLeaderEpoch: 2,
  DescribeConfigs: 1,
  DescribeAcls: 1,
  CreateAcls: 1,
  DeleteAcls: 1,
  DescribeLogDirs: 1,
}
/** The served cluster lacks the removed versions of these, whatever its release. */
const recordApis = ["Produce", "Fetch", "ListOffsets"]

/** Explains a line of the served cluster's log, if that line is about a refused API or API version. */
export function explainRefusal(line: string, kafka: string | undefined): string | undefined {
  const [, api, version] =
    /connection: (\w+) (?:is not served|has no known)(?:(?: in)? version (\d+))?/.exec(line) ?? []
  if (api === undefined) return undefined
  if (version === undefined) return `the broker refused ${api}, which it does not serve`
  const refusal = `the broker refused ${api} version ${version}`
  const isRemoved = Number(version) < (oldestVersions[api] ?? 0)
  if (!isRemoved) return `${refusal}, which it does not serve${kafka ? ". Try a later release with --kafka" : ""}`
  return recordApis.includes(api)
    ? `${refusal}, which Kafka 4.0 removed, and Quorate serves in no release. Upgrade the client library`
    : `${refusal}, which Kafka 4.0 removed. Pass --kafka 3.9, or upgrade the client library`
}
