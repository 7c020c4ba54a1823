import { cached, groupBy } from "../../../src/support/collections.ts"
import { partitionOfKey } from "../../wire/kafka/partitioner.ts"
import type { KafkaRunSetup } from "../context/context.ts"
import { decodeContent } from "../context/topics.ts"
import { isBinary } from "../judge/fields.ts"
import type { InputRecord } from "../options/types.ts"

/*
 * Chooses the inputs of a run: their ids, keys, partitions, timestamps and order. `pace.ts` decides when each is
 * written.
 */

export type GivenRecord = InputRecord<string | Uint8Array | null> & { readonly partition?: number }
export type PlacedRecord = GivenRecord & {
  readonly id: string
  readonly topic: string
  readonly partition: number
  /**
   * Its timestamp, counted from the start of the input. Faults hold inputs back, which must not move them into another
   * window.
   */
  readonly relativeMs: number
}

/** The number of partitions of a topic. */
type PartitionCount = (topic: string) => number

/**
 * Inputs come in bursts of this size, with two records for each of three partitions, so that a consumer gets several in
 * one poll.
 */
export const burstSize = 6
/** The number of inputs for each topic, when every run needs the same inputs. */
const fixedCount = 60
/** The property `order` compares records with the same key, so its inputs share a few keys. */
const orderKeyCount = 3

/** The pause between bursts of inputs, so that they reach the application in separate polls. */
export const burstMs = 200
/** A large input gets larger bursts, so that the pauses do not make its run longer. */
const burstsMax = 20

export const burstSizeFor = (total: number): number => Math.max(burstSize, Math.ceil(total / burstsMax))

/** When an input is due if no fault holds it back. Each has its own millisecond, as far as its burst has room. */
const scheduledMs = (position: number, size: number): number =>
  burstMs * Math.floor(position / size) + Math.min(position % size, burstMs)

/**
 * Given timestamps end at the start of the input, because brokers reject those from the future. A missing one is that
 * of the record before.
 */
function relativeTimes(records: readonly GivenRecord[]): readonly number[] {
  const given = records.flatMap(({ timestamp }) => timestamp ?? [])
  if (given[0] === undefined) return records.map((_, position) => scheduledMs(position, burstSizeFor(records.length)))
  const latest = Math.max(...given)
  let previous = given[0]
  return records.map(({ timestamp = previous }) => {
    previous = timestamp
    return timestamp - latest
  })
}

/** The topics take turns by bursts, and get the same keys, so that their records can be joined. */
export function generateInput(
  { input, properties, idsAfter = 0 }: KafkaRunSetup,
  partitionCount: PartitionCount,
  position: number,
): PlacedRecord {
  const turn = Math.floor(position / burstSize)
  const topic = input[turn % input.length] ?? ""
  const index = burstSize * Math.floor(turn / input.length) + (position % burstSize)
  // Such as `order-4` for the fourth input of the topic `orders`.
  const idIn = (name = ""): string => `${name.replaceAll(".", "-").replace(/(?<=[^s])s$/, "")}-${idsAfter + index + 1}`
  const id = idIn(topic)
  const pair = Math.floor(index / 2)
  const repeatsKeys = properties.includes("order")
  // In this file, a `lane` is a number from which the partition follows. Two consecutive inputs share one.
  const lane = repeatsKeys ? pair % orderKeyCount : pair
  const key = repeatsKeys ? `key-${lane}` : idIn(input[0])
  return {
    id,
    topic,
    key,
    relativeMs: scheduledMs(position, burstSize),
    partition: lane % partitionCount(topic),
    value: JSON.stringify({ id, number: index + 1 }),
  }
}

/** The id is the key, if that is text and unique. */
function placeRecords(
  records: readonly GivenRecord[],
  { input }: KafkaRunSetup,
  partitionCount: PartitionCount,
): readonly PlacedRecord[] {
  const byKey = groupBy(records, ({ id, key }) => id ?? decodeContent(key))
  const times = relativeTimes(records)
  const lanes = new Map<string | number, number>()
  return records.map((record, index) => {
    const key = decodeContent(record.key)
    const topic = record.topic ?? input[0] ?? ""
    const id = record.id ?? (key && !isBinary(key) && byKey.get(key)?.length === 1 ? key : `record ${index + 1}`)
    // With several input topics, a key goes where Kafka's producer would put it, because a join may repartition one
    // side, and then expects the other side there. Otherwise two consecutive records share a lane, and a repeated key
    // stays in its first one.
    const lane =
      input.length > 1 && record.key !== null
        ? partitionOfKey(Buffer.from(record.key), partitionCount(topic))
        : cached(lanes, key ?? index, () => Math.floor(index / 2))
    return {
      ...record,
      id,
      topic,
      relativeMs: times[index] ?? 0,
      partition: (record.partition ?? lane) % partitionCount(topic),
    }
  })
}

/**
 * Reorders the inputs of a calibration run by partition. Faults change the order in which partitions are read, so the
 * baseline must not contain anything that depends on it. With `keepsTopics`, the order between topics stays, because a
 * table must be filled before a stream is joined with it. `interleaving` is 0 for the usual order. An odd value sorts
 * the partitions downwards, and an even one upwards.
 */
function interleave(
  records: readonly PlacedRecord[],
  { interleaving = 0, input }: KafkaRunSetup,
  keepsTopics: boolean,
): readonly PlacedRecord[] {
  if (interleaving === 0) return records
  let part = 0
  const parts = records.map(({ topic }, at) => {
    if (keepsTopics && topic !== records[at - 1]?.topic) part += 1
    return part
  })
  const laneOf = ({ partition, topic }: PlacedRecord): number =>
    (partition * input.length + input.indexOf(topic)) * (interleaving % 2 ? -1 : 1)
  return records
    .map((record, at) => ({ record, part: parts[at] ?? 0 }))
    .sort((one, other) => one.part - other.part || laneOf(one.record) - laneOf(other.record))
    .map(({ record }) => record)
}

/** The inputs of a run, or undefined if they are generated for as long as faults continue. */
export function fixedInputs(
  setup: KafkaRunSetup,
  partitionCount: PartitionCount,
  given: readonly GivenRecord[] | undefined,
): readonly PlacedRecord[] | undefined {
  if (given) return interleave(placeRecords(given, setup, partitionCount), setup, true)
  if (setup.expect !== "baseline") return undefined
  return interleave(
    Array.from({ length: fixedCount * setup.input.length }, (_, at) => generateInput(setup, partitionCount, at)),
    setup,
    false,
  )
}
