// The requests about a partition's log that the strict oracle can ask for, and the fields of their responses. They are
// independent of API versions. The client in tools/test/kafka turns them into real requests.

export interface StrictRecord {
  readonly key: string | null
  /** The client sends "r1 (70000 bytes)" as that many bytes. */
  readonly value: string | null
  readonly headers: readonly (readonly [key: string, value: string | null])[]
  /** Milliseconds after a moment that the client chooses for the run, shortly before it. The oldest format has no time. */
  readonly time: number | null
}

export type StrictIsolation = "read_uncommitted" | "read_committed"

/** A request cannot be put into a version outside these. The client adds the limits that follow from its fields. */
interface Versions {
  readonly minVersion?: number | undefined
  readonly maxVersion?: number | undefined
}

export interface StrictBatch {
  readonly partition: number
  readonly records: readonly StrictRecord[]
}

export interface StrictProduceRequest extends StrictBatch, Versions {
  /** Brokers refuse "2". */
  readonly acks: "all" | "1" | "0" | "2"
  readonly compression?: "gzip" | "snappy" | "lz4" | "zstd" | undefined
  /** The id is in decimal, because it may use all 64 bits. */
  readonly producer?: { readonly id: string; readonly epoch: number; readonly sequence: number } | undefined
  /** Makes the batch transactional. The client puts the name of the run before it. */
  readonly transactionalId?: string | number | undefined
  /** The client closes the connection as soon as the request has left. The response is empty. */
  readonly isCut?: boolean | undefined
  readonly hasWrongChecksum?: boolean | undefined
  /** The request goes to a broker that does not lead the partition. */
  readonly avoidsLeader?: boolean | undefined
}

export interface StrictFetchPosition {
  readonly partition: number
  readonly offset: number
}

export interface StrictFetchRequest extends StrictFetchPosition, Versions {
  readonly isolation: StrictIsolation
  /** For the whole response, and for the partition. */
  readonly maxBytes?: number | undefined
  /** Milliseconds that the broker may wait for a record. */
  readonly wait: number
  /** In place of the current id of the topic. */
  readonly topicId?: string | undefined
}

/** Offsets and values. */
export type OffsetValuePairs = readonly (readonly [offset: number, value: string | null])[]

/** What a consumer makes of a response. */
export interface StrictFetchResponse {
  readonly records: OffsetValuePairs
  /** The offset of its next fetch. */
  readonly next: number
  /** These three lists have an item for each record. Times are absent if the broker says that it has set them. */
  readonly keys: readonly StrictRecord["key"][]
  readonly headers?: readonly StrictRecord["headers"][]
  readonly times?: readonly StrictRecord["time"][]
  readonly highWatermark: number
  readonly lastStableOffset?: number
  readonly logStart?: number
}

/** Requests to the leader of a partition of the run's topic. */
export interface LogOperations {
  /** With acks=0 the response has only `answered`. The client sends a request again while a coordinator is not ready. */
  readonly produce: {
    readonly request: StrictProduceRequest
    readonly answer: { readonly offset?: number; readonly answered?: boolean }
  }
  /** One request to each leader. The response has an offset or an error for each batch. */
  readonly produceToSeveral: {
    readonly request: { readonly batches: readonly StrictBatch[] }
    readonly answer: { readonly results: readonly (number | string)[] }
  }
  readonly fetch: { readonly request: StrictFetchRequest; readonly answer: StrictFetchResponse }
  /** One request to each leader. The response has records or an error for each position. */
  readonly fetchFromSeveral: {
    readonly request: { readonly positions: readonly StrictFetchPosition[] }
    readonly answer: { readonly results: readonly (OffsetValuePairs | string)[] }
  }
  /** Sends a fetch on a connection of its own, and leaves the response to `awaitFetch`. */
  readonly startFetch: { readonly request: StrictFetchRequest; readonly answer: object }
  /** The response is empty if so much of the wait had passed that it tells nothing. */
  readonly awaitFetch: {
    readonly request: object
    readonly answer: { readonly records?: OffsetValuePairs; readonly waitedInFull?: boolean }
  }
  /** Epoch 0 opens a session for one partition. Later epochs name no partition. */
  readonly fetchInSession: {
    readonly request: StrictFetchPosition & { readonly epoch: number; readonly wait: number }
    readonly answer: { readonly hasSession: boolean; readonly records: OffsetValuePairs }
  }
  readonly offsets: {
    readonly request: {
      readonly partition: number
      readonly at: "earliest" | "latest" | "largest time" | number
      readonly isolation: StrictIsolation
    }
    readonly answer: { readonly offset: number; readonly time?: number | null }
  }
  /** The offset -1 stands for the high watermark. */
  readonly deleteRecords: { readonly request: StrictFetchPosition; readonly answer: { readonly logStart: number } }
}
