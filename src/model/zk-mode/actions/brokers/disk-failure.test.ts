import { describe, expect, test } from "vitest"
import {
  clusterOf,
  controllerOf,
  recordsAt,
  runUntil,
  storedState,
} from "../../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../../test/helpers/properties/cluster-heals.ts"
import type { ClusterState } from "../../state.ts"

const topic = { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
const produce = (partition: string) => ["Produce", { client: 1, partition, acks: "all" }] as const

/** Broker 1 leads two partitions. The disk with one of them fails. */
function failed(diskFailure = "stopsReplica", replicationFactor = 2) {
  const orders = { ...topic, replicationFactor }
  const model = clusterOf(
    { zookeeper: { servers: 1 }, kafka: { brokers: 2, diskFailure, topics: { orders, payments: topic } } },
    { records: 3, diskFailures: 1, brokerCrashes: 1, topicsDeleted: 1, controllerMoves: 1, preferredElections: 1 },
  )
  const written = runUntil(model, run(model, model.initial, produce("orders-0")))
  expect(storedState(written, "orders-0")?.leader).toBe(1)
  const after = run(model, written, ["FailDisk", { broker: 1, partition: "orders-0" }])
  return { model, after, settled: runUntil(model, after) }
}

const leaders = (state: ClusterState) => ["orders-0", "payments-0"].map((name) => storedState(state, name)?.leader)

describe("a broker with a failed disk", () => {
  test("goes on with its other disks, and another broker leads the lost partition", () => {
    const { model, settled } = failed()
    expect(leaders(settled)).toEqual([2, 1])
    expect(storedState(settled, "orders-0")?.isr).toEqual([2])
    expect(clusterHeals.broken(settled)).toBeNull()
    const more = runUntil(model, run(model, settled, produce("orders-0")))
    expect(recordsAt(more, 2, "orders-0")).toEqual([1, 2])
    expect(recordsAt(more, 1, "orders-0")).toEqual([1])
  })

  test("uses the disk again after a restart", () => {
    const { model, settled } = failed()
    const written = runUntil(model, run(model, settled, produce("orders-0")))
    const back = runUntil(model, run(model, written, ["CrashBroker", { broker: 1 }]), { healing: true })
    expect(recordsAt(back, 1, "orders-0")).toEqual([1, 2])
    expect(storedState(back, "orders-0")?.isr).toEqual([2, 1])
  })

  test("leaves a partition without other replicas offline until then", () => {
    const { model, settled } = failed("stopsReplica", 1)
    expect(leaders(settled)).toEqual([null, 1])
    expect(clusterHeals.broken(settled)).toBeNull()
    const elect = { broker: controllerOf(settled), partition: "orders-0" }
    expect(() => run(model, settled, ["ElectPreferredLeader", elect])).toThrow()
    const back = runUntil(model, run(model, settled, ["CrashBroker", { broker: 1 }]), { healing: true })
    expect(leaders(back)[0]).toBe(1)
  })

  test("tells a new controller too", () => {
    const { model, after } = failed()
    const moved = runUntil(model, run(model, after, ["DeleteControllerNode", {}]))
    expect(leaders(moved)).toEqual([2, 1])
  })

  test("keeps the topic from being deleted", () => {
    const { model, settled } = failed()
    const deleting = runUntil(
      model,
      run(model, settled, ["DeleteTopic", { broker: controllerOf(settled), topic: "orders" }]),
    )
    expect(deleting.replicas["2/orders-0"]).toBeNull()
    expect(storedState(deleting, "orders-0")).toBeDefined()
    expect(clusterHeals.broken(deleting)).toBeNull()
    const back = runUntil(model, run(model, deleting, ["CrashBroker", { broker: 1 }]), { healing: true })
    expect(storedState(back, "orders-0")).toBeUndefined()
  })

  test.each([
    ["created", [1]],
    ["refused", undefined],
  ])("gets a partition that moves to it (%s)", (movedReplica, records) => {
    const model = clusterOf(
      {
        zookeeper: { servers: 1 },
        kafka: {
          brokers: 2,
          movedReplica,
          topics: {
            orders: { ...topic, replicationFactor: 1 },
            payments: { ...topic, replicationFactor: 1, startIndex: 1 },
          },
        },
      },
      { records: 1, diskFailures: 1, reassignments: 1 },
    )
    const written = runUntil(model, run(model, model.initial, produce("orders-0")))
    const failing = runUntil(model, run(model, written, ["FailDisk", { broker: 2, partition: "payments-0" }]))
    const move = { broker: controllerOf(failing), partition: "orders-0", from: 1, to: 2 }
    const moved = runUntil(model, run(model, failing, ["ReassignReplica", move]))
    expect(recordsAt(moved, 2, "orders-0")).toEqual(records)
  })

  test("stopped before Kafka 1.0", () => {
    expect(failed("stopsBroker").settled.brokers[1]?.status).toBe("crashed")
  })
})
