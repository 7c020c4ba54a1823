import { errorsIn } from "../../src/commands/test/kafka/terms/refusals.ts"
import type { Answers } from "../../src/wire/kafka/messages.ts"
import type { Batch } from "../../src/wire/kafka/records/batch.ts"
import { readBatches } from "../../src/wire/kafka/records.ts"
import type { Difference, Exchange } from "./exchange.ts"

export interface Allowed {
  /** For the manual. */
  readonly fields: string
  readonly reason: string
  /** Matches a path such as `Fetch.responses[orders].partitions[0].errorCode`. */
  readonly path: RegExp
  /** Narrows the row to some values or requests. */
  readonly when?: (difference: Difference, exchange: Exchange) => boolean
}

const isNow = (time: unknown): boolean => Math.abs(Date.now() - Number(time)) < 600_000

function isBeyondLastBatch({ path, kafka, served }: Difference, { response }: Exchange): boolean {
  if (typeof kafka === "number") return kafka > Number(served)
  const partitions = (response as Answers["Fetch"]).responses.flatMap((topic) => topic.partitions)
  const { records = null } = partitions.find((one) => path.includes(`partitions[${one.partitionIndex}]`)) ?? {}
  return (
    served === undefined && readBatches(records).every(({ lastOffset }) => lastOffset < (kafka as Batch).firstOffset)
  )
}

/** All that may differ between Kafka and a served cluster. docs/reference/serve.md shows this table. */
export const allowed: readonly Allowed[] = [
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
    fields: "Times that a broker sets",
    reason: "Each server reads its own clock. Both times must be current",
    path: /([tT]imestamp|(logAppend|transactionStart)TimeMs)$/,
    when: ({ kafka, served }) => isNow(kafka) && isNow(served),
  },
  {
    fields: "Fetch: a cut-off batch, and aborted transactions, after the last whole batch",
    reason: "They come from the layout of Kafka's files, and clients ignore them",
    path: /^Fetch.*(records\.size|abortedTransactions\[\d+\])$/,
    when: isBeyondLastBatch,
  },
  {
    fields: "Reads with a negative size limit or an unknown isolation level",
    reason: "Kafka fails with `UNKNOWN_SERVER_ERROR`. A served cluster reads one batch, or uncommitted records",
    path: /^(Fetch|ListOffsets)/,
    when: (_, { response }) => errorsIn(response).some(({ error }) => error === "UNKNOWN_SERVER_ERROR"),
  },
  {
    fields: "Fetch: the leader hint in an error",
    reason: "KIP-951 is missing, so clients ask for metadata",
    path: /^Fetch.*\.currentLeader\./,
  },
]

export const isAllowed = (difference: Difference, exchange: Exchange): boolean =>
  allowed.some(({ path, when }) => path.test(difference.path) && (when?.(difference, exchange) ?? true))
