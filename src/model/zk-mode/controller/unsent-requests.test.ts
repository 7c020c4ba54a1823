import { describe, expect, test } from "vitest"
import { clusterOf, controllerOf, isOf, runUntil, storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"

/** Broker 1 is the controller, broker 2 leads a partition, and the others follow it. */
const given = (behaviour: Record<string, unknown>) => ({
  zookeeper: { servers: 1 },
  prompt: ["clients", "control", "checkpoints", "fetches"],
  kafka: {
    brokers: 3,
    clients: 0,
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 1 } },
    ...behaviour,
  },
})

/**
 * Broker 1 is replaced while it takes a dead follower out of the ISR. It becomes the controller again, and then the follower
 * comes back.
 */
function again(behaviour: Record<string, unknown> = {}) {
  const model = clusterOf(given(behaviour), { brokerCrashes: 2, controllerMoves: 2 })
  const dead = run(model, model.initial, ["CrashBroker", { broker: 3 }], ["ExpireLostSession", { client: "broker3" }])
  const writing = runUntil(model, dead, { until: ({ controllers }) => controllers[1]?.task?.kind === "writing" })
  const isServedFor1 = ({ action, choice }: { action: string; choice: unknown }) =>
    action === "ServeRequest" && (choice as { client: string }).client === "broker1"
  const moved = runUntil(model, run(model, writing, ["DeleteControllerNode", {}]), {
    hold: (step) => isServedFor1(step) || isOf(1, "HandleZooKeeper")(step),
    until: (state) => controllerOf(state) === 2,
  })
  const replaced = runUntil(model, moved)
  expect(replaced.controllers[1]).toBeNull()
  const back = runUntil(model, run(model, replaced, ["DeleteControllerNode", {}]), {
    hold: isOf(2, "HandleZooKeeper"),
    until: (state) => controllerOf(state) === 1,
  })
  return { model, rest: runUntil(model, back, { healing: true }) }
}

describe("a controller that is replaced while it takes a replica out of an ISR", () => {
  test("starts afresh when it is elected again", () => {
    const { rest } = again()
    expect(storedState(rest, "orders-0")?.isr).toHaveLength(3)
    expect(clusterHeals.broken(rest)).toBeNull()
  })

  test("sends no state to a broker that starts, if its requests are left over (KAFKA-12315)", () => {
    const { model, rest } = again({ unsentRequests: "kept" })
    expect(controllerOf(rest)).toBe(1)
    expect(storedState(rest, "orders-0")?.isr).not.toContain(3)
    expect(clusterHeals.broken(rest)).toMatchObject({ what: "a living replica out of sync", broker: 3 })
    const restarted = runUntil(model, run(model, rest, ["CrashBroker", { broker: 1 }]), { healing: true })
    expect(clusterHeals.broken(restarted)).toBeNull()
  })
})
