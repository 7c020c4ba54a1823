import { expect, test } from "vitest"
import { clusterOf, runUntil, storedState, threeReplicas } from "../../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../../test/helpers/properties/cluster-heals.ts"

const model = clusterOf(threeReplicas({}, 0), { failedEvents: 1, brokerCrashes: 2, topicsDeleted: 1 })

test("a controller that fails to read the brokers misses a death until the next change of brokers", () => {
  const failing = run(model, model.initial, ["FailControllerEvent", { broker: 1, at: "brokers" }])
  const missed = runUntil(model, run(model, failing, ["CrashBroker", { broker: 3 }]))
  expect(missed.controllers[1]?.live).toHaveProperty("3")
  const noticed = runUntil(model, run(model, missed, ["CrashBroker", { broker: 2 }]))
  expect(storedState(noticed, "orders-0")?.isr).toEqual([1])
})

test("a deletion waits for the next controller if the start of its last broker fails half way", () => {
  const down = runUntil(model, run(model, model.initial, ["CrashBroker", { broker: 3 }]))
  const waiting = runUntil(model, run(model, down, ["DeleteTopic", { broker: 1, topic: "orders" }]))
  expect(clusterHeals.broken(runUntil(model, waiting, { healing: true }))).toBeNull()
  const failing = run(model, waiting, ["FailControllerEvent", { broker: 1, at: "brokerStartup" }])
  const stuck = runUntil(model, failing, { healing: true })
  expect(clusterHeals.broken(stuck)).toEqual({ what: "a deletion that is not completed", topic: "orders" })
  const replaced = runUntil(model, run(model, stuck, ["CrashBroker", { broker: 1 }]), { healing: true })
  expect(clusterHeals.broken(replaced)).toBeNull()
})
