import { describe, expect, test } from "vitest"
import { idempotentRecordsAppearOnce } from "../../../../../properties/kafka/idempotent-records-appear-once.ts"
import { clusterOf, recordsAt, runUntil } from "../../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../../test/helpers/clusters/zookeeper.ts"

const produce = (partition: string) => ["Produce", { client: 1, partition, acks: "all" }] as const
const answersOf2 = { from: "broker2", to: "client1", inFlight: "dropped" }

/** Broker 1 leads orders-0 and broker 2 leads orders-1. */
const clusterWith = (kafka: Readonly<Record<string, unknown>>) =>
  clusterOf(
    {
      zookeeper: { servers: 1 },
      kafka: {
        brokers: 2,
        producer: "idempotent",
        produceRequests: 2,
        topics: { orders: { partitions: 2, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } },
        ...kafka,
      },
      prompt: ["clients", "zookeeper", "control", "checkpoints"],
      inFlight: "dropped",
    },
    { records: 5, cuts: 1, brokerCrashes: 1, lostTails: 1 },
  )

describe("a producer with several requests under way", () => {
  test("writes to a partition while another does not answer", () => {
    const model = clusterWith({})
    const waiting = run(model, model.initial, ["CutLink", answersOf2], produce("orders-1"))
    expect(waiting.clients.client1?.pipeline.requests).toMatchObject([{ partition: "orders-1", broker: 2 }])
    expect(canRun(model, waiting, "Produce", produce("orders-1")[1])).toBe(false)
    const more = run(model, waiting, produce("orders-0"))
    expect(more.history.acknowledged["orders-0"]).toHaveLength(1)
    const after = runUntil(model, more, { healing: true })
    expect(after.clients.client1).toMatchObject({
      pipeline: { batches: [], requests: [] },
      outstanding: { producer: null },
    })
    expect(recordsAt(after, 2, "orders-1")).toEqual([1])
  })

  test("has no more requests than it may", () => {
    const model = clusterWith({ produceRequests: 1 })
    const waiting = run(model, model.initial, ["CutLink", answersOf2], produce("orders-1"))
    expect(canRun(model, waiting, "Produce", produce("orders-0")[1])).toBe(false)
  })
})

/** The leader of orders-0 has lost the second of two records. */
function withoutTail(model: ReturnType<typeof clusterWith>) {
  const written = run(model, model.initial, produce("orders-0"), produce("orders-0"), ["CrashBroker", { broker: 1 }])
  return runUntil(model, run(model, written, ["RestartBrokerWithoutTail", { broker: 1 }]))
}

/** The response of orders-1 is lost. Then orders-0 rejects a record, because it has lost the one before. */
function afterGap(epochBump: string, pipelining: boolean) {
  const model = clusterWith({ epochBump, pipelining })
  const refused = run(model, withoutTail(model), ["CutLink", answersOf2], produce("orders-1"), produce("orders-0"))
  expect(refused.clients.client1?.numbering.epoch).toBe(1)
  return runUntil(model, refused, { healing: true })
}

describe.each([false, true])("a producer that raises its epoch for one partition (pipelining: %s)", (pipelining) => {
  test("sends the records of other partitions again under their old numbers", () => {
    const after = afterGap("onePartition", pipelining)
    expect(recordsAt(after, 2, "orders-1")).toEqual([3])
    expect(idempotentRecordsAppearOnce.broken(after)).toBeNull()
  })

  test("stores a record twice if it numbers all of them again (librdkafka, issue 4953)", () => {
    const after = afterGap("allPartitions", pipelining)
    expect(recordsAt(after, 2, "orders-1")).toEqual([3, 3])
    expect(idempotentRecordsAppearOnce.broken(after)).toMatchObject({ partition: "orders-1", record: 3 })
  })

  test("keeps the number of a record that is still under way", () => {
    const model = clusterWith({ epochBump: "allPartitions", pipelining })
    const slow = run(model, withoutTail(model), ["CutLink", answersOf2], produce("orders-1"))
    const refused = run(model, slow, produce("orders-0"))
    expect(refused.clients.client1?.numbering.epoch).toBe(1)
    expect(refused.clients.client1?.pipeline.batches[0]).toMatchObject({ partition: "orders-1", stamp: { epoch: 0 } })
  })
})
