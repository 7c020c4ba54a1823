import { expect, test } from "vitest"
import { ordersReplica, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"

const topics = { orders: { replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
const kafka = { brokers: 2, topics, producer: "idempotent", produceRequests: 2, pipelining: true }
const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const
const retention = ["DeleteOldRecord", { broker: 1, partition: "orders-0" }] as const
const reassign = ["ReassignReplica", { partition: "orders-0", from: 1, to: 2 }] as const
const delayed = ({ action }: Step): boolean => action === "HandleProduceResponse"

test.each([
  ["local", 1, [2, 1, 2]],
  ["local", 2, [1, 2]],
  ["copied", 1, [2]],
  ["copied", 2, []],
])(
  "%s: if %i of two batches are deleted before their retries, a new replica has %j",
  (producerSnapshot, retentions, records) => {
    const model = threeReplicas(
      { records: 2, retentions, reassignments: 1, brokerCrashes: 1 },
      { kafka: { ...kafka, producerSnapshot } },
    )
    const written = runUntil(model, run(model, model.initial, produce, produce), delayed)
    const deleted = run(model, written, ...Array.from({ length: retentions }, () => retention))
    const moved = runUntil(model, run(model, deleted, reassign), delayed)
    const timedOut = run(model, moved, ["CrashBroker", { broker: 1 }], ["ConnectionTimesOut", { broker: 1, client: 1 }])
    const retried = runUntil(model, run(model, timedOut, ["RequestMetadata", { broker: 2, client: 1 }]))
    expect(retried.clients.client1?.pipeline.batches).toEqual([])
    expect(ordersReplica(retried, 2)?.log.flatMap((entry) => entry?.value ?? [])).toEqual(records)
  },
)

test.each([
  ["last", [1, 2, 1, 2]],
  ["all", [1, 2]],
])("%s: two batches that are retried after a restart of their leader leave %j", (snapshotBatches, records) => {
  const model = threeReplicas({ records: 2, brokerCrashes: 1 }, { kafka: { ...kafka, snapshotBatches } })
  const written = runUntil(model, run(model, model.initial, produce, produce), delayed)
  const timedOut = run(model, written, ["CrashBroker", { broker: 1 }], ["ConnectionTimesOut", { broker: 1, client: 1 }])
  const retried = runUntil(model, run(model, timedOut, ["RestartBroker", { broker: 1 }]))
  expect(retried.clients.client1?.pipeline.batches).toEqual([])
  expect(ordersReplica(retried, 1)?.log.flatMap((entry) => entry?.value ?? [])).toEqual(records)
})
