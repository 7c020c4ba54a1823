import { expect, test } from "vitest"
import { ordersReplica, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"

const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
const produce = ["Produce", { client: 1, partition: "orders-0", acks: "1" }] as const
const delayed = ({ action }: Step): boolean => action === "HandleAlterPartition"

test.each([
  ["left", 0],
  ["tried", 1],
])(
  "%s: after a rejected ISR expansion, the high watermark is %i until the next write",
  (highWatermarkOnRejection, highWatermark) => {
    const model = threeReplicas(
      { sessionExpiries: 1, brokerCrashes: 1, records: 2 },
      { kafka: { brokers: 2, topics, highWatermarkOnRejection } },
    )
    const asked = runUntil(model, run(model, model.initial, ["ExpireSession", { broker: 2 }]), delayed)
    const waiting = runUntil(model, run(model, asked, ["CrashBroker", { broker: 2 }], produce), delayed)
    expect(ordersReplica(waiting, 1)).toMatchObject({ highWatermark: 0, leadership: { pending: { isr: [1, 2] } } })

    const rejected = runUntil(model, waiting)
    expect(ordersReplica(rejected, 1)).toMatchObject({ highWatermark, leadership: { isr: [1], pending: null } })
    expect(ordersReplica(runUntil(model, run(model, rejected, produce)), 1)?.highWatermark).toBe(2)
  },
)
