import { expect, test } from "vitest"
import { threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { newestVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"

const partition = "orders-0"
const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0 } }
const model = threeReplicas(
  { brokerCrashes: 2, replicasRemoved: 2, reassignments: 1 },
  { kafka: { topics, uncleanElection: "on" } },
)
const newest = (state: KraftCluster) => newestVersion(state).metadata.partitions[partition]
const remove = ["RemoveReplica", { partition, broker: 2 }] as const
const kill = (broker: number) =>
  [
    ["CrashBroker", { broker }],
    ["ExpireLostSession", { broker }],
  ] as const

/** Broker 2 has led last. The cancellation puts the fenced broker 1 into the ISR. */
const cancelled = run(model, model.initial, ...kill(1), ...kill(2), remove, ["CancelReassignment", { partition }])

test("a fenced ISR member leaves the ISR when its session ends", () => {
  const cold = threeReplicas({ sessionExpiries: 1 }, { start: "cold" })
  const expired = run(cold, cold.initial, ["RegisterBroker", { broker: 1 }], ["ExpireSession", { broker: 1 }])
  expect(newest(expired)?.isr).toEqual([2, 3])
})

test("a fenced ISR member does not take the place of a last leader that is removed", () => {
  expect(newest(run(model, cancelled, remove))).toMatchObject({ replicas: [1], lastLeader: 2 })
})
