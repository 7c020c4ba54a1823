import { describe, expect, test } from "vitest"
import { clientsDoNotFail } from "../../../../properties/kafka/clients-do-not-fail.ts"
import { recordsKeepTheirOrder } from "../../../../properties/kafka/records-keep-their-order.ts"
import { clusterOf, recordsAt, runUntil, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"

const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const
const handle = ["HandleProduce", { broker: 1, client: 1 }] as const
const timeOut = ["ConnectionTimesOut", { broker: 1, client: 1 }] as const
const cut = (from: string, to: string) => ["CutLink", { from, to, inFlight: "dropped" }] as const
const oneReplica = { topics: { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } } }

const clusterWith = (producer: string, more: object = {}) =>
  clusterOf(
    {
      ...threeReplicas({ producer, produceRequests: 2, pipelining: true, consumer: "idle", ...more }),
      inFlight: "dropped",
    },
    { records: 3, cuts: 1, brokerCrashes: 1, retentions: 1 },
  )

describe("a producer with several requests for one partition", () => {
  test("keeps to its limit, and the broker handles one request after the other", () => {
    const model = clusterWith("retries")
    const waiting = run(model, model.initial, produce, produce, handle)
    expect(canRun(model, waiting, ...produce)).toBe(false)
    expect(canRun(model, waiting, ...handle)).toBe(false)
    expect(canRun(model, waiting, ...timeOut)).toBe(false)
    expect(recordsAt(runUntil(model, waiting), 1, "orders-0")).toEqual([1, 2])
  })

  test("sends nothing new after a lost request, or before a retry", () => {
    const model = clusterWith("retries")
    const lost = run(model, model.initial, produce, cut("client1", "broker1"))
    expect(canRun(model, lost, ...produce)).toBe(false)
    expect(canRun(model, runUntil(model, lost), ...produce)).toBe(false)
  })

  test.each([
    ["givesUp", [], true],
    ["retries", [2, 1], false],
    ["idempotent", [1, 2], true],
  ])("%s: two lost requests leave the log %j", (producer, records, isOrdered) => {
    const model = clusterWith(producer)
    const after = runUntil(model, run(model, model.initial, produce, produce, cut("client1", "broker1")), {
      healing: true,
    })
    expect(recordsAt(after, 1, "orders-0")).toEqual(records)
    expect(recordsKeepTheirOrder.broken(after) === null).toBe(isOrdered)
    expect(after.clients.client1?.pipeline).toEqual({ batches: [], requests: [] })
  })

  test("numbers all its batches again after a gap, in one new epoch", () => {
    const model = clusterWith("idempotent", { ...oneReplica, producerState: "refused" })
    const written = runUntil(model, run(model, model.initial, produce))
    const after = runUntil(
      model,
      run(model, written, ["DeleteOldRecord", { broker: 1, partition: "orders-0" }], produce, produce),
    )
    expect(recordsAt(after, 1, "orders-0")).toEqual([2, 3])
    expect(after.clients.client1?.numbering.epoch).toBe(1)
  })
})

describe("an idempotent producer whose second record overtakes its first (KAFKA-15591)", () => {
  const model = clusterWith("idempotent", oneReplica)
  const down = runUntil(model, run(model, model.initial, ["CrashBroker", { broker: 1 }]))
  const starting = runUntil(model, run(model, down, produce, produce, ["RestartBroker", { broker: 1 }]), {
    hold: ({ action }) => ["HandleLeaderAndIsr", handle[0], timeOut[0]].includes(action),
  })
  const leading = runUntil(model, run(model, starting, handle), { hold: ({ action }) => action.includes("Produce") })
  const overtaken = run(model, leading, handle)

  test("loses the first", () => {
    const after = runUntil(model, overtaken)
    expect(recordsAt(after, 1, "orders-0")).toEqual([2])
    expect(clientsDoNotFail.broken(after)).toMatchObject({ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" })
  })

  test("stores the second twice if its acknowledgement is lost", () => {
    const after = runUntil(model, run(model, overtaken, cut("broker1", "client1")), { healing: true })
    expect(recordsAt(after, 1, "orders-0")).toEqual([2, 1, 2])
  })
})
