import { collectErrors } from "../../tools/test/kafka/constraints/refusals.ts"
import type { KafkaRequests, KafkaResponses } from "../../tools/wire/kafka/messages.ts"
import type { WireBatch } from "../../tools/wire/kafka/records/batch.ts"
import { readBatches } from "../../tools/wire/kafka/records.ts"
import type { ComparedExchange, ResponseDifference } from "./exchange.ts"
import type { ComparedRelease } from "./kafka.ts"

interface Run {
  readonly release: ComparedRelease
  readonly exchanges: readonly ComparedExchange[]
}

export interface AllowedDifference {
  /** For the manual. */
  readonly fields: string
  readonly reason: string
  /** Matches a path such as `Fetch.responses[orders].partitions[0].errorCode`. */
  readonly path: RegExp
  /** Narrows the row to some values or requests. */
  readonly when?: (difference: ResponseDifference, exchange: ComparedExchange, run: Run) => boolean
  /** The servers have made different choices, so nothing can be compared from this response on. */
  readonly endsRun?: true
}

/** Longer than any run, and much shorter than the age of the timestamps that clients send. */
const clockToleranceMs = 600_000

const isNow = (time: unknown): boolean => Math.abs(Date.now() - Number(time)) < clockToleranceMs

/** What Kafka has returned for the partition of a difference. */
function batchesAt({ path }: ResponseDifference, { response }: ComparedExchange): readonly WireBatch[] {
  const partitions = (response as KafkaResponses["Fetch"]).responses.flatMap((topic) => topic.partitions)
  const { records = null } = partitions.find((one) => path.includes(`partitions[${one.partitionIndex}]`)) ?? {}
  return readBatches(records)
}

function isBeyondLastBatch(difference: ResponseDifference, exchange: ComparedExchange): boolean {
  const { kafka, served } = difference
  if (typeof kafka === "number") return kafka > Number(served)
  return (
    served === undefined &&
    batchesAt(difference, exchange).every(({ lastOffset }) => lastOffset < (kafka as WireBatch).firstOffset)
  )
}

/** The timestamps of a batch with a delete horizon are stored as distances from it, in a varying number of bytes. */
const hasUnstableSize = ({ deleteHorizon, compression, records, firstOffset, lastOffset }: WireBatch): boolean =>
  deleteHorizon !== undefined || (compression !== "none" && records.length <= lastOffset - firstOffset)

const isOfLoggers = ({ kafka }: ResponseDifference, { response }: ComparedExchange): boolean =>
  (response as KafkaResponses["DescribeConfigs"] | undefined)?.results.some(
    ({ resourceType, configs }) => resourceType === 8 && configs.some((logger) => logger === kafka),
  ) ?? false

function isNewLeader({ kafka }: ResponseDifference, exchange: ComparedExchange, run: Run): boolean {
  const { request, response } = exchange as ComparedExchange<"JoinGroup">
  const joins = run.exchanges.filter(({ api }) => api === "JoinGroup") as ComparedExchange<"JoinGroup">[]
  const last = joins.findLast(
    (one) =>
      one.request.groupId === request.groupId &&
      one.response?.errorCode === 0 &&
      one.response.generationId < Number(response?.generationId),
  )
  return last !== undefined && last.response?.leader !== kafka
}

/** GroupMetadata.failPendingTxnOffsetCommit drops a pending offset by its producer id, whatever the epoch. */
function mayHaveLostOffset({ release, exchanges }: Run): boolean {
  const commits = exchanges.filter(({ api }) => api === "TxnOffsetCommit") as ComparedExchange<"TxnOffsetCommit">[]
  const sendersWith = (error: string | undefined): unknown[] =>
    commits
      .filter(({ response }) => collectErrors(response)[0]?.error === error)
      .map(({ request }) => request.producerId)
  return release === "3.9.1" && sendersWith("INVALID_PRODUCER_EPOCH").some((id) => sendersWith(undefined).includes(id))
}

const notOffered = [
  // Delegation tokens, quotas, SCRAM credentials, changes of features and nodes, and telemetry.
  /apiKeys\[(3[89]|4[0189]|5[017]|64|7[12]|8[01]|94)\]$/,
  // Share groups and Streams groups.
  /apiKeys\[(7[6-9]|8[3-9]|9[0-3])\]$|Features\[(share|streams)\.version\]$/,
  // Fetch and ListOffsets for old record formats, and the versions of AddPartitionsToTxn that only brokers send.
  /apiKeys(\[[12]\]\.min|\[24\]\.max)Version$/,
]

/*
 * The test leaves out timeouts, and a few malformed requests after which Kafka hangs, such as an AlterConfigs that
 * names a resource twice. It also leaves out these known differences:
 *
 * - A tied vote for an assignor, or equally good `uniform` assignments.
 *   Kafka: Follows the order of its hash tables. At a tie, 4.4.0 can raise the group epoch with each heartbeat.
 *   Served: Agrees with 4.4.0 on a classic vote, and otherwise follows the order of joining; `uniform` wins a KIP-848 tie.
 * - A pattern or its topics change.
 *   Kafka: Resolves it at most every 10 s.
 *   Served: Resolves it after the next heartbeat.
 * - A member without topics joins while a target assignment is due.
 *   Kafka: 4.4.0 can put partitions in its target.
 *   Served: Gives it none.
 * - A JoinGroup with a member id to an empty KIP-848 group.
 *   Kafka: 4.4.0 drops the group, but requests that only read find it until the next write to that partition.
 *   Served: Drops it for all requests at once.
 * - A second deletion of offsets during one transaction.
 *   Kafka: 3.9.1 keeps the empty group.
 *   Served: Drops it.
 * - One request creates both `a.b` and `a_b`.
 *   Kafka: Overlooks that the names collide.
 *   Served: Refuses the second.
 * - A new topic with `segment.index.bytes=4`.
 *   Kafka: Creates it, but its replicas are unavailable.
 *   Served: Serves it.
 * - Spaces around a number in a group's setting.
 *   Kafka: 4.4.0 accepts it, but does not apply it.
 *   Served: Applies it.
 * - DescribeLogDirs after DeleteRecords.
 *   Kafka: Counts deleted records until it removes their segment.
 *   Served: Frees them at once.
 * - An unknown config operation, or a malformed value in a client metrics subscription.
 *   Kafka: Can fail with `UNKNOWN_SERVER_ERROR`.
 *   Served: `INVALID_REQUEST`.
 */

/** All that may differ between Kafka and a served cluster. docs/reference/serve.md shows this table. */
export const allowedDifferences: readonly AllowedDifference[] = [
  {
    fields: "Error messages",
    reason: "Clients act on the error code. The wording is Quorate's own",
    path: /[eE]rrorMessage$/,
  },
  {
    fields: "The order of topics, partitions, groups, members and settings",
    reason: "Kafka lists them in the order of its hash tables",
    path: /(?<!replicas|replicaNodes|synonyms|records|headers|recordErrors|abortedTransactions)\.order$/,
  },
  {
    fields: "The successor of a group's leader",
    reason: "Kafka picks it by the hashes of random member ids",
    path: /^JoinGroup\.leader$/,
    when: isNewLeader,
    endsRun: true,
  },
  {
    fields: "Times that a broker sets",
    reason: "Each server reads its own clock. Both times must be current",
    path: /([tT]imestamp|deleteHorizon|(logAppend|transactionStart)TimeMs)$/,
    when: ({ kafka, served }) => isNow(kafka) && isNow(served),
  },
  {
    fields: "Fetch: what follows the last whole batch, which is the start of the next one and its aborted transactions",
    reason: "They come from the layout of Kafka's files, and clients ignore them",
    path: /^Fetch.*(records\.size|abortedTransactions\[\d+\])$/,
    when: isBeyondLastBatch,
  },
  {
    fields: "Fetch: the size of a batch that the cleaner has recompressed, or given a delete horizon",
    reason: "It depends on the compression library and on the clock",
    path: /^Fetch.*records\.size$/,
    when: (difference, exchange) => batchesAt(difference, exchange).some(hasUnstableSize),
  },
  {
    fields: "Reads with a negative size limit or an unknown isolation level",
    reason: "Kafka fails with `UNKNOWN_SERVER_ERROR`. A served cluster reads one batch, or uncommitted records",
    path: /^(Fetch|ListOffsets)/,
    when: (_, { request, response }) =>
      (request as KafkaRequests["Fetch"]).isolationLevel === 2 ||
      collectErrors(response).some(({ error }) => error === "UNKNOWN_SERVER_ERROR"),
  },
  {
    fields: "Fetch: the leader hint in an error",
    reason: "KIP-951 is missing, so clients ask for metadata",
    path: /^Fetch.*\.currentLeader\./,
  },
  {
    fields: "OffsetFetch after a fenced producer's TxnOffsetCommit",
    reason: "Kafka 3.9.1 has a bug: it then forgets the pending offset of the producer's successor",
    path: /^OffsetFetch.*\.topics/,
    when: (_difference, _exchange, run) => mayHaveLostOffset(run),
  },
  {
    fields: "ApiVersions: some APIs, versions and features",
    reason: "A served cluster does not offer [what is missing](#what-is-missing)",
    path: /^ApiVersions\./,
    when: ({ path }) => notOffered.some((one) => one.test(path)),
  },
  {
    fields: "Disk space, the size of internal topics, and offsets in the metadata log",
    reason: "A served cluster has no files. It reports its memory limit, and the model's metadata log",
    path: /^DescribeLogDirs.*(Bytes|\[__\w+\].*partitionSize)$|^DescribeQuorum.*(highWatermark|logEndOffset)$|finalizedFeaturesEpoch$/,
  },
  {
    fields: "The settings for a node's roles, listeners and directories, and a controller's listeners",
    reason: "They describe the installation. Served controllers have no ports",
    path: /configs\[((advertised\.)?listeners|process\.roles|log\.dirs|controller\.(listener\.names|quorum\.voters))\]|^DescribeQuorum.*listeners/,
  },
  {
    fields: "DescribeConfigs: documentation and loggers",
    reason: "They belong to Kafka's own code",
    path: /^DescribeConfigs/,
    when: (difference, exchange) => difference.path.endsWith(".documentation") || isOfLoggers(difference, exchange),
  },
]

/** The row that allows a difference, if any. */
export const findAllowedDifference = (
  difference: ResponseDifference,
  exchange: ComparedExchange,
  run: Run,
): AllowedDifference | undefined =>
  allowedDifferences.find(({ path, when }) => path.test(difference.path) && (when?.(difference, exchange, run) ?? true))
