import { expect, test } from "vitest"
import { served } from "../../test/helpers/serve/served.ts"
import { errorName } from "../wire/kafka/errors.ts"
import type { ClusterOptions } from "./types.ts"

const transactionalId = "t"

/** Broker 3 is the coordinator. */
async function transactional(options: ClusterOptions = {}) {
  const { cluster, call, write } = await served(options)
  const init = (broker = 3) => call(broker, "InitProducerId", { transactionalId, transactionTimeoutMs: 600_000 })
  const { producerId = -1n, producerEpoch = -1 } = (await init()) ?? {}
  return {
    cluster,
    call,
    initError: async (broker = 3) => errorName((await init(broker))?.errorCode ?? -1),
    add: (partitions = [0]) =>
      call(3, "AddPartitionsToTxn", {
        transactionalId,
        producerId,
        producerEpoch,
        topics: [{ name: "orders", partitions }],
      }),
    send: (sequence: number, id: string | null = transactionalId) =>
      write("v", { transactionalId: id, producer: { id: producerId, epoch: producerEpoch, sequence } }),
    described: async () =>
      (await call(3, "DescribeTransactions", { transactionalIds: [transactionalId] }))?.transactionStates[0],
  }
}

test("an open transaction has a start time, and takes no plain batch", async () => {
  const { send, described } = await transactional()
  const start = Date.now()
  expect((await described())?.transactionStartTimeMs).toBe(-1)
  expect([await send(0), await send(1, null)]).toEqual([0, "INVALID_TXN_STATE"])
  expect((await described())?.transactionStartTimeMs).toBeGreaterThanOrEqual(start)
})

test("a search by time finds the first record of an open transaction only for read_uncommitted", async () => {
  const { send, call } = await transactional()
  await send(0)
  const topics = [{ name: "orders", partitions: [{ timestamp: 0 }] }]
  const offsetFor = async (isolationLevel: number) =>
    (await call(1, "ListOffsets", { isolationLevel, topics }))?.topics[0]?.partitions[0]?.offset
  expect([await offsetFor(0), await offsetFor(1)]).toEqual([0, -1])
})

test("with KIP-890, a batch that is too large still begins the transaction", async () => {
  const { send, described } = await transactional({ set: { "message.max.bytes": 1 } })
  expect([await send(0), (await described())?.transactionState]).toEqual(["MESSAGE_TOO_LARGE", "Ongoing"])
})

test("a batch cannot overtake one whose verification has failed", async () => {
  const { send, add } = await transactional({ set: { "transactions.version": "KIP-98" } })
  expect(await send(0)).toBe("TRANSACTION_ABORTABLE")
  await add()
  expect([await send(1), await send(0), await send(1)]).toEqual(["OUT_OF_ORDER_SEQUENCE_NUMBER", 0, 1])
})

test("each retriable error has its cause", async () => {
  const { cluster, send, initError } = await transactional()
  expect(await initError(1)).toBe("NOT_COORDINATOR")
  await send(0)
  expect([await initError(), await initError()]).toEqual(["CONCURRENT_TRANSACTIONS", "NONE"])
  for (const broker of [1, 2]) cluster.crash(broker)
  expect(await initError()).toBe("COORDINATOR_NOT_AVAILABLE")
})

test("adding no partition begins a transaction too", async () => {
  const { add, described } = await transactional()
  await add([])
  expect(await described()).toMatchObject({ transactionState: "Ongoing", topics: [] })
})

test("a new topic of the same name knows nothing of a rejected batch", async () => {
  const { send, call } = await transactional()
  expect(await send(-1)).toBe("INVALID_RECORD")
  await call(1, "DeleteTopics", { topicNames: ["orders"] })
  await call(1, "CreateTopics", {
    topics: [{ name: "orders", numPartitions: -1, replicationFactor: -1, assignments: [{ brokerIds: [1, 2, 3] }] }],
  })
  expect(await send(0)).toBe(0)
})
