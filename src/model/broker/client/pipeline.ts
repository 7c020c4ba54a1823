/**
 * The queue of a producer's unfinished work: the batches that it keeps for retries, and the requests that wait for a
 * response. A batch has one record, and the record's `value` identifies both the batch and its request. The `stamp` of
 * a batch has the producer's id, epoch and sequence number, and is null unless the producer is idempotent.
 */
import type { Draft } from "immer"
import type { Kafka } from "../config.ts"
import type { BrokerId, KafkaClientState, PartitionName, ProducerBatch } from "../state.ts"
import type { ProduceRequest, ProducerPipeline } from "./state.ts"

/** Whether a producer can have several requests in flight for one partition. */
export const isPipelined = ({ behaviour }: Kafka): boolean =>
  behaviour.pipelining === true && behaviour.produceRequests > 1

/** Whether a producer has one request at a time, be it for a record or for metadata. */
export const hasOneRequest = ({ behaviour }: Kafka): boolean => behaviour.produceRequests === 1

/** The requests on the connection to a broker. */
export const requestsTo = ({ requests }: ProducerPipeline, broker: BrokerId): readonly ProduceRequest[] =>
  requests.filter((request) => request.broker === broker)

/** The batches of a partition, in the order in which the producer would repeat them. */
export const batchesOf = <B extends ProducerBatch>(
  { batches }: { batches: readonly B[] },
  partition: PartitionName,
): B[] => batches.filter((batch) => batch.partition === partition)

/** Whether the request of a batch waits for its response. */
const isInFlight = ({ requests }: ProducerPipeline, { value }: ProducerBatch): boolean =>
  requests.some((request) => request.value === value)

/**
 * Whether a new record can follow. It waits behind retries, and behind batches of an earlier producer epoch
 * (RecordAccumulator.shouldStopDrainBatchesForPartition). Without `pipelining` it also waits until its partition has no
 * unfinished record, and fewer than `produceRequests` partitions have one.
 */
export function mayFollow(kafka: Kafka, client: KafkaClientState, partition: PartitionName): boolean {
  const { pipeline } = client
  if (isPipelined(kafka))
    return batchesOf(pipeline, partition).every(
      (batch) => isInFlight(pipeline, batch) && (batch.stamp === null || batch.stamp.epoch === client.numbering.epoch),
    )
  const busy = new Set([...pipeline.batches, ...pipeline.requests].map((one) => one.partition))
  return !busy.has(partition) && busy.size < kafka.behaviour.produceRequests
}

/** The batch to send again, of one partition or of any. An idempotent producer repeats only its oldest batch. */
export const findNextRetry = (
  pipeline: ProducerPipeline,
  partition: PartitionName | undefined,
): ProducerBatch | undefined =>
  (partition === undefined ? pipeline.batches : batchesOf(pipeline, partition)).find(
    (batch, at) => !isInFlight(pipeline, batch) && (batch.stamp === null || at === 0),
  )

/**
 * Notes a request that was sent. With `pipelining` a connection keeps its requests in order. Without it their order has
 * no effect, so they are sorted, which leaves fewer states to search.
 */
export function addRequest(kafka: Kafka, pipeline: Draft<ProducerPipeline>, request: ProduceRequest): void {
  pipeline.requests.push(request)
  if (!isPipelined(kafka)) pipeline.requests.sort((a, b) => a.value - b.value)
}

/**
 * Ends a request. With `pipelining`, a batch without a sequence number goes to the front of the queue
 * (RecordAccumulator.reenqueue).
 */
export function endRequest(kafka: Kafka, pipeline: Draft<ProducerPipeline>, value: number): void {
  pipeline.requests = pipeline.requests.filter((request) => request.value !== value)
  const batch = pipeline.batches.find((one) => one.value === value)
  if (isPipelined(kafka) && batch?.stamp === null)
    pipeline.batches = [batch, ...pipeline.batches.filter((one) => one.value !== value)]
}
