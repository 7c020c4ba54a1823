import type { Draft } from "immer"
import type { ProcessName } from "../../network/state.ts"
import type { Kafka } from "../config.ts"
import type { Acks, ProduceError } from "../messages.ts"
import type { Batch, Client, DataPlane, PartitionName, ProducerStamp } from "../state.ts"

/**
 * The acks that a producer can use in this scenario. An idempotent producer needs acks=all
 * (ProducerConfig.postProcessAndValidateIdempotenceConfigs).
 */
export const allowedAcks = ({ behaviour }: Kafka): readonly Acks[] =>
  behaviour.producer === "idempotent"
    ? ["all"]
    : (["all", "1", "0"] as const).filter((acks) => behaviour.acks.includes(acks))

/** The value of a new record. Values rise in the order in which records are first sent. */
export function nextValue(draft: Draft<DataPlane>): number {
  draft.counters.records += 1
  return draft.counters.records
}

/** The batch that a producer keeps for retries, if it retries. An idempotent producer also numbers it. */
export function batchFor(
  kafka: Kafka,
  client: Draft<Client>,
  name: ProcessName,
  record: { readonly partition: PartitionName; readonly value: number; readonly acks: Acks },
): Batch | null {
  if (kafka.behaviour.producer === "givesUp" || record.acks === "0") return null
  const stamp = kafka.behaviour.producer === "idempotent" ? nextStamp(client, name, record.partition) : null
  return { ...record, stamp, renumbered: false }
}

/**
 * The stamp of the next record in a partition. The first record after the producer epoch has changed gets number 0
 * (TransactionManager.maybeUpdateProducerIdAndEpoch; KAFKA-12152).
 */
export function nextStamp(client: Draft<Client>, id: ProcessName, partition: PartitionName): ProducerStamp {
  const { epoch, partitions } = client.numbering
  const known = partitions[partition]
  const sequence = known?.epoch === epoch ? known.next : 0
  partitions[partition] = { epoch, next: sequence + 1 }
  return { id, epoch, sequence }
}

/** Whether a leader lacks the batch before this one, or does not know the producer. */
export const isGap = (error: ProduceError): boolean =>
  error === "OUT_OF_ORDER_SEQUENCE_NUMBER" || error === "UNKNOWN_PRODUCER_ID"

/** Whether a producer passes an error to its application, and numbers its next records as if nothing had happened. */
export const isFatal = ({ behaviour }: Kafka, error: ProduceError): boolean =>
  error === "UNKNOWN_PRODUCER_ID" && behaviour.unknownProducer === "fails"

/**
 * Handles the result for the record that a producer keeps for retries. An acknowledgement ends it. After a gap in the
 * sequence numbers the producer raises its epoch and numbers the record from 0, but only once (KIP-360). A record of an
 * earlier producer epoch has failed. After any other error the record is only sent again (Sender.completeBatch,
 * TransactionManager.canRetry).
 */
export function handleProduceResult(kafka: Kafka, client: Draft<Client>, error: ProduceError | null): void {
  const { batch } = client
  if (batch === null) return
  if (error === null) client.batch = null
  else if (error === "INVALID_PRODUCER_EPOCH") failBatch(client)
  else if (isFatal(kafka, error)) {
    client.failure = { partition: batch.partition, error }
    client.batch = null
  } else if (isGap(error) && batch.stamp !== null && !batch.renumbered) {
    raiseEpoch(client, batch.partition, 1)
    client.batch = { ...batch, stamp: { ...batch.stamp, epoch: client.numbering.epoch, sequence: 0 }, renumbered: true }
  }
}

/**
 * Numbers a record from 0 if another partition has raised the producer epoch since. This is wrong: the leader may have the record
 * already, and does not recognize it under its new number.
 */
export function renumberForEpoch(client: Draft<Client>): void {
  const { batch, numbering } = client
  if (batch === null || batch.stamp === null || batch.stamp.epoch === numbering.epoch) return
  client.batch = { ...batch, stamp: { ...batch.stamp, epoch: numbering.epoch, sequence: 0 } }
  numbering.partitions[batch.partition] = { epoch: numbering.epoch, next: 1 }
}

/**
 * Gives up a record. It may or may not be in the log, so no later record may reuse its number
 * (TransactionManager.maybeResolveSequences).
 */
export function failBatch(client: Draft<Client>): void {
  const { batch } = client
  if (batch === null) return
  if (batch.stamp !== null) raiseEpoch(client, batch.partition, 0)
  client.batch = null
}

/**
 * A producer raises its epoch itself, without a request to a broker (TransactionManager.bumpIdempotentProducerEpoch).
 */
export function raiseEpoch(client: Draft<Client>, partition: PartitionName, next: number): void {
  client.numbering.epoch += 1
  client.numbering.partitions[partition] = { epoch: client.numbering.epoch, next }
}
