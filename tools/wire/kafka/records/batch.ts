/** Java's clients wrap snappy in the framing of xerial, and librdkafka does not. A reader must know both. */
export const compressions = ["none", "gzip", "snappy", "raw snappy", "lz4", "zstd"] as const

export type Compression = (typeof compressions)[number]

/** Who an idempotent producer is, and the number of the first record of a batch. */
export interface ProducerSequence {
  readonly id: bigint
  readonly epoch: number
  readonly sequence: number
}

export interface WireRecord {
  readonly offset: number
  /** -1 with magic 0. */
  readonly timestamp: number
  readonly key: Buffer | null
  readonly value: Buffer | null
  /** Only magic 2 has headers. */
  readonly headers: readonly (readonly [key: string, value: Buffer | null])[]
}

/** Records that are stored and sent together. With magic 0 or 1, each message without compression is read as a batch. */
export interface WireBatch {
  /** The format: 2 since Kafka 0.11. */
  readonly magic: 0 | 1 | 2
  readonly firstOffset: number
  readonly lastOffset: number
  readonly leaderEpoch: number
  readonly compression: Compression
  /** With `append`, the broker has set `maxTimestamp`, and each record is read with that time. */
  readonly timestampType: "create" | "append"
  readonly maxTimestamp: number
  /** From this time on, the log cleaner may remove its tombstones or its marker (KIP-534). */
  readonly deleteHorizon?: number | undefined
  readonly producer: ProducerSequence
  /** `commit` and `abort` are the markers that end a transaction. Applications see neither them nor other `control` batches. */
  readonly kind: "plain" | "transactional" | "commit" | "abort" | "control"
  readonly records: readonly WireRecord[]
}

type Content = Uint8Array | string | null

export interface NewWireRecord {
  readonly timestamp: number
  readonly key?: Content
  readonly value: Content
  readonly headers?: readonly (readonly [key: string, value: Content])[]
}

const bytesOf = (content: Content): Buffer | null =>
  content === null || Buffer.isBuffer(content) ? content : Buffer.from(content)

/** The `maxTimestamp` of a batch with these records. */
export const largestTime = (records: readonly Pick<NewWireRecord, "timestamp">[]): number =>
  records.reduce((most, { timestamp }) => Math.max(most, timestamp), -1)

/** A batch as a producer without an id makes it, except for the given fields. */
export function newBatch(records: readonly NewWireRecord[], fields: Partial<WireBatch> = {}): WireBatch {
  const { firstOffset = 0 } = fields
  return {
    magic: 2,
    firstOffset,
    lastOffset: firstOffset + records.length - 1,
    leaderEpoch: -1,
    compression: "none",
    timestampType: "create",
    maxTimestamp: largestTime(records),
    producer: { id: -1n, epoch: -1, sequence: -1 },
    kind: "plain",
    records: records.map(({ timestamp, key = null, value, headers = [] }, index) => ({
      offset: firstOffset + index,
      timestamp,
      key: bytesOf(key),
      value: bytesOf(value),
      headers: headers.map(([name, content]) => [name, bytesOf(content)]),
    })),
    ...fields,
  }
}

/** Whether a batch holds records for applications. */
export const isData = ({ kind }: WireBatch): boolean => kind === "plain" || kind === "transactional"
