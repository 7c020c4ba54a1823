import { describe, expect, test } from "vitest"
import { inSyncReplicasHoldAcknowledgedRecords } from "../../../../../properties/kafka/acknowledged-records-survive.ts"
import {
  clusterOf,
  isOf,
  recordsAt,
  runUntil,
  storedState,
  threeReplicas,
} from "../../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"

const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const
const crash = (broker: number) => ["CrashBroker", { broker }] as const

describe("the high watermark of a replica", () => {
  test("is read from disk after a restart, and is 0 if none was written", () => {
    const model = clusterOf(
      { ...threeReplicas(), prompt: ["clients", "zookeeper", "control"] },
      { records: 1, brokerCrashes: 2 },
    )
    const written = runUntil(model, run(model, model.initial, produce), { hold: isOf(3, "CheckpointHighWatermarks") })
    expect([1, 2, 3].map((id) => written.checkpoints[id]?.["orders-0"])).toEqual([1, 1, 0])
    const back = (broker: number) =>
      runUntil(model, run(model, written, crash(broker)), {
        healing: true,
        hold: ({ action }) => action === "HandleFetch",
        until: ({ replicas, brokers }) =>
          brokers[broker]?.status === "up" && replicas[`${broker}/orders-0`]?.inUse === true,
      }).replicas[`${broker}/orders-0`]
    expect(back(2)).toMatchObject({ highWatermark: 1, log: [{ value: 1 }] })
    expect(back(3)).toMatchObject({ highWatermark: 0, log: [{ value: 1 }] })
  })

  test("is written by a controlled shutdown", () => {
    const model = clusterOf(threeReplicas(), { records: 1, controlledShutdowns: 1 })
    const hold = isOf(3, "CheckpointHighWatermarks")
    const written = runUntil(model, run(model, model.initial, produce), { hold })
    const stopped = runUntil(model, run(model, written, ["ShutDownBroker", { broker: 3 }]), { hold })
    expect([written, stopped].map(({ checkpoints }) => checkpoints[3]?.["orders-0"])).toEqual([0, 1])
  })

  test("is not written before the broker has received its first LeaderAndIsr", () => {
    const model = clusterOf({ ...threeReplicas(), start: "cold" })
    const held = runUntil(model, model.initial, { hold: ({ action }) => action === "HandleLeaderAndIsr" })
    expect(held.checkpoints).toEqual({ 1: {}, 2: {}, 3: {} })
  })
})

/**
 * All brokers lose power. The first one that restarts is told of a leader that is dead, and then of another one that
 * the controller still believes to be alive.
 */
function firstBack(deadLeader: string) {
  const model = clusterOf(
    {
      ...threeReplicas({
        deadLeader,
        truncation: "highWatermark",
        topics: {
          audit: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 2 },
          orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0 },
        },
      }),
      prompt: ["clients", "zookeeper", "control", "fetches", "checkpoints"],
    },
    { records: 1, brokerCrashes: 3 },
  )
  return run(
    model,
    model.initial,
    produce,
    crash(1),
    crash(2),
    crash(3),
    ["ExpireLostSession", { client: "broker1" }],
    ["ExpireLostSession", { client: "broker3" }],
    ["RestartBroker", { broker: 3 }],
    ["ConnectToZooKeeper", { broker: 3, server: 1 }],
  )
}

describe("a replica whose leader is not known to be alive", () => {
  test("is taken into use, so its high watermark stays on disk", () => {
    const state = firstBack("createsLog")
    expect(storedState(state, "orders-0")).toMatchObject({ leader: 2, isr: [2, 3] })
    expect(state.checkpoints[3]).toEqual({ "audit-0": 0, "orders-0": 1 })
    expect(recordsAt(state, 3, "orders-0")).toEqual([1])
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(state)).toBeNull()
  })

  test("was not taken into use, so the next checkpoint lost its high watermark and it lost an acknowledged record (KAFKA-1647)", () => {
    const state = firstBack("createsNoLog")
    expect(storedState(state, "orders-0")).toMatchObject({ leader: 2, isr: [2, 3] })
    expect(recordsAt(state, 3, "orders-0")).toEqual([])
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(state)).toMatchObject({ record: 1, broker: 3 })
  })
})
