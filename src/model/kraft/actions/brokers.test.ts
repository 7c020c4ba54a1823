import { describe, expect, test } from "vitest"
import {
  ordersPartition,
  ordersReplica,
  readsOf,
  runUntil,
  threeReplicas,
} from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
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

describe("a controlled shutdown", () => {
  const shutDown = (broker: number) => ["ShutDownBroker", { broker }] as const
  const read = (broker: number) => ["ReadMetadata", { broker, upTo: "newest" }] as const

  test("of a broker that leads nothing ends with its first heartbeat", () => {
    const model = threeReplicas({ controlledShutdowns: 1 })
    const stopped = run(model, model.initial, shutDown(2), ["SendHeartbeat", { broker: 2 }])
    expect(stopped.brokers[2]?.status).toBe("crashed")
    expect(newestVersion(stopped).metadata.brokers[2]).toMatchObject({ isFenced: true, isStopping: false })
  })

  test("does not wait for a broker that shuts down too", () => {
    const model = threeReplicas({ controlledShutdowns: 2 })
    const both = run(model, model.initial, shutDown(1), heartbeat, shutDown(2), ["SendHeartbeat", { broker: 2 }])
    expect(run(model, both, commit, read(3), heartbeat).brokers[1]?.status).toBe("crashed")
  })

  test("waits for a broker whose shutdown the controller has forgotten, because it registered again", () => {
    const model = threeReplicas({ controlledShutdowns: 2, registrationsRepeated: 1 })
    const first = run(model, model.initial, shutDown(1), heartbeat, ["RegisterAgain", { broker: 1 }])
    const secondBeat = ["SendHeartbeat", { broker: 2 }] as const
    const both = run(model, first, shutDown(2), secondBeat, commit, read(1), read(3))
    expect(canRun(model, both, ...secondBeat)).toBe(false)
    expect(run(model, both, heartbeat, secondBeat).brokers[2]?.status).toBe("crashed")
  })

  test("stops the fetcher of a replica that has left the ISR", () => {
    const model = threeReplicas({ controlledShutdowns: 1 })
    const stopping = run(model, model.initial, shutDown(1), heartbeat, commit, read(1))
    expect(ordersReplica(stopping, 1)).toMatchObject({ leader: 2, leadership: null, fetcher: null })
  })

  test("writes the high watermarks", () => {
    const model = threeReplicas({ records: 1, controlledShutdowns: 1 })
    const produced = run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }])
    const written = runUntil(model, produced, ({ action }) => action === "CheckpointHighWatermarks")
    const stopped = run(model, written, shutDown(2), ["SendHeartbeat", { broker: 2 }])
    expect([written, stopped].map(({ checkpoints }) => checkpoints[2]?.["orders-0"])).toEqual([0, 1])
  })
})

describe("the only replica, after a controlled shutdown,", () => {
  const topics = { orders: { replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
  const budgets = { controlledShutdowns: 1, controllerFailovers: 1, brokerCrashes: 1 }
  const model = threeReplicas(budgets, { kafka: { brokers: 1, topics } })
  const [restart, register, crash] = [
    ["RestartBroker", { broker: 1 }],
    ["RegisterBroker", { broker: 1 }],
    ["CrashBroker", { broker: 1 }],
  ] as const
  const started = run(model, runUntil(model, run(model, model.initial, ["ShutDownBroker", { broker: 1 }])), restart)
  const elrIn = (state: typeof started) => newestVersion(state).metadata.partitions["orders-0"]?.elr

  test("stays eligible if a failover loses its registration", () => {
    const failover = ["ChangeController", { keeps: started.metadataLog.committed }] as const
    expect(elrIn(run(model, started, register, failover, register))).toEqual([1])
  })

  test("stays eligible if its broker crashes before it has registered and loaded its logs", () => {
    expect(elrIn(run(model, started, crash, restart, register))).toEqual([1])
  })

  test("loses the mark of that shutdown when its broker loads the logs", () => {
    expect(runUntil(model, started).followers[1]?.stoppedCleanly).toBeNull()
  })
})

test("a broker that has registered again is unfenced only once it has read that", () => {
  const model = threeReplicas({ registrationsRepeated: 1, sessionExpiries: 1 })
  const fenced = run(model, model.initial, ["RegisterAgain", { broker: 1 }], ["ExpireSession", { broker: 1 }])
  expect(newestVersion(runUntil(model, fenced, readsOf(1))).metadata.brokers[1]?.isFenced).toBe(true)
  expect(newestVersion(runUntil(model, fenced)).metadata.brokers[1]).toEqual(
    newestVersion(model.initial).metadata.brokers[1],
  )
})

test("unregistering a broker also changes the partitions in which it is only eligible", () => {
  const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0 } }
  const model = threeReplicas({ replicasRemoved: 1, brokersRemoved: 1 }, { kafka: { brokers: 2, topics } })
  const removal = ["RemoveReplica", { partition: "orders-0", broker: 2 }] as const
  const gone = run(model, model.initial, removal, ["RemoveBroker", { broker: 2 }])
  const unregistered = run(model, gone, ["UnregisterBroker", { broker: 2 }])
  const elrs = [gone, unregistered].map((state) => newestVersion(state).metadata.partitions["orders-0"]?.elr)
  expect(elrs).toEqual([[2], []])
})
