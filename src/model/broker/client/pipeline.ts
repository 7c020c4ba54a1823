import type { Draft } from "immer"
import type { Kafka } from "../config.ts"
import type { ClientMessage } from "../messages.ts"
import type { Batch, BrokerId, Client, Metadata, PartitionName } from "../state.ts"
import { isFatal, isGap, nextStamp, raiseEpoch } from "./producer.ts"
import type { Pipeline, ProduceRequest } from "./state.ts"

/** Whether a producer can have several requests under way for one partition. */
export const isPipelined = ({ behaviour }: Kafka): boolean =>
  behaviour.pipelining === true && behaviour.produceRequests > 1

/** The requests on the connection to a broker, oldest first. */
export const requestsTo = ({ pipeline }: Client, broker: BrokerId): readonly ProduceRequest[] =>
  pipeline?.requests.filter((request) => request.broker === broker) ?? []

const batchesOf = ({ pipeline }: Client, partition: PartitionName): readonly Batch[] =>
  pipeline?.batches.filter((batch) => batch.partition === partition) ?? []

const isUnderWay = ({ pipeline }: Client, { value }: Batch): boolean =>
  pipeline?.requests.some((request) => request.value === value) === true

/**
 * Whether a new record can follow. It waits behind retries, and behind batches of an earlier producer epoch
 * (RecordAccumulator.shouldStopDrainBatchesForPartition).
 */
export const mayFollow = (client: Client, partition: PartitionName): boolean =>
  batchesOf(client, partition).every(
    (batch) => isUnderWay(client, batch) && (batch.stamp === null || batch.stamp.epoch === client.numbering.epoch),
  )

/** The batch to send again. An idempotent producer repeats only its oldest batch. */
export const nextRetry = (client: Client, partition: PartitionName): Batch | undefined =>
  batchesOf(client, partition).find((batch, at) => !isUnderWay(client, batch) && (batch.stamp === null || at === 0))

/** Changes the pipeline. An empty one is removed, so that an idle producer has one state. */
export function changePipeline(client: Draft<Client>, change: (pipeline: Draft<Pipeline>) => void): void {
  client.pipeline ??= { batches: [], requests: [] }
  change(client.pipeline)
  if (client.pipeline.batches.length + client.pipeline.requests.length === 0) delete client.pipeline
}

/** Ends a request. A batch without a sequence number goes to the front of the queue (RecordAccumulator.reenqueue). */
export function endRequest(pipeline: Draft<Pipeline>, value: number): void {
  pipeline.requests = pipeline.requests.filter((request) => request.value !== value)
  const batch = pipeline.batches.find((one) => one.value === value)
  if (batch?.stamp === null) pipeline.batches = [batch, ...pipeline.batches.filter((one) => one.value !== value)]
}

/**
 * Handles the response to a request (TransactionManager.canRetry). Only the oldest batch can show a gap. If a later batch was
 * acknowledged before it, the leader refuses every retry, and the batch expires (KAFKA-15591).
 */
export function completeRequest(
  kafka: Kafka,
  client: Draft<Client>,
  { partition, value, error }: Extract<ClientMessage, { kind: "ProduceResponse" }>,
): void {
  changePipeline(client, (pipeline) => {
    endRequest(pipeline, value)
    const batches = pipeline.batches.filter((one) => one.partition === partition)
    const at = batches.findIndex((one) => one.value === value)
    const batch = batches[at]
    if (batch === undefined) return
    if (error === null) for (const earlier of batches.slice(0, at)) earlier.isOvertaken = true
    else if (isFatal(kafka, error) || (isGap(error) && batch.isOvertaken)) client.failure = { partition, error }
    else if (error !== "INVALID_PRODUCER_EPOCH") {
      if (isGap(error) && at === 0 && !batch.renumbered) startNewEpoch(kafka, client, partition)
      return
    }
    pipeline.batches = pipeline.batches.filter((one) => one.value !== value)
    if (error === "INVALID_PRODUCER_EPOCH") startNewEpoch(kafka, client, partition)
  })
}

/** Raises the producer epoch, and numbers the batches from 0 (TxnPartitionEntry.startSequencesAtBeginning). */
function startNewEpoch({ behaviour }: Kafka, client: Draft<Client>, partition: PartitionName): void {
  raiseEpoch(client, partition, 0)
  for (const batch of client.pipeline?.batches ?? []) {
    if (batch.stamp === null || (batch.partition !== partition && behaviour.epochBump === "onePartition")) continue
    batch.stamp = nextStamp(client, batch.stamp.id, batch.partition)
    batch.renumbered = true
    delete batch.isOvertaken
  }
}

/** Gives up the batches of partitions that the metadata lacks. No later record may reuse their numbers. */
export function dropMissing(client: Draft<Client>, { partitions }: Metadata): void {
  changePipeline(client, (pipeline) => {
    const numbered = pipeline.batches.filter(({ stamp }) => stamp !== null).map(({ partition }) => partition)
    for (const partition of new Set(numbered)) if (partitions[partition] === undefined) raiseEpoch(client, partition, 0)
    pipeline.batches = pipeline.batches.filter(({ partition }) => partitions[partition] !== undefined)
  })
}
