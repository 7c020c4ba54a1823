// Sends the batches of an idempotent producer, and remembers their epochs, sequence numbers and offsets, from which the
// commands in idempotence.ts compute the next or a deliberately wrong number.

import type { ExchangeSteps, RuleExpectation, StrictResponse } from "../../core/exchange.ts"
import type { StrictRule } from "../../core/rule.ts"
import { describeBatch, expectAppended } from "../logs/writing.ts"
import { ask } from "../operations/index.ts"
import type { StrictRecord } from "../operations/logs.ts"
import type { NumberedBatch } from "../operations/producers.ts"
import { append, newRecords, type StrictKafkaState, type StrictPartition } from "../state.ts"
import { idempotenceRules as rules } from "./idempotence-rules.ts"
import type { StrictIdempotentProducer, WrittenBatch } from "./state.ts"

/** An idempotent producer at a partition. */
export interface IdempotentWriter {
  readonly state: StrictKafkaState
  readonly producer: StrictIdempotentProducer
  readonly partition: StrictPartition
}

export interface EpochAndSequence {
  readonly epoch: number
  readonly sequence: number
}

export type OffsetExpectation = RuleExpectation<{ readonly offset: number }>

export const describeNumberedBatch = (batch: NumberedBatch, epoch: number): string =>
  `${describeBatch(batch)} with epoch ${epoch}, sequence ${batch.sequence}`

/** The numbers of the next batch in the producer's epoch. */
export function nextNumbers(writer: IdempotentWriter): EpochAndSequence {
  const last = batchesOf(writer).at(-1)
  return { epoch: writer.producer.epoch, sequence: last === undefined ? 0 : last.sequence + last.records.length }
}

/** The batches that the partition has in the producer's epoch. */
export function batchesOf({ producer, partition }: IdempotentWriter): readonly WrittenBatch[] {
  return producer.written.get(partition)?.filter(({ epoch }) => epoch === producer.epoch) ?? []
}

/** Sends a batch once. `remark` ends the words of the request. */
export function send(
  { producer: { name, producerId: id }, partition: { index: partition } }: IdempotentWriter,
  { records, epoch, sequence }: EpochAndSequence & { readonly records: readonly StrictRecord[] },
  expect: readonly OffsetExpectation[],
  { remark = "", isCut = false } = {},
): ExchangeSteps<StrictResponse<{ readonly offset?: number }>> {
  const says = `${name} produces ${describeNumberedBatch({ partition, records, sequence }, epoch)}${remark}`
  const request = { partition, records, acks: "all", producer: { id, epoch, sequence }, isCut } as const
  return ask("produce", request, { says, expect, writes: true })
}

export function remember({ producer, partition }: IdempotentWriter, batch: WrittenBatch): void {
  const { epoch, offset, records } = batch
  append(partition, offset, records)
  producer.written.set(partition, [...(producer.written.get(partition) ?? []), batch])
  producer.epoch = Math.max(producer.epoch, epoch)
}

/** Sends new records, and follows the response. */
export function* sendNew(
  writer: IdempotentWriter,
  numbers: EpochAndSequence,
  count: number,
  expect: readonly OffsetExpectation[],
): ExchangeSteps {
  const batch = { ...numbers, records: newRecords(writer.state, count) }
  const { offset } = yield* send(writer, batch, expect)
  if (offset !== undefined) remember(writer, { ...batch, offset })
}

/** Sends a batch that must be written, by this rule. */
export const write = (
  writer: IdempotentWriter,
  numbers: EpochAndSequence,
  count: number,
  rule: StrictRule,
): ExchangeSteps => sendNew(writer, numbers, count, [[rule, {}], ...expectAppended(writer.partition)])

export const writeNext = (writer: IdempotentWriter, count: number): ExchangeSteps =>
  write(writer, nextNumbers(writer), count, ruleOfNext(writer))

function ruleOfNext(writer: IdempotentWriter): StrictRule {
  const { producer, partition } = writer
  const last = batchesOf(writer).at(-1)
  if (last !== undefined) {
    const isDeleted = last.offset + last.records.length <= partition.start
    return rules[isDeleted ? "producers-outlive-their-records" : "next-sequence-is-written"]
  }
  // A topic that is created again has new partition objects. So the same index under another object belongs to the deleted topic.
  const wroteToIndex = [...producer.written.keys()].some((old) => old.index === partition.index)
  if (wroteToIndex && !producer.written.has(partition)) return rules["new-topics-know-no-producer"]
  return rules[producer.epoch > producer.firstEpoch ? "new-epochs-begin-at-sequence-0" : "next-sequence-is-written"]
}

/** Writes until the partition has `count` batches in the producer's epoch. */
export function* fill(writer: IdempotentWriter, count: number): ExchangeSteps {
  for (let left = count - batchesOf(writer).length; left > 0; left -= 1) yield* writeNext(writer, 1)
}
