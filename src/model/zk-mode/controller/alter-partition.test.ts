import { describe, expect, test } from "vitest"
import { leadersKnowTheirIsr } from "../../../../properties/kafka/leaders-know-their-isr.ts"
import { clusterOf, controllerOf, runUntil, storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"
import type { ClusterState } from "../state.ts"

/**
 * Broker 2 is the leader and broker 1 the controller. Broker 3 is a follower that the leader can remove from the ISR,
 * because it lacks a record.
 */
const given = (behaviour: Record<string, unknown> = {}) => ({
  zookeeper: { servers: 1 },
  inFlight: "dropped",
  kafka: {
    brokers: 3,
    clients: 1,
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 1 } },
    ...behaviour,
  },
})
const budgets = { records: 1, slowFollowers: 1, cuts: 1, controllerMoves: 1, brokerCrashes: 1, sessionExpiries: 1 }
const produce = ["Produce", { client: 1, partition: "orders-0", acks: "1" }] as const
const shrink = ["ShrinkIsrOfSlowFollower", { leader: 2, follower: 3, partition: "orders-0" }] as const
const requested = (behaviour: Record<string, unknown> = {}) => {
  const model = clusterOf(given(behaviour), budgets)
  const written = run(model, model.initial, produce, ["HandleProduce", { broker: 2, client: 1 }], shrink)
  return { model, written }
}
const pending = (state: ClusterState) => state.replicas["2/orders-0"]?.leadership?.pending ?? null
const handle = ["HandleAlterPartition", { broker: 2, controller: 1 }] as const
const handleResponse = ["HandleAlterPartitionResponse", { broker: 2, controller: 1 }] as const
const zooKeeper = [
  ["ServeRequest", { server: 1, client: "broker1" }],
  ["HandleZooKeeper", { broker: 1 }],
] as const

describe("a leader that requests a new ISR", () => {
  test("sends the epochs that it knows to the controller, and takes over the stored ISR", () => {
    const { model, written } = requested()
    expect(controllerOf(written)).toBe(1)
    expect(written.controllerRequestChannels["broker2>broker1"]).toMatchObject([
      { kind: "AlterPartition", change: { leaderEpoch: 0, partitionEpoch: 0, isr: [2, 1] } },
    ])
    const stored = run(model, written, handle, ...zooKeeper)
    expect(storedState(stored, "orders-0")).toMatchObject({ leader: 2, leaderEpoch: 0, isr: [2, 1] })
    expect(pending(stored)).toEqual({ isr: [2, 1] })
    const confirmed = run(model, stored, handleResponse)
    expect(confirmed.replicas["2/orders-0"]).toMatchObject({
      partitionEpoch: 1,
      leadership: { isr: [2, 1], pending: null },
    })
    expect(clusterHeals.broken(runUntil(model, confirmed))).toBeNull()
  })

  test("sends the request again if the response is lost, and gets the stored ISR", () => {
    const { model, written } = requested()
    const stored = run(model, written, handle, ...zooKeeper)
    const link = { from: "broker1", to: "broker2" }
    const lost = run(model, stored, ["CutLink", { ...link, inFlight: "dropped" }], ["HealLink", link])
    const again = run(
      model,
      lost,
      ["RetryAlterPartition", { broker: 2, partition: "orders-0" }],
      handle,
      handleResponse,
    )
    expect(pending(again)).toBeNull()
    expect(storedState(again, "orders-0")?.isr).toEqual([2, 1])
    expect(clusterHeals.broken(runUntil(model, again))).toBeNull()
  })

  test("was refused for ever instead if versions were compared first (KAFKA-14144)", () => {
    const { model, written } = requested({ alterPartitionBehind: "refused" })
    const stored = run(model, written, handle, ...zooKeeper)
    const link = { from: "broker1", to: "broker2" }
    const lost = run(model, stored, ["CutLink", { ...link, inFlight: "dropped" }], ["HealLink", link])
    const rest = runUntil(model, lost, { healing: true })
    expect(pending(rest)).toEqual({ isr: [2, 1] })
    expect(clusterHeals.broken(rest)).toMatchObject({ what: "a replica outside the ISR", broker: 3 })
  })

  test("finds the controller that has been elected in the meantime", () => {
    const { model, written } = requested()
    const moved = runUntil(model, run(model, written, ["DeleteControllerNode", {}]), {
      hold: ({ action }) => action === "HandleAlterPartition",
      until: ({ controllers }) => controllers[1] === null,
    })
    const rest = runUntil(model, moved)
    expect(pending(rest)).toBeNull()
    expect(rest.brokers[2]?.isrUpdates).toEqual({})
    expect(clusterHeals.broken(rest)).toBeNull()
  })
})

describe("a controller that has lost the response to its write", () => {
  /** The write has succeeded, and the controller connects again without knowing it. */
  const again = (behaviour: Record<string, unknown>) => {
    const { model, written } = requested(behaviour)
    const link = { from: "zk1", to: "broker1" }
    const cut = run(
      model,
      run(model, written, handle, ["ServeRequest", { server: 1, client: "broker1" }]),
      ["CutLink", { ...link, inFlight: "dropped" }],
      ["DisconnectFromZooKeeper", { broker: 1 }],
      ["HealLink", link],
      ["ConnectToZooKeeper", { broker: 1, server: 1 }],
    )
    expect(storedState(cut, "orders-0")?.isr).toEqual([2, 1])
    return { model, cut, rest: runUntil(model, cut) }
  }

  test("takes it for the write of another process, and the leader waits for a new leader epoch", () => {
    const { model, rest } = again({})
    expect(pending(rest)).toEqual({ isr: [2, 1] })
    expect(leadersKnowTheirIsr.broken(rest)).toMatchObject({ leader: 2, known: [2, 1, 3], isr: [2, 1] })
    expect(clusterHeals.broken(rest)).toMatchObject({ what: "a replica outside the ISR", broker: 3 })
    const without1 = runUntil(model, run(model, rest, ["CrashBroker", { broker: 1 }]))
    expect(storedState(without1, "orders-0")).toMatchObject({ leader: 2, leaderEpoch: 1 })
    const healed = runUntil(model, without1, { healing: true })
    expect(leadersKnowTheirIsr.broken(healed)).toBeNull()
    expect(clusterHeals.broken(healed)).toBeNull()
  })

  test("answers the same if the leader repeats the request", () => {
    const { model, cut } = again({})
    const refused = runUntil(model, cut, {
      until: ({ controllerRequestChannels }) => controllerRequestChannels["broker1>broker2"]?.length === 1,
    })
    const link = { from: "broker1", to: "broker2" }
    const lost = run(model, { ...refused, budgets: { ...refused.budgets, cuts: 1 } }, [
      "CutLink",
      { ...link, inFlight: "dropped" },
    ])
    const rest = runUntil(model, run(model, lost, ["HealLink", link]))
    expect(rest.brokers[2]?.isrUpdates).toEqual({})
    expect(pending(rest)).toEqual({ isr: [2, 1] })
  })

  test("finds its own write if it reads what is stored", () => {
    const { rest } = again({ alterPartitionConflict: "comparedAgain" })
    expect(leadersKnowTheirIsr.broken(rest)).toBeNull()
    expect(clusterHeals.broken(rest)).toBeNull()
  })
})
