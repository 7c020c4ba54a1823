import { describe, expect, test } from "vitest"
import { clusterOf, controllerOf, runUntil, storedState } from "../../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../../test/helpers/properties/cluster-heals.ts"
import type { ClusterState } from "../../state.ts"

const given = (replicationFactor: number) => ({
  zookeeper: { servers: 1 },
  kafka: {
    brokers: 3,
    clients: 1,
    topics: { orders: { partitions: 1, replicationFactor, minInsyncReplicas: 1, startIndex: 1 } },
  },
})
const stopped = ({ brokers }: ClusterState, broker: number) => brokers[broker]?.status === "crashed"

describe("a broker that shuts down", () => {
  test("gives up its leaderships first, and rejoins the ISR after a restart", () => {
    const model = clusterOf(given(3), { controlledShutdowns: 1 })
    const requested = run(model, model.initial, ["ShutDownBroker", { broker: 2 }])
    const gone = runUntil(model, requested, { until: (state) => stopped(state, 2) })
    expect(storedState(gone, "orders-0")).toMatchObject({ leader: 1, leaderEpoch: 1, isr: [1, 3] })
    const back = runUntil(model, gone, { healing: true })
    expect(storedState(back, "orders-0")?.isr).toHaveLength(3)
    expect(back.controllers[controllerOf(back)]).toMatchObject({ shuttingDown: [], leaving: null })
    expect(clusterHeals.broken(back)).toBeNull()
  })

  test.each([
    ["informed", null],
    ["uninformed", { isr: [2, 1, 3] }],
  ])("is %s of the new leader before it stops (KAFKA-7482)", (stoppingLeader, leadership) => {
    const { zookeeper, kafka } = given(3)
    const model = clusterOf({ zookeeper, kafka: { ...kafka, stoppingLeader } }, { controlledShutdowns: 1 })
    const answered = runUntil(model, run(model, model.initial, ["ShutDownBroker", { broker: 2 }]), {
      hold: ({ action }) => action === "HandleControlledShutdownResponse",
      until: ({ controllerRequestChannels, controlChannels }) =>
        controllerRequestChannels["broker1>broker2"]?.length === 1 && controlChannels["broker1>broker2"]?.length === 0,
    })
    expect(storedState(answered, "orders-0")?.leader).toBe(1)
    if (leadership === null) expect(answered.replicas["2/orders-0"]?.leadership).toBeNull()
    else expect(answered.replicas["2/orders-0"]?.leadership).toMatchObject(leadership)
    expect(clusterHeals.broken(runUntil(model, answered, { healing: true }))).toBeNull()
  })

  test("leaves the ISR as a follower, and stops fetching", () => {
    const model = clusterOf(given(3), { controlledShutdowns: 1 })
    const requested = run(model, model.initial, ["ShutDownBroker", { broker: 3 }])
    const answered = runUntil(model, requested, {
      hold: ({ action }) => action === "HandleControlledShutdownResponse",
    })
    expect(storedState(answered, "orders-0")).toMatchObject({ leader: 2, leaderEpoch: 1, isr: [2, 1] })
    expect(answered.replicas["3/orders-0"]).toMatchObject({ leaderEpoch: 0, fetcher: null })
    expect(clusterHeals.broken(runUntil(model, answered, { healing: true }))).toBeNull()
  })

  test("stops even if it has the only replica, and keeps it", () => {
    const model = clusterOf(given(1), { controlledShutdowns: 1 })
    const gone = runUntil(model, run(model, model.initial, ["ShutDownBroker", { broker: 2 }]))
    expect(stopped(gone, 2)).toBe(true)
    expect(storedState(gone, "orders-0")?.isr).toEqual([2])
    expect(clusterHeals.broken(runUntil(model, gone, { healing: true }))).toBeNull()
  })

  test("stops without the controller if it cannot reach it", () => {
    const model = clusterOf(given(3), { controlledShutdowns: 1, cuts: 1 })
    const controller = controllerOf(model.initial)
    const cut = run(model, model.initial, ["CutLink", { from: "broker2", to: `broker${controller}`, inFlight: "kept" }])
    const gone = run(model, cut, ["ShutDownBroker", { broker: 2 }], ["StopWithoutController", { broker: 2 }])
    expect(stopped(gone, 2)).toBe(true)
    expect(clusterHeals.broken(runUntil(model, gone, { healing: true }))).toBeNull()
  })
})

test.each([
  ["metadata", true],
  ["zooKeeper", false],
])("a broker that finds the controller in %s stops without ZooKeeper: %s (KAFKA-9189)", (shutdownLookup, stops) => {
  const { zookeeper, kafka } = given(3)
  const model = clusterOf(
    { zookeeper, kafka: { ...kafka, shutdownLookup } },
    { controlledShutdowns: 1, serverCrashes: 1, brokerCrashes: 1 },
  )
  const alone = runUntil(
    model,
    run(model, model.initial, ["CrashServer", { server: 1 }], ["CrashBroker", { broker: 1 }]),
  )
  const after = runUntil(model, run(model, alone, ["ShutDownBroker", { broker: 2 }]))
  expect(stopped(after, 2)).toBe(stops)
  expect(runUntil(model, after, { healing: true }).brokers[2]?.shutdown).toBeNull()
})

describe("a controller that has lost ZooKeeper", () => {
  const model = clusterOf(given(3), { controlledShutdowns: 1, serverCrashes: 1, cuts: 1 })
  const shutDown = (broker: number) => ["ShutDownBroker", { broker }] as const
  const timeout = ["ControlledShutdownTimesOut", { broker: 2 }] as const
  const withoutZooKeeper = runUntil(model, run(model, model.initial, ["CrashServer", { server: 1 }]))

  test.each([
    ["itself", 1],
    ["a leader", 2],
  ])("does not keep %s from stopping, and the cluster recovers", (_, broker) => {
    const gone = runUntil(model, run(model, withoutZooKeeper, shutDown(broker)))
    expect(stopped(gone, broker)).toBe(true)
    expect(storedState(gone, "orders-0")).toMatchObject({ leader: 2, isr: [2, 1, 3] })
    expect(clusterHeals.broken(runUntil(model, gone, { healing: true }))).toBeNull()
  })

  test("lets a request time out only while it has no server to connect to", () => {
    const cut = run(model, model.initial, ["CutLink", { from: "zk1", to: "broker1", inFlight: "kept" }])
    const asked = run(model, cut, ["DisconnectFromZooKeeper", { broker: 1 }], shutDown(2), [
      "HandleControlledShutdown",
      { broker: 2, controller: 1 },
    ])
    expect(canRun(model, asked, ...timeout)).toBe(true)
    expect(canRun(model, run(model, asked, ["HealLink", { from: "zk1", to: "broker1" }]), ...timeout)).toBe(false)
  })
})
