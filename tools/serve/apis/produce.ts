import type { PartitionName } from "../../../src/model/broker/ids.ts"
import { findRequestError } from "../../../src/model/broker/replica/serve-follower.ts"
import type { TxnLogRecord } from "../../../src/model/transactions/entries.ts"
import { upTo } from "../../../src/model/up-to.ts"
import type { KafkaResponses, Sparse } from "../../wire/kafka/messages.ts"
import {
  type BatchConstraints,
  type BatchRejection,
  firstKind,
  inspectBatch,
  type ProducedBatch,
  readSingleBatch,
  withTime,
} from "../../wire/kafka/records/produced.ts"
import {
  type ApiRequest,
  type BrokerRequestContext,
  defineApi,
  type FoundPartition,
  type ServedErrorName,
  toErrorCode,
  type UnknownTopicError,
} from "../api.ts"
import { readConstraints } from "../batch-constraints.ts"
import { distinctPartitions, findLog } from "../partition-lists.ts"
import { timeOfBatch } from "../record-times.ts"
import { type ClusterServer, modelId } from "../server.ts"
import { isInternal } from "../topics.ts"
import { writeInTransaction } from "../transactions.ts"

/** A batch of a transaction always waits for all in-sync replicas, whatever `acks` says. */
export const serveProduce = defineApi("Produce", [3, 13], async (request, context) => {
  const refusal = validateRequest(request)
  const topics = distinctPartitions(
    request.topicData,
    (topic) => topic.partitionData,
    ({ index }) => index,
  )
  const writes = topics.map(([topic, partitions]) =>
    partitions.map(({ index, records }) =>
      refusal ? refused(index, refusal) : write(context, request, findLog(context, topic, index), index, records),
    ),
  )
  const responses = []
  for (const [row, [{ name, topicId }]] of topics.entries()) {
    const pending = writes[row] ?? []
    // Most requests are about one partition, for which `Promise.all` is a detour.
    const partitionResponses =
      pending.length === 1 ? [await (pending[0] as Promise<PartitionResponse>)] : await Promise.all(pending)
    responses.push({ name, topicId, partitionResponses })
  }
  if (request.acks !== 0) return { responses }
  return responses.some((one) => one.partitionResponses.some(({ errorCode }) => errorCode)) ? "close" : "silence"
})

type Produce = ApiRequest<"Produce">
type PartitionResponse = Sparse<KafkaResponses["Produce"]["responses"][number]["partitionResponses"][number]>

const refused = (index: number, error: ServedErrorName): PartitionResponse => ({
  index,
  errorCode: toErrorCode(error),
  baseOffset: -1,
})

function validateRequest({ topicData, transactionalId }: Produce): ServedErrorName | null {
  for (const { partitionData } of topicData)
    for (const { records } of partitionData) {
      const kind = records && firstKind(records)
      if (kind === "CORRUPT_MESSAGE") return kind
      if (kind === "transactional") return transactionalId === null ? "TRANSACTIONAL_ID_AUTHORIZATION_FAILED" : null
    }
  return null
}

interface Failure extends Omit<BatchRejection, "error"> {
  readonly error: ServedErrorName
  /** Set if the transaction coordinator has not confirmed that the partition is in the producer's transaction. */
  readonly isUnverified?: boolean | undefined
}

/** With these errors, Kafka does not look up the start of the log (ReplicaManager.appendToLocalLog). */
const withoutLogStart: readonly ServedErrorName[] = [
  "INVALID_REQUIRED_ACKS",
  "INVALID_TOPIC_EXCEPTION",
  "NOT_LEADER",
  "MESSAGE_TOO_LARGE",
  "CORRUPT_MESSAGE",
  "KAFKA_STORAGE_ERROR",
]

async function write(
  context: BrokerRequestContext,
  request: Produce,
  found: FoundPartition | UnknownTopicError,
  index: number,
  bytes: Buffer | null,
): Promise<PartitionResponse> {
  if (typeof found === "string") return refused(index, found)
  // Version 7 is the first that may carry zstd.
  const batch = bytes === null ? "INVALID_RECORD" : readSingleBatch(bytes, context.version >= 7)
  if (typeof batch === "string") return refused(index, batch)
  const { topic, replica, partition } = found
  if (replica === null) return refused(index, "NOT_LEADER")
  const { store, clock } = context.server
  const constraints = readConstraints(context.server.plan.settings, topic)
  const value = storeBatch(context.server, request, found, batch, constraints)
  const isInTransaction = batch.kind === "transactional" && batch.producer.id >= 0 && !isInternal(topic.name)
  const end = replica.log.length
  const appended = (isInTransaction ? appendInTransaction : appendPlain)(context, request, partition, batch, value)
  const result = await clock.within(request.timeoutMs, appended, "REQUEST_TIMED_OUT")
  if (typeof result === "number") {
    // `times` is null with LogAppendTime. An offset below `end` means that the batch was a duplicate, whose response
    // has the time of the original.
    const hasTime = constraints.times === null || result < end
    const logAppendTimeMs = hasTime ? timeOfBatch(store, replica, batch.producer.id, result) : -1
    return { index, baseOffset: result, logAppendTimeMs, logStartOffset: replica.logStart }
  }
  const { error, recordErrors = [], isUnverified }: Failure = typeof result === "string" ? { error: result } : result
  const logStartOffset = isUnverified || withoutLogStart.includes(error) ? -1 : replica.logStart
  return { ...refused(index, error), logStartOffset, recordErrors }
}

/** Checks and stores the bytes, which the model does not have. Returns the number of the batch. */
function storeBatch(
  server: ClusterServer,
  { acks }: Produce,
  { topic, replica }: FoundPartition,
  batch: ProducedBatch,
  constraints: BatchConstraints,
): number | Failure {
  if (Math.abs(acks) > 1) return { error: "INVALID_REQUIRED_ACKS" }
  const error = isInternal(topic.name) ? "INVALID_TOPIC_EXCEPTION" : findRequestError(replica, null)
  const checked = error ? ({ error } as const) : inspectBatch(batch, constraints)
  if ("error" in checked) return checked
  if (!server.store.hasRoom(checked.bytes, batch.count)) {
    server.warn(
      "Records have reached the memory limit, so writes get KAFKA_STORAGE_ERROR. Delete records, or raise the limit.",
    )
    return { error: "KAFKA_STORAGE_ERROR" }
  }
  // `times` is null with LogAppendTime. `withTime` copies the batch, and writes the time and its type into the header.
  const time = constraints.times ? checked.maxTimestamp : Date.now()
  return server.store.add(withTime(checked.bytes, time, constraints.times ? "create" : "append"), batch.count, time)
}

/**
 * Hands a batch to the model, and returns its first offset. Each of its records has the number of the batch as its
 * value.
 */
type Append = (
  context: BrokerRequestContext,
  request: Produce,
  partition: PartitionName,
  batch: ProducedBatch,
  value: number | Failure,
) => Promise<number | ServedErrorName | Failure>

const appendPlain: Append = ({ server, broker }, { acks }, partition, { producer, count }, value) => {
  if (typeof value !== "number") return Promise.resolve(value)
  const { id, epoch, sequence } = producer
  const more: readonly number[] = count === 1 ? [] : Array(count - 1).fill(value)
  const wanted = acks === -1 ? "all" : "1"
  // A spread would make each request slower.
  return server.driver.produce(
    broker,
    id < 0n
      ? { kind: "Produce", partition, value, more, acks: wanted }
      : { kind: "Produce", partition, value, more, acks: wanted, stamp: { id: `${id}`, epoch, sequence } },
  )
}

/** An invalid batch is verified too, and with KIP-890 that adds its partition to the transaction. */
const appendInTransaction: Append = async (context, { transactionalId }, partition, { producer, count }, value) => {
  const isInvalid = typeof value !== "number"
  const producerId = Number(producer.id)
  // `delta` is a record's position in the batch, and `upTo(n)` counts from 1 to n. Only simulated producers number
  // their `transaction`.
  const record = (delta: number): TxnLogRecord => ({
    kind: "record",
    value: isInvalid ? 0 : value,
    transaction: 0,
    producerId,
    producerEpoch: producer.epoch,
    sequence: producer.sequence + delta,
  })
  const {
    error,
    isUnverified,
    lastOffset = -1,
  } = await writeInTransaction(context, "Produce", {
    producer: 0,
    id: modelId(transactionalId ?? ""),
    partition,
    written: record(0),
    more: isInvalid ? [] : upTo(count - 1).map(record),
    isInvalid,
  })
  if (isInvalid && error === "INVALID_RECORD") return value
  return error === null ? lastOffset - count + 1 : { error, isUnverified }
}
