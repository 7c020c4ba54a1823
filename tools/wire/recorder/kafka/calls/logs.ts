/**
 * The recorder's Produce, Fetch and ListOffsets requests, each for one partition. Each function only describes a
 * request: `f` and `seen` are its name and its fields in the history, and `read` picks what the history shows of the
 * response.
 */

import { isolationLevels } from "../../../kafka/field-codes.ts"
import { only } from "../../../kafka/messages.ts"
import { type ProducerSequence, readBatches, recordsOf, withoutAborted, writeBatch } from "../../../kafka/records.ts"
import {
  call,
  splitPartitionName,
  type TopicPartitionName,
  uncertainErrors,
  uncertainErrorsWithAcksAll,
} from "./call.ts"

const acksNumbers = { all: -1, 1: 1, 0: 0 }
const times = { latest: -1, earliest: -2 }

export type ProduceAcks = "all" | "1" | "0"
export type FetchIsolation = keyof typeof isolationLevels
export type LogBoundary = keyof typeof times

/** A place in a log. */
export interface PartitionPosition {
  readonly partition: TopicPartitionName
  readonly offset: number
}

export interface RecordedProduceOptions {
  readonly acks?: ProduceAcks
  readonly producer?: ProducerSequence | undefined
  readonly transactionalId?: string
  /** The record of which an application made this one. */
  readonly input?: PartitionPosition | undefined
  /** How long the leader waits for its followers, in milliseconds. */
  readonly wait?: number
}

export function produce(
  partition: TopicPartitionName,
  values: readonly string[],
  writing: RecordedProduceOptions = {},
) {
  const { acks = "all", producer, transactionalId = null, input, wait = 1500 } = writing
  const [name, index] = splitPartitionName(partition)
  const records = writeBatch(values, producer, transactionalId !== null)
  const topicData = [{ name, partitionData: [{ index, records }] }]
  const numbers = producer && { producer: { id: `${producer.id}`, epoch: producer.epoch }, sequence: producer.sequence }
  return call({
    f: "produce",
    seen: { partition, acks, ...(values.length === 1 ? { value: values[0] } : { values }), ...numbers, input },
    api: "Produce",
    request: { transactionalId, acks: acksNumbers[acks], timeoutMs: wait, topicData },
    read: ({ responses }) => {
      const { errorCode, baseOffset, logStartOffset } = only(only(responses).partitionResponses)
      return { errorCode, offset: baseOffset, logStart: logStartOffset }
    },
    uncertain: acks === "all" ? uncertainErrorsWithAcksAll : uncertainErrors,
    timeout: wait + 1500,
  })
}

export interface RecordedFetchOptions {
  readonly isolation?: FetchIsolation
  /** Every fault is over, and every transaction has ended. */
  readonly final?: boolean
}

/** Its response has the records that an application gets, and the `next` offset to fetch. */
export function fetchFrom(partition: TopicPartitionName, offset: number, reading: RecordedFetchOptions = {}) {
  const [topic, index] = splitPartitionName(partition)
  const topics = [{ topic, partitions: [{ partition: index, fetchOffset: offset, partitionMaxBytes: 1 << 24 }] }]
  const isolationLevel = isolationLevels[reading.isolation ?? "read_uncommitted"]
  return call({
    f: "fetch",
    seen: { partition, offset, ...reading },
    api: "Fetch",
    request: { maxWaitMs: 50, minBytes: 1, isolationLevel, topics },
    read: ({ responses }) => {
      const response = only(only(responses).partitions)
      const batches = readBatches(response.records)
      const records = recordsOf(withoutAborted(batches, response.abortedTransactions ?? []))
      return {
        errorCode: response.errorCode,
        // A broker sends the whole batch in which the offset lies.
        records: records.filter(([at]) => at >= offset),
        next: Math.max(offset, (batches.at(-1)?.lastOffset ?? -1) + 1),
        highWatermark: response.highWatermark,
        logStart: response.logStartOffset,
        lastStable: response.lastStableOffset,
      }
    },
  })
}

export function listOffsets(
  partition: TopicPartitionName,
  at: LogBoundary,
  isolation: FetchIsolation = "read_uncommitted",
) {
  const [name, partitionIndex] = splitPartitionName(partition)
  const topics = [{ name, partitions: [{ partitionIndex, timestamp: times[at] }] }]
  return call({
    f: "offsets",
    seen: { partition, at },
    api: "ListOffsets",
    request: { isolationLevel: isolationLevels[isolation], topics },
    read: (response) => {
      const { errorCode, offset, leaderEpoch } = only(only(response.topics).partitions)
      return { errorCode, offset, epoch: leaderEpoch }
    },
  })
}
