import { describe, expect, test } from "vitest"
import { ordersPartition, runUntil, threeReplicas } from "../../../../test/drivers/kraft.ts"
import { run } from "../../../../test/drivers/zookeeper.ts"
import { heal } from "../../../engine/healing.ts"
import { newestVersion } from "../metadata-log.ts"

const commit = ["CommitMetadata", {}] as const
const heartbeat = ["SendHeartbeat", { broker: 1 }] as const

describe("a fenced broker that has read its registration, but not all metadata", () => {
  const fencedBy = (kraft: object) => {
    const model = threeReplicas({ sessionExpiries: 1 }, { kraft })
    return { model, state: run(model, model.initial, ["ExpireSession", { broker: 1 }], commit, heartbeat) }
  }

  test("is unfenced by its next heartbeat", () => {
    expect(newestVersion(fencedBy({}).state).metadata.brokers[1]?.isFenced).toBe(false)
  })

  test("must read on under atLogEnd (KAFKA-13959)", () => {
    const { model, state } = fencedBy({ unfencing: "atLogEnd" })
    expect(newestVersion(state).metadata.brokers[1]?.isFenced).toBe(true)
    expect(state.followers[1]?.mustRead).toBe(state.metadataLog.committed)
    const read = run(model, state, ["ReadMetadata", { broker: 1, upTo: "newest" }], heartbeat)
    expect(newestVersion(read).metadata.brokers[1]?.isFenced).toBe(false)
    expect(read.followers[1]).not.toHaveProperty("mustRead")
  })
})

test("a broker that comes back with an empty disk has no mark of its clean shutdown", () => {
  const model = threeReplicas({ records: 1, controlledShutdowns: 1, lostDisks: 1 })
  const rest = (state: typeof model.initial) => heal(model, state, 1_000, { faultsStay: true }).state
  const written = rest(run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }]))
  const stopped = rest(run(model, written, ["ShutDownBroker", { broker: 1 }]))
  const markAfter = (restart: string) => run(model, stopped, [restart, { broker: 1 }]).followers[1]?.stoppedCleanly
  expect(markAfter("RestartBroker")).toBe(written.brokers[1]?.brokerEpoch)
  expect(markAfter("RestartBrokerWithoutDisk")).toBeNull()
})

test("what others must read before a broker stops grows with its heartbeats only under moved (KAFKA-14292)", () => {
  const begun = (kraft: object) => {
    const model = threeReplicas({ controlledShutdowns: 1, configsAltered: 1 }, { kraft })
    const stopping = run(model, model.initial, ["ShutDownBroker", { broker: 1 }], heartbeat)
    const alter = ["AlterMinInsyncReplicas", { topic: "orders", minInsyncReplicas: 1 }] as const
    return { model, stopping, changed: run(model, stopping, alter) }
  }
  const moved = begun({ shutdownOffset: "moved" })
  const offset = newestVersion(moved.stopping).offset
  expect(moved.stopping.controller.stopping).toEqual({ 1: offset })
  expect(run(moved.model, moved.changed, heartbeat).controller.stopping).toEqual({ 1: offset + 1 })
  const kept = begun({})
  expect(() => run(kept.model, kept.changed, heartbeat)).toThrow()
})

test("a broker that shuts down gives up its leaderships first, and its replica stays eligible", () => {
  const model = threeReplicas({ controlledShutdowns: 1 })
  const stopped = runUntil(model, run(model, model.initial, ["ShutDownBroker", { broker: 1 }]))
  expect(stopped.brokers[1]?.status).toBe("crashed")
  expect(ordersPartition(stopped)).toMatchObject({ leader: 2, isr: expect.not.arrayContaining([1]) })
  expect(stopped.followers[1]?.stoppedCleanly).toBeGreaterThan(0)
})
