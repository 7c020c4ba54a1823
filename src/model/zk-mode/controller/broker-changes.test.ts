import { describe, expect, test } from "vitest"
import {
  clusterOf,
  controllerOf,
  isOf,
  runUntil,
  storedState,
  threeReplicas,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"

/** Broker 2 leads a partition, and broker 4 follows it. Broker 1 is the controller. */
const given = (behaviour: Record<string, unknown>) => ({
  zookeeper: { servers: 1 },
  prompt: ["clients", "control", "checkpoints", "fetches"],
  kafka: {
    brokers: 4,
    clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 } },
    ...behaviour,
  },
})

/** One broker restarts and another one dies, before the controller reads which brokers are there. */
function afterBoth(restarted: number, dead: number, behaviour: Record<string, unknown> = {}) {
  const model = clusterOf(given(behaviour), { brokerCrashes: 2 })
  expect(controllerOf(model.initial)).toBe(1)
  const epoch = model.initial.brokers[restarted]?.brokerEpoch ?? 0
  const stopped = run(
    model,
    model.initial,
    ["CrashBroker", { broker: restarted }],
    ["ExpireLostSession", { client: `broker${restarted}` }],
    ["RestartBroker", { broker: restarted }],
  )
  const back = runUntil(model, stopped, {
    hold: isOf(1, "HandleZooKeeper"),
    until: ({ brokers }) => (brokers[restarted]?.brokerEpoch ?? 0) > epoch,
  })
  const read = run(model, back, ["CrashBroker", { broker: dead }], ["ExpireLostSession", { client: `broker${dead}` }])
  return { model, rest: runUntil(model, read) }
}

describe("a controller that reads of a restart and of a death at once", () => {
  test.each([
    ["the leader dies, the follower restarts", { restarted: 4, dead: 2 }],
    ["the follower dies, the leader restarts", { restarted: 2, dead: 4 }],
  ])("handles the restart first, and the partition has no leader: %s", (_, { restarted, dead }) => {
    const { model, rest } = afterBoth(restarted, dead)
    expect(storedState(rest, "orders-0")).toMatchObject({ leader: null, isr: [dead] })
    expect(rest.controllers[1]).not.toHaveProperty("registered")
    const healed = runUntil(model, rest, { healing: true })
    expect(storedState(healed, "orders-0")).toMatchObject({ leader: dead, isr: [dead, restarted] })
    expect(clusterHeals.broken(healed)).toBeNull()
  })

  test("before KIP-380 it removed both at once, and the last member of the ISR could lead", () => {
    const { rest } = afterBoth(4, 2, { brokerChanges: "together" })
    expect(storedState(rest, "orders-0")).toMatchObject({ leader: 4, isr: [4] })
  })
})

test("a broker that has restarted between two reads of the controller gets everything again", () => {
  const model = clusterOf(threeReplicas(), { brokerCrashes: 1 })
  const controller = controllerOf(model.initial)
  const crashed = run(model, model.initial, ["CrashBroker", { broker: 3 }], ["RestartBroker", { broker: 3 }])
  const returned = runUntil(model, crashed, {
    hold: isOf(controller, "HandleZooKeeper"),
    until: ({ brokers }) => brokers[3]?.brokerEpoch != null,
  })
  expect(returned.controllers[controller]?.live[3]).toBeLessThan(returned.brokers[3]?.brokerEpoch ?? 0)
  expect(clusterHeals.broken(runUntil(model, returned))).toBeNull()
})

test("the last broker stays the stored leader when it is gone, because no controller is left", () => {
  const topics = { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1 } }
  const alone = clusterOf({ zookeeper: { servers: 1 }, kafka: { brokers: 1, topics } }, { brokersRemoved: 1 })
  const rest = runUntil(alone, run(alone, alone.initial, ["RemoveBroker", { broker: 1 }]), { healing: true })
  expect(storedState(rest, "orders-0")).toMatchObject({ leader: 1 })
  expect(clusterHeals.broken(rest)).toBeNull()
})
