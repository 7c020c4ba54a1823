import type { Kafka } from "../../../src/model/broker/config.ts"
import type { PartitionName } from "../../../src/model/broker/ids.ts"
import { skipGap } from "../../../src/model/broker/replica/gaps.ts"
import { serveFollowerFetch } from "../../../src/model/broker/replica/serve-follower.ts"
import type { Replica } from "../../../src/model/broker/replica/state.ts"
import type { KafkaResponses, Sparse } from "../../wire/kafka/messages.ts"
import {
  type ApiRequest,
  type BrokerRequestContext,
  defineApi,
  type FoundPartition,
  type ServedErrorName,
  toErrorCode,
  type UnknownTopicError,
  viewAtIsolation,
} from "../api.ts"
import { segmentEnd } from "../cleanup/segments.ts"
import { stableEndOf, transactionIndexOf } from "../model/transaction-index.ts"
import { distinctPartitions, findLog } from "../partition-lists.ts"
import { isInternal } from "../topics.ts"
import { reportedEnd } from "../transactions.ts"

/**
 * The wait of an empty fetch after a test has called `drain`, to let its consumers close quickly. Without any wait,
 * they would spin.
 */
const drainingWaitMs = 20
/** A waiting fetch wakes up at this interval, to notice that its connection has closed. */
const connectionCheckMs = 1000

/**
 * A broker may decline each fetch session, and this one does. It treats each sender as a consumer, and ignores
 * `rackId`.
 */
export const serveFetch = defineApi("Fetch", [4, 18], async (request, context) => {
  // Epoch 0 asks for a new session, and −1 for none. Any other epoch continues a session, which cannot exist here.
  if (request.sessionEpoch > 0 || request.sessionEpoch < -1)
    return { errorCode: toErrorCode("FETCH_SESSION_ID_NOT_FOUND") }
  const { clock, longPolls } = context.server
  const topics = distinctPartitions(
    request.topics,
    (topic) => topic.partitions,
    (one) => one.partition,
  )
  const start = performance.now()
  // A long poll: the response is built again whenever one of its partitions changes, until it is worth sending.
  for (;;) {
    const read: FetchProgress = {
      kafka: viewAtIsolation(context, request.isolationLevel),
      room: Math.min(request.maxBytes, fetchBytesMax),
      bytes: 0,
      endsSegment: false,
      partitions: new Set(),
    }
    const responses = topics.map(([{ topic, topicId }, partitions]) => ({
      topic,
      topicId,
      partitions: partitions.map((asked) =>
        readPartition(context, read, findLog(context, { name: topic, topicId }, asked.partition), asked),
      ),
    }))
    const left = start + (context.server.endsLongPolls ? drainingWaitMs : request.maxWaitMs) - performance.now()
    const isUrgent =
      read.endsSegment ||
      responses.some(({ partitions }) => partitions.some((one) => one.errorCode || one.divergingEpoch))
    if (read.bytes >= request.minBytes || isUrgent || left <= 0 || read.partitions.size === 0 || !context.isOpen())
      return { responses }
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        longPolls.delete(wake)
        cancel()
        resolve()
      }
      const cancel = clock.after(Math.min(Math.ceil(left), connectionCheckMs), wake)
      longPolls.set(wake, read.partitions)
    })
  }
})

/** `fetch.max.bytes` of a broker. */
const fetchBytesMax = 55 * 2 ** 20

/** A response while it is put together. */
interface FetchProgress {
  /** The model's configuration at the request's isolation level. It has `transactions` for `read_committed`. */
  readonly kafka: Kafka
  /** The byte limit of the whole response. */
  readonly room: number
  readonly partitions: Set<PartitionName>
  bytes: number
  /** A read that reaches the end of a segment does not wait for more bytes (DelayedFetch.tryComplete). */
  endsSegment: boolean
}

type PartitionResponse = Sparse<KafkaResponses["Fetch"]["responses"][number]["partitions"][number]>

type RequestedPartition = ApiRequest<"Fetch">["topics"][number]["partitions"][number]

const noRecords = Buffer.alloc(0)

function readPartition(
  context: BrokerRequestContext,
  read: FetchProgress,
  found: FoundPartition | UnknownTopicError,
  asked: RequestedPartition,
): PartitionResponse {
  const partitionIndex = asked.partition
  const refused = (error: ServedErrorName): PartitionResponse => ({
    partitionIndex,
    errorCode: toErrorCode(error),
    highWatermark: -1,
    records: noRecords,
  })
  if (typeof found === "string") return { ...refused(found), abortedTransactions: [] }
  const { topic, partition, replica } = found
  if (replica === null) return refused("NOT_LEADER")
  read.partitions.add(partition)
  // The records of the coordinators have no bytes, so consumers see empty logs.
  if (isInternal(topic.name)) return { partitionIndex, lastStableOffset: 0, logStartOffset: 0, records: noRecords }
  const fetch = {
    partition,
    offset: asked.fetchOffset,
    // From version 11 on, a follower serves consumers too (KIP-392).
    takesFollower: context.version >= 11,
    leaderEpoch: asked.currentLeaderEpoch < 0 ? replica.leaderEpoch : asked.currentLeaderEpoch,
  }
  const result = checkDivergence(context, replica, fetch, asked) ?? readBatches(context, read, replica, fetch, asked)
  if (typeof result === "string") return refused(result)
  return {
    partitionIndex,
    highWatermark: replica.highWatermark,
    lastStableOffset: reportedEnd(context.server, replica, stableEndOf(replica)),
    logStartOffset: replica.logStart,
    ...result,
  }
}

interface Position {
  readonly partition: PartitionName
  readonly leaderEpoch: number
  offset: number
}

/** A consumer that names the epoch of its last record gets the same check as a follower (KIP-595). */
function checkDivergence(
  { server, broker }: BrokerRequestContext,
  replica: Replica,
  fetch: Position,
  { lastFetchedEpoch }: RequestedPartition,
): PartitionResponse | ServedErrorName | null {
  if (lastFetchedEpoch < 0 || replica.leadership === null) return null
  const result = serveFollowerFetch(server.driver.kraft.kafka.behaviour, replica, broker, {
    kind: "Fetch",
    ...fetch,
    lastFetchedEpoch,
  })
  if ("error" in result) return result.error
  return "diverging" in result ? { divergingEpoch: result.diverging, records: noRecords } : null
}

function readBatches(
  { server, broker }: BrokerRequestContext,
  read: FetchProgress,
  replica: Replica,
  fetch: Position,
  asked: RequestedPartition,
): PartitionResponse | ServedErrorName {
  const batches = [] as Buffer[]
  const room = Math.min(read.room, read.bytes + asked.partitionMaxBytes)
  fetch.offset = skipGap(replica, fetch.offset)
  const end = segmentEnd(replica, fetch.offset)
  while (fetch.offset < end) {
    // The model only decides whether the offset may be read. Null means that there is nothing to read yet. The bytes
    // come from the store.
    const result = server.driver.read(read.kafka, broker, fetch)
    if (result === null) break
    if ("error" in result) return result.error
    const { bytes, first, count } = server.store.batchAt(replica, fetch.offset)
    // The first batch of a response may exceed the limits, so that a consumer never sticks (KIP-74).
    if (read.bytes > 0 && read.bytes + bytes.length > room) {
      if (batches.length === 0 && read.bytes < room) return { records: noRecords }
      // Kafka would fill the room with a part of the batch. That part is not sent here, but it counts for `minBytes`
      // and the limits.
      read.bytes = Math.max(read.bytes, room)
      break
    }
    batches.push(bytes)
    read.bytes += bytes.length
    fetch.offset = skipGap(replica, first + count)
  }
  read.endsSegment ||= fetch.offset >= end
  const records = batches.length > 1 ? Buffer.concat(batches) : (batches[0] ?? noRecords)
  if (!read.kafka.transactions) return { records }
  const aborted =
    batches.length === 0 ? [] : transactionIndexOf(replica).abortedBetween(asked.fetchOffset, fetch.offset)
  return {
    records,
    abortedTransactions: aborted.map(({ producerId, firstOffset }) => ({
      producerId: BigInt(producerId),
      firstOffset,
    })),
  }
}
