import { expect, test } from "vitest"
import { served } from "../../../test/helpers/serve/served.ts"
import { errorCode } from "../../wire/kafka/errors.ts"
import type { KafkaRequests } from "../../wire/kafka/messages.ts"
import { type NewWireRecord, newBatch, type WireBatch } from "../../wire/kafka/records/batch.ts"
import { readRecords, writeBatches } from "../../wire/kafka/records.ts"

/* The expected responses are those of Kafka 4.4.0. */

const name = "orders"
const record = { timestamp: 5, key: "k", value: "v" }
const producer = { id: 9n, epoch: 0, sequence: 0 }

async function log(settings: Record<string, string> = {}) {
  const { call } = await served({ brokers: 1, topics: { orders: { partitions: 1, settings } } })
  return {
    set: (resourceType: number, resourceName: string, setting: string, value: string) =>
      call(1, "IncrementalAlterConfigs", {
        resources: [{ resourceType, resourceName, configs: [{ name: setting, configOperation: 0, value }] }],
      }),
    async produce(records: NewWireRecord[], fields: Partial<WireBatch> = {}) {
      const topicData = [{ name, partitionData: [{ records: writeBatches([newBatch(records, fields)]) }] }]
      return (await call(1, "Produce", { acks: 1, timeoutMs: 60_000, topicData }))?.responses[0]?.partitionResponses[0]
    },
    fetch: async (topic: NonNullable<KafkaRequests["Fetch"]["topics"]>[number]) =>
      (await call(1, "Fetch", { topics: [{ topic: name, ...topic }] }))?.responses[0]?.partitions[0],
    offsets: async (times: number[], version = 11) =>
      (
        await call(
          1,
          "ListOffsets",
          { topics: [{ name, partitions: times.map((timestamp) => ({ timestamp })) }] },
          version,
        )
      )?.topics[0]?.partitions,
    deleteAll: async () =>
      (await call(1, "DeleteRecords", { timeoutMs: 0, topics: [{ name, partitions: [{ offset: -1 }] }] }))?.topics[0]
        ?.partitions[0],
  }
}

test("a changed setting applies to the next batch", async () => {
  const { produce, set } = await log()
  expect(await produce([record])).toMatchObject({ errorCode: 0 })
  await set(4, "", "message.max.bytes", "20")
  expect(await produce([record])).toMatchObject({ errorCode: errorCode("MESSAGE_TOO_LARGE") })
  await set(2, name, "max.message.bytes", "2000")
  expect(await produce([record])).toMatchObject({ errorCode: 0 })
})

test("a rejected batch names the records at fault", async () => {
  const { produce } = await log({ "cleanup.policy": "compact" })
  const invalid = { errorCode: errorCode("INVALID_RECORD"), logStartOffset: 0 }
  expect(await produce([record, { ...record, key: null }])).toMatchObject({
    ...invalid,
    recordErrors: [{ batchIndex: 1 }],
  })
  expect(await produce([record], { firstOffset: 5 })).toMatchObject({ ...invalid, recordErrors: [] })
  expect(await produce([{ ...record, timestamp: 2 * Date.now() }])).toMatchObject({
    errorCode: errorCode("INVALID_TIMESTAMP"),
    recordErrors: [{ batchIndex: 0 }],
  })
})

test("a retry gets the time of the first batch, which outlasts its records", async () => {
  const { produce, deleteAll, offsets } = await log()
  const send = (timestamp: number) => produce([{ ...record, timestamp }], { producer })
  expect([await send(5), await send(6)]).toMatchObject([{ logAppendTimeMs: -1 }, { logAppendTimeMs: 5 }])
  expect(await deleteAll()).toMatchObject({ errorCode: 0, lowWatermark: 1 })
  expect(await send(7)).toMatchObject({ baseOffset: 0, logAppendTimeMs: 5 })
  expect(await offsets([-3])).toMatchObject([{ offset: 0, timestamp: 5 }])
})

test("sequence numbers wrap around", async () => {
  const { produce } = await log()
  await produce([record], { producer: { ...producer, sequence: 2 ** 31 - 1 } })
  expect(await produce([record], { producer })).toMatchObject({ baseOffset: 1 })
})

test("ListOffsets rejects a repeated partition, and a time that its version lacks", async () => {
  const { offsets } = await log()
  expect(await offsets([-1, -2])).toMatchObject([{ errorCode: errorCode("INVALID_REQUEST") }])
  expect(await offsets([-3], 5)).toMatchObject([{ errorCode: errorCode("UNSUPPORTED_VERSION") }])
})

test("a fetch beyond the end diverges if it names an epoch", async () => {
  const { fetch } = await log()
  expect(await fetch({ partitions: [{ fetchOffset: 3 }] })).toMatchObject({
    errorCode: errorCode("OFFSET_OUT_OF_RANGE"),
    abortedTransactions: null,
  })
  expect(await fetch({ partitions: [{ fetchOffset: 3, lastFetchedEpoch: 0 }] })).toMatchObject({
    errorCode: 0,
    divergingEpoch: { epoch: 0, endOffset: 0 },
  })
})

test("a consumer can fetch an internal topic", async () => {
  const { fetch } = await log()
  expect(await fetch({ topic: "__consumer_offsets", partitions: [{}] })).toMatchObject({ errorCode: 0 })
})

test("wrong offsets inside a compressed batch are repaired", async () => {
  const { produce, fetch } = await log()
  const { records } = newBatch([record])
  await produce([record, record], { compression: "gzip", records: [...records, ...records] })
  const fetched = await fetch({ partitions: [{}] })
  expect(readRecords(fetched?.records ?? null).map(([offset]) => offset)).toEqual([0, 1])
})
