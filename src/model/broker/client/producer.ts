/**
 * How a producer numbers its batches, and how it reacts to produce responses. A batch has one record. An idempotent
 * producer gives each batch a `stamp` with its producer id, producer epoch and sequence number. If the leader reports a
 * gap in the sequence numbers, the producer bumps its epoch and numbers the partition's batches again from 0.
 */
import type { Draft } from "immer"
import type { ProcessName } from "../../network/state.ts"
import type { BrokerBehaviour, Kafka } from "../config.ts"
import type { AcksSetting, ClientMessage, ProduceError } from "../messages.ts"
import type { CachedMetadata, KafkaClientState, PartitionName, ProducerBatch, ProducerStamp } from "../state.ts"
import { batchesOf, isPipelined } from "./pipeline.ts"
import type { SentRecord } from "./state.ts"

/**
 * Handles the result for a batch (Sender.completeBatch, TransactionManager.canRetry). An acknowledgement ends it, and
 * so does a producer epoch that is too old. After any other error it waits for its retry. If the oldest batch shows a
 * gap in the sequence numbers, the producer starts a new epoch. But if a later batch was acknowledged first, the leader
 * rejects every retry, and the batch expires.
 *
 * `isOvertaken` marks such a batch. `renumbered` marks one that has just got a new number: an error may still be about
 * its old number, and must not start yet another epoch.
 */
export function completeBatch(
  kafka: Kafka,
  client: Draft<KafkaClientState>,
  { partition, value, error }: Extract<ClientMessage, { kind: "ProduceResponse" }>,
): void {
  const batches = batchesOf(client.pipeline, partition)
  const at = batches.findIndex((one) => one.value === value)
  const batch = batches[at]
  if (batch === undefined) return
  if (error === null) {
    // A record without a sequence number leaves no gap behind a numbered one.
    for (const earlier of batches.slice(0, at))
      if (batch.stamp !== null || earlier.stamp === null) earlier.isOvertaken = true
    removeBatch(client, batch)
  } else if (error === "INVALID_PRODUCER_EPOCH") {
    removeBatch(client, batch)
    startNewEpoch(client, partition)
  } else if ((isGap(error) && batch.isOvertaken) || failsAsUnknownProducer(kafka, error)) {
    removeBatch(client, batch)
    client.failure = { partition, error }
  } else if (isGap(error) && at === 0 && !batch.renumbered) startNewEpoch(client, partition)
}

/** Whether a leader lacks the batch before this one, or does not know the producer. */
const isGap = (error: ProduceError): boolean =>
  error === "OUT_OF_ORDER_SEQUENCE_NUMBER" || error === "UNKNOWN_PRODUCER_ID"

function removeBatch({ pipeline }: Draft<KafkaClientState>, { value }: ProducerBatch): void {
  pipeline.batches = pipeline.batches.filter((batch) => batch.value !== value)
}

/**
 * A producer raises its epoch itself, without a request to a broker, and numbers the batches of one partition from 0
 * (TransactionManager.bumpIdempotentProducerEpoch, TxnPartitionEntry.startSequencesAtBeginning).
 */
function startNewEpoch(client: Draft<KafkaClientState>, partition: PartitionName): void {
  client.numbering.epoch += 1
  client.numbering.partitions[partition] = { epoch: client.numbering.epoch, next: 0 }
  for (const batch of batchesOf(client.pipeline, partition)) {
    renumber(client, batch)
    batch.renumbered = true
  }
}

function renumber(client: Draft<KafkaClientState>, batch: Draft<ProducerBatch>): void {
  if (batch.stamp === null) return
  batch.stamp = nextStamp(client, batch.stamp.id, batch.partition)
  delete batch.isOvertaken
}

/**
 * The stamp of the next record in a partition. The first record after the producer epoch has changed gets number 0
 * (TransactionManager.maybeUpdateProducerIdAndEpoch).
 */
function nextStamp(client: Draft<KafkaClientState>, id: ProcessName, partition: PartitionName): ProducerStamp {
  const { epoch, partitions } = client.numbering
  const known = partitions[partition]
  const sequence = known?.epoch === epoch ? known.next : 0
  partitions[partition] = { epoch, next: sequence + 1 }
  return { id, epoch, sequence }
}

type AcksSettings = Pick<BrokerBehaviour, "producer" | "acks" | "extraAcks">

const acksSettings = ["all", "1", "0"] as const

/**
 * The acks of the configured producer, the safest first. An idempotent producer needs acks=all
 * (ProducerConfig.postProcessAndValidateIdempotenceConfigs).
 */
export const producerAcks = ({ producer, acks }: AcksSettings): readonly AcksSetting[] =>
  producer === "idempotent" ? ["all"] : acksSettings.filter((one) => acks.includes(one))

/** The acks that any record can have. Those of the producer come first. */
export const allowedAcks = (settings: AcksSettings): readonly AcksSetting[] => [
  ...new Set([...producerAcks(settings), ...(settings.extraAcks ?? [])]),
]

/** Whether a record without a sequence number can be sent again. */
export const retriesUnnumbered = (settings: AcksSettings): boolean =>
  settings.producer === "retries" || (settings.producer === "idempotent" && settings.extraAcks?.includes("1") === true)

/** A producer that retries keeps a new record as a batch. An idempotent one also numbers it, unless it has other acks. Returns what it sends. */
export function addRecord(
  kafka: Kafka,
  client: Draft<KafkaClientState>,
  name: ProcessName,
  record: SentRecord,
): SentRecord {
  if (kafka.behaviour.producer === "givesUp" || record.acks === "0") return record
  const isNumbered = kafka.behaviour.producer === "idempotent" && record.acks === "all"
  const stamp = isNumbered ? nextStamp(client, name, record.partition) : null
  const batch = { ...record, stamp, renumbered: false }
  client.pipeline.batches.push(batch)
  return batch
}

/**
 * A retry keeps the number of its batch, and the next response is about that number (ProducerBatch.close). Without
 * `pipelining`, a request that has timed out can still get a response, so a batch starts a new epoch only once.
 */
export function prepareRetry(kafka: Kafka, client: Draft<KafkaClientState>, batch: Draft<ProducerBatch>): void {
  if (renumbersEveryRetry(kafka, client, batch)) renumber(client, batch)
  if (isPipelined(kafka)) batch.renumbered = false
}

/**
 * Gives up the batches of partitions that the metadata lacks. They may or may not be in the log, so no later record may
 * reuse their numbers (TransactionManager.maybeResolveSequences).
 */
export function dropMissing(client: Draft<KafkaClientState>, { partitions }: CachedMetadata): void {
  const missing = client.pipeline.batches.filter(({ partition }) => partitions[partition] === undefined)
  const numbered = new Set(missing.filter(({ stamp }) => stamp !== null).map(({ partition }) => partition))
  for (const batch of missing) removeBatch(client, batch)
  for (const partition of numbered) startNewEpoch(client, partition)
}

/** aiokafka passes this error to its application, and numbers its next records as if nothing had happened (its issue 510). */
const failsAsUnknownProducer = ({ behaviour }: Kafka, error: ProduceError): boolean =>
  error === "UNKNOWN_PRODUCER_ID" && behaviour.unknownProducer === "fails"

/**
 * librdkafka numbers a batch again if another partition has raised the producer epoch since (its issue 4953). The leader
 * may have the batch already, and does not recognize it under its new number.
 */
const renumbersEveryRetry = ({ behaviour }: Kafka, client: KafkaClientState, { stamp }: ProducerBatch): boolean =>
  behaviour.epochBump === "allPartitions" && stamp?.epoch !== client.numbering.epoch
