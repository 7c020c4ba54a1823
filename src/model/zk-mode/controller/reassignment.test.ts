import { describe, expect, test } from "vitest"
import {
  clusterOf,
  controllerOf,
  isOf,
  recordsAt,
  runUntil,
  storedState,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"
import { replicaName } from "../../broker/index.ts"
import { authoritativeTree } from "../../zookeeper/index.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import type { StoredTopic } from "./state.ts"

/** Of four brokers, 1 and 2 have the topic `orders`, and 1 is the leader. */
const given = {
  zookeeper: { servers: 1 },
  kafka: {
    brokers: 4,
    clients: 1,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } },
  },
}
const model = clusterOf(given, { reassignments: 2, records: 1, topicsDeleted: 1, controllerMoves: 1, brokerCrashes: 1 })
const partition = "orders-0"
const ask = (action: string, from: ClusterState, more: Record<string, unknown> = {}) =>
  run(model, from, [action, { broker: controllerOf(from), ...more }])
const replace = (from: ClusterState, one: number, other: number) =>
  ask("ReassignReplica", from, { partition, from: one, to: other })
const node = (state: ClusterState) => authoritativeTree(state).nodes[paths.topic("orders")]?.data
const hosts = (state: ClusterState) => [1, 2, 3, 4].filter((broker) => state.replicas[replicaName(broker, partition)])

/** The steps without which a new replica cannot catch up. */
const fetches = isOf(3, "HandleFetch", "HandleFetchResponse", "RetryFetch")

const written = runUntil(model, run(model, model.initial, ["Produce", { client: 1, partition, acks: "all" }]))

describe("a reassignment", () => {
  const under = runUntil(model, replace(written, 1, 3), { hold: fetches })

  test("is first stored in ZooKeeper, with the target first", () => {
    expect(node(under)).toEqual({
      topicId: 1,
      assignment: [[3, 2, 1]],
      reassignments: { 0: { adding: [3], removing: [1] } },
    })
  })

  test("raises the leader epoch, so that all replicas learn of each other, and waits for the new replica", () => {
    expect(storedState(under, partition)).toMatchObject({ leader: 1, leaderEpoch: 1, isr: [1, 2] })
    for (const broker of [1, 2, 3])
      expect(under.replicas[replicaName(broker, partition)]).toMatchObject({ leaderEpoch: 1, replicas: [3, 2, 1] })
    expect(clusterHeals.broken(under)).not.toBeNull()
  })

  test("moves the leader and removes the old replica once the new one is in sync", () => {
    const done = runUntil(model, under)
    expect(node(done)).toEqual({ topicId: 1, assignment: [[3, 2]] })
    expect(storedState(done, partition)).toMatchObject({ leader: 3, isr: expect.not.arrayContaining([1]) })
    expect(hosts(done)).toEqual([2, 3])
    expect(recordsAt(done, 3, partition)).toEqual([1])
    expect(done.metadata[4]?.partitions[partition]).toMatchObject({ leader: 3 })
    expect(clusterHeals.broken(done)).toBeNull()
  })

  test("deletes the replica that it added if it is cancelled", () => {
    const back = runUntil(model, ask("CancelReassignment", under, { partition }))
    expect(node(back)).toEqual({ topicId: 1, assignment: [[2, 1]] })
    expect(hosts(back)).toEqual([1, 2])
    expect(clusterHeals.broken(back)).toBeNull()
  })

  test("drops only replicas that the next reassignment does not want if it is replaced", () => {
    const other = runUntil(model, replace(under, 3, 4))
    expect(node(other)).toEqual({ topicId: 1, assignment: [[4, 2]] })
    expect(hosts(other)).toEqual([2, 4])
    expect(clusterHeals.broken(other)).toBeNull()
  })

  test("could be neither cancelled nor replaced in older versions, until it was complete", () => {
    const kafka = { ...given.kafka, runningReassignment: "final" }
    const old = clusterOf({ ...given, kafka }, { reassignments: 2 })
    const add = ["ReassignReplica", { broker: controllerOf(old.initial), partition, from: 1, to: 3 }] as const
    const running = runUntil(old, run(old, old.initial, add), { hold: fetches })
    const other = ["ReassignReplica", { ...add[1], from: 3, to: 4 }] as const
    const cancel = ["CancelReassignment", { broker: controllerOf(running), partition }] as const
    for (const request of [other, cancel]) expect(() => run(old, running, request)).toThrow("not enabled")
    expect(hosts(runUntil(old, run(old, runUntil(old, running), other)))).toEqual([2, 4])
  })

  test("is continued by another controller", () => {
    const moved = runUntil(model, run(model, under, ["DeleteControllerNode", {}]), { hold: fetches })
    expect(Object.values(moved.controllers).map((controller) => controller?.epoch ?? 0)).toContain(2)
    const done = runUntil(model, moved)
    expect(node(done)).toEqual({ topicId: 1, assignment: [[3, 2]] })
    expect(clusterHeals.broken(done)).toBeNull()
  })

  test("continues when the broker that it waits for returns", () => {
    const down = runUntil(model, run(model, under, ["CrashBroker", { broker: 3 }]))
    expect(clusterHeals.broken(down)).toBeNull()
    expect(node(down)).toMatchObject({ assignment: [[3, 2, 1]] })
    const done = runUntil(model, down, { healing: true })
    expect(node(done)).toEqual({ topicId: 1, assignment: [[3, 2]] })
    expect(clusterHeals.broken(done)).toBeNull()
  })

  test("does not delay the deletion of the topic", () => {
    const done = runUntil(model, ask("DeleteTopic", under, { topic: "orders" }), { hold: fetches })
    expect(node(done)).toBeUndefined()
    expect(hosts(done)).toEqual([])
    expect(clusterHeals.broken(runUntil(model, done))).toBeNull()
  })
})

describe("partitions that are added while the broker has an old assignment", () => {
  const topics = { orders: { ...given.kafka.topics.orders, expandsTo: 2 } }
  const stored = (expansionWrite: string) => {
    const kafka = { ...given.kafka, topics, expansionWrite }
    const expanding = clusterOf({ ...given, kafka }, { reassignments: 1, topicsExpanded: 1 })
    const broker = controllerOf(expanding.initial)
    const requests = run(
      expanding,
      expanding.initial,
      ["ExpandTopic", { broker, topic: "orders" }],
      ["ReassignReplica", { broker, partition, from: 1, to: 3 }],
    )
    const until = (state: ClusterState) => (node(state) as StoredTopic).assignment.length === 2
    return { first: node(runUntil(expanding, requests, { until })), last: runUntil(expanding, requests) }
  }

  test("undo a reassignment in ZooKeeper, until the controller that remembers it writes the topic again", () => {
    const { first, last } = stored("unconditional")
    expect(first).toMatchObject({ assignment: [[1, 2], expect.anything()] })
    expect(node(last)).toMatchObject({ assignment: [[3, 2], expect.anything()] })
    expect(clusterHeals.broken(last)).toBeNull()
  })
})

test("another order of the same replicas needs no catching up, and keeps the leader", () => {
  const reversed = runUntil(model, ask("ReverseReplicas", written, { partition }))
  expect(node(reversed)).toEqual({ topicId: 1, assignment: [[2, 1]] })
  expect(storedState(reversed, partition)).toMatchObject({ leader: 1, leaderEpoch: 1, isr: [1, 2] })
  expect(clusterHeals.broken(reversed)).toBeNull()
})

test("a replica cannot be added on a broker that is down", () => {
  const down = runUntil(model, run(model, written, ["CrashBroker", { broker: 3 }]))
  expect(() => replace(down, 1, 3)).toThrow()
})
