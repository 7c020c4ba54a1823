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
]

export const isAllowed = (difference: Difference, exchange: Exchange): boolean =>
  allowed.some(({ path, when }) => path.test(difference.path) && (when?.(difference, exchange) ?? true))
