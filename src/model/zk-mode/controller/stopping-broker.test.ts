import { expect, test } from "vitest"
import { clusterOf, isOf, oneByOne, runUntil, storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { enabledSteps } from "../../../engine/index.ts"
import type { ClusterState } from "../state.ts"

const budgets = { brokerCrashes: 2, controlledShutdowns: 1, reassignments: 1, uncleanElections: 1 }

/** Broker 2 leads alone and is shutting down, and waits for the controller's response. Broker 4 has returned outside the ISR. */
function withStoppingLeader(uncleanElection = "off") {
  const topics = { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 } }
  const model = clusterOf(
    { zookeeper: { servers: 1 }, kafka: { brokers: 4, clients: 0, topics, uncleanElection } },
    budgets,
  )
  const hold = isOf(2, "HandleControlledShutdownResponse")
  const takeStep = (from: ClusterState, step: Parameters<typeof run>[2]) =>
    runUntil(model, run(model, from, step), { hold: (one) => hold(one) || isOf(4, "HandleFetch")(one) })
  const alone = oneByOne(model, model.initial, ["CrashBroker", { broker: 4 }])
  const state = takeStep(takeStep(alone, ["ShutDownBroker", { broker: 2 }]), ["RestartBroker", { broker: 4 }])
  return { model, state, takeStep }
}

test("a broker that is shutting down gets no new replica", () => {
  const { model } = withStoppingLeader()
  const asked = run(
    model,
    model.initial,
    ["ShutDownBroker", { broker: 3 }],
    ["HandleControlledShutdown", { broker: 3, controller: 1 }],
  )
  const targets = enabledSteps(model, asked).flatMap(({ action, choice }) =>
    action === "ReassignReplica" ? [(choice as { to: number }).to] : [],
  )
  expect(targets).toEqual([1, 1])
})

test("a requested unclean election replaces a leader that is shutting down, and does not tell it", () => {
  const { state, takeStep } = withStoppingLeader()
  const elected = takeStep(state, ["ElectUncleanLeader", { broker: 1, partition: "orders-0" }])
  expect(storedState(elected, "orders-0")).toMatchObject({ leader: 4, isr: [4] })
  expect(elected.replicas["2/orders-0"]?.leader).toBe(2)
})

test("an automatic unclean election replaces it only when another broker fails", () => {
  const { state, takeStep } = withStoppingLeader("on")
  expect(storedState(state, "orders-0")?.leader).toBe(2)
  expect(storedState(takeStep(state, ["CrashBroker", { broker: 3 }]), "orders-0")?.leader).toBe(4)
})

test("a reassignment that ends under it begins no leader epoch", () => {
  const { state, takeStep } = withStoppingLeader()
  const reversed = takeStep(state, ["ReverseReplicas", { broker: 1, partition: "orders-0" }])
  expect(reversed.controllers[1]?.topics.orders?.assignment).toEqual([[4, 2]])
  expect(storedState(reversed, "orders-0")).toEqual(storedState(state, "orders-0"))
})
