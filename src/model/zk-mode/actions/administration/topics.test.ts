import { describe, expect, test } from "vitest"
import { deletedTopicsStayDeleted } from "../../../../../properties/kafka/deleted-topics-stay-deleted.ts"
import { oneControllerActs } from "../../../../../properties/kafka/one-controller-acts.ts"
import {
  clusterOf,
  controllerOf,
  recordsAt,
  runUntil,
  storedState,
} from "../../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../../test/helpers/properties/cluster-heals.ts"
import { sameData } from "../../../../engine/data.ts"
import type { Step } from "../../../../engine/index.ts"
import { authoritativeTree } from "../../../zookeeper/index.ts"
import { metadataInZooKeeper } from "../../metadata-in-zookeeper.ts"
import { paths } from "../../paths.ts"
import type { ClusterState } from "../../state.ts"

/**
 * Of four brokers, 1, 2 and 3 have the topic `orders`, which can be expanded to three partitions. `audit` can be
 * created.
 */
const given = {
  zookeeper: { servers: 3 },
  kafka: {
    brokers: 4,
    topics: {
      orders: { partitions: 1, expandsTo: 3, replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0 },
      audit: { partitions: 2, replicationFactor: 2, minInsyncReplicas: 1, exists: false },
    },
  },
}
const budgets = {
  topicsCreated: 2,
  topicsDeleted: 2,
  topicsExpanded: 1,
  brokerCrashes: 2,
  brokersRemoved: 1,
  records: 3,
  controllerMoves: 1,
  configsAltered: 1,
}
const model = clusterOf(given, budgets)
const nodesOf = (state: ClusterState, topic: string) =>
  Object.keys(authoritativeTree(state).nodes).filter((path) => path.includes(`/${topic}`))
const copies = (state: ClusterState, topic: string) =>
  Object.keys(state.replicas).filter((name) => name.includes(`/${topic}-`) && state.replicas[name])

const ask = (action: string, topic: string, from: ClusterState, more: Record<string, unknown> = {}) =>
  run(model, from, [action, { broker: controllerOf(from), topic, ...more }])
const create = (topic: string, from: ClusterState, startIndex = 0) =>
  runUntil(model, ask("CreateTopic", topic, from, { startIndex }))

describe("a new topic", () => {
  const created = create("audit", model.initial, 1)

  test("has its assignment, a leader and a full ISR for each partition", () => {
    expect(authoritativeTree(created).nodes[paths.topic("audit")]?.data).toEqual({
      topicId: 2,
      assignment: [
        [2, 4],
        [3, 1],
      ],
    })
    expect(storedState(created, "audit-0")).toMatchObject({ leader: 2, isr: [2, 4], leaderEpoch: 0 })
    expect(storedState(created, "audit-1")).toMatchObject({ leader: 3, isr: [3, 1], leaderEpoch: 0 })
  })

  test("is known to every broker, and has a leader", () => {
    for (const broker of [1, 2, 3, 4])
      expect(created.metadata[broker]?.partitions["audit-1"]).toEqual({ topicId: 2, leader: 3, leaderEpoch: 0 })
    expect(clusterHeals.broken(created)).toBeNull()
  })
})

describe("a deleted topic", () => {
  const written = runUntil(
    model,
    run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }]),
  )

  test("is gone from ZooKeeper, from every disk and from every broker's metadata", () => {
    const deleted = runUntil(model, ask("DeleteTopic", "orders", written))
    expect(nodesOf(deleted, "orders")).toEqual([])
    expect(copies(deleted, "orders")).toEqual([])
    for (const broker of [1, 2, 3, 4]) expect(deleted.metadata[broker]?.partitions).toEqual({})
    expect(deleted.history.deletedTopicIds).toEqual([1])
    expect(clusterHeals.broken(deleted)).toBeNull()
  })

  test("waits for a broker that is down, while the live replicas are deleted", () => {
    const other = [1, 2, 3].find((broker) => broker !== controllerOf(written)) ?? 0
    const down = runUntil(model, run(model, written, ["CrashBroker", { broker: other }]))
    const waiting = runUntil(model, ask("DeleteTopic", "orders", down))
    expect(nodesOf(waiting, "orders")).toContain(paths.deletion("orders"))
    expect(nodesOf(waiting, "orders")).toContain(paths.topic("orders"))
    expect(copies(waiting, "orders")).toEqual([`${other}/orders-0`])
    const back = runUntil(model, waiting, { healing: true })
    expect(nodesOf(back, "orders")).toEqual([])
    expect(copies(back, "orders")).toEqual([])
    expect(deletedTopicsStayDeleted.broken(back)).toBeNull()
  })

  test("is not deleted by a new controller before all its brokers are alive", () => {
    const controller = controllerOf(written)
    const other = [1, 2, 3].find((broker) => broker !== controller) ?? 0
    const down = runUntil(model, run(model, written, ["CrashBroker", { broker: other }]))
    const marked = runUntil(model, ask("DeleteTopic", "orders", down), {
      until: (state) => authoritativeTree(state).nodes[paths.deletion("orders")] !== undefined,
    })
    const replaced = runUntil(model, run(model, marked, ["CrashBroker", { broker: controller }]))
    expect(controllerOf(replaced)).not.toBe(controller)
    expect(copies(replaced, "orders")).toHaveLength(3)
    const back = runUntil(model, replaced, { healing: true })
    expect(nodesOf(back, "orders")).toEqual([])
    expect(clusterHeals.broken(back)).toBeNull()
  })

  test("can be created again with another id, and without the old records", () => {
    const deleted = runUntil(model, ask("DeleteTopic", "orders", written))
    const again = create("orders", deleted, 2)
    expect(authoritativeTree(again).nodes[paths.topic("orders")]?.data).toMatchObject({ topicId: 2 })
    const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const
    const refused = runUntil(model, run(model, again, produce))
    expect(refused.clients.client1?.metadata?.partitions["orders-0"]).toMatchObject({ topicId: 2 })
    const produced = runUntil(model, run(model, refused, produce))
    const leader = storedState(produced, "orders-0")?.leader ?? 0
    expect(recordsAt(produced, leader, "orders-0")).toEqual([3])
    expect(deletedTopicsStayDeleted.broken(produced)).toBeNull()
    expect(clusterHeals.broken(produced)).toBeNull()
  })
})

describe("a deleted topic that a client asks for", () => {
  const withoutOrders = (autoCreateTopics: string) => {
    const asked = clusterOf(
      { ...given, kafka: { ...given.kafka, autoCreateTopics } },
      { ...budgets, missingTopicsCreated: 1 },
    )
    const request = { broker: controllerOf(asked.initial), client: 1, topic: "orders", startIndex: 0 }
    const deleted = run(asked, asked.initial, ["DeleteTopic", { broker: request.broker, topic: "orders" }])
    return { asked, request, deleted }
  }

  test("is there again, and empty, once its deletion is complete", () => {
    const { asked, request, deleted } = withoutOrders("on")
    expect(() => run(asked, deleted, ["CreateMissingTopic", request])).toThrow("not enabled")
    const back = runUntil(asked, run(asked, runUntil(asked, deleted), ["CreateMissingTopic", request]))
    expect(authoritativeTree(back).nodes[paths.topic("orders")]?.data).toMatchObject({ topicId: 2 })
    expect(back.history.returned).toEqual(["orders"])
    expect(clusterHeals.broken(back)).toBeNull()
  })

  test("stays away if brokers create no topics by themselves", () => {
    const { asked, request, deleted } = withoutOrders("off")
    expect(() => run(asked, runUntil(asked, deleted), ["CreateMissingTopic", request])).toThrow()
  })
})

describe("an expanded topic", () => {
  const before = authoritativeTree(model.initial).nodes[paths.topic("orders")]?.data as { assignment: number[][] }
  const expanded = runUntil(model, ask("ExpandTopic", "orders", model.initial))

  test("keeps its partitions, and has leaders for the new ones", () => {
    const after = authoritativeTree(expanded).nodes[paths.topic("orders")]?.data as { assignment: number[][] }
    expect(after.assignment).toHaveLength(3)
    expect(after.assignment[0]).toEqual(before.assignment[0])
    for (const partition of ["orders-1", "orders-2"]) expect(storedState(expanded, partition)?.isr).toHaveLength(3)
    expect(clusterHeals.broken(expanded)).toBeNull()
  })

  test("cannot be expanded again", () => {
    expect(() => ask("ExpandTopic", "orders", expanded)).toThrow("not enabled")
  })
})

test.each([
  ["unconditional", true],
  ["conditional", false],
])("a replaced controller's late %s expansion brings a deleted topic id back: %s", (expansionWrite, isViolated) => {
  const topics = { orders: { partitions: 1, expandsTo: 2, replicationFactor: 2, minInsyncReplicas: 1 } }
  const small = clusterOf({ zookeeper: { servers: 1 }, kafka: { brokers: 2, topics, expansionWrite } }, budgets)
  const old = controllerOf(small.initial)
  const client = `broker${old}`
  let state = run(small, small.initial, ["ExpandTopic", { broker: old, topic: "orders" }])
  if (expansionWrite === "unconditional")
    state = run(small, state, ["ServeRequest", { server: 1, client }], ["HandleZooKeeper", { broker: old }])
  const hold = (step: Step) => step.action === "ServeRequest" && sameData(step.choice, { server: 1, client })
  state = runUntil(small, run(small, state, ["DeleteControllerNode", {}]), { hold })
  const request = { broker: controllerOf(state), topic: "orders" }
  state = runUntil(small, run(small, state, ["DeleteTopic", request]), { hold })
  state = runUntil(small, run(small, state, ["CreateTopic", { ...request, startIndex: 0 }]), { hold })
  expect(deletedTopicsStayDeleted.broken(runUntil(small, state)) !== null).toBe(isViolated)
})

describe("a tool that drops the topic id", () => {
  const kafka = { ...given.kafka, topicExpansion: "writtenWithoutId" }
  const old = clusterOf({ ...given, kafka }, { ...budgets, reassignments: 1, controllerMoves: 1 })
  const expanded = runUntil(old, run(old, old.initial, ["ExpandTopic", { topic: "orders" }]))
  const moved = (from: ClusterState) => runUntil(old, run(old, from, ["DeleteControllerNode", {}]))
  const topicId = (state: ClusterState) => metadataInZooKeeper(state).topics.orders?.topicId

  test("does no harm until another controller makes up a new id, which the replicas refuse", () => {
    expect(clusterHeals.broken(expanded)).toBeNull()
    const after = moved(expanded)
    expect(topicId(after)).toBe(2)
    expect(after.replicas["1/orders-0"]?.topicId).toBe(1)
    expect(clusterHeals.broken(after)).not.toBeNull()
  })

  test("does not make the new id look like a write of the replaced controller", () => {
    const deposed = run(old, expanded, ["DeleteControllerNode", {}])
    const elected = runUntil(old, deposed, { until: (state) => metadataInZooKeeper(state).controllerEpoch === 2 })
    const renamed = runUntil(old, elected, { until: (state) => topicId(state) === 2 })
    expect(oneControllerActs.broken(elected, renamed, { action: "ServeRequest", choice: {} })).toBeNull()
  })

  test("does no harm if the controller writes the topic again, since it remembers the id", () => {
    const request = { broker: controllerOf(expanded), partition: "orders-0" }
    const written = moved(runUntil(old, run(old, expanded, ["ReverseReplicas", request])))
    expect(topicId(written)).toBe(1)
    expect(clusterHeals.broken(written)).toBeNull()
  })
})

describe("a topic that is expanded during its deletion", () => {
  const expandedInDeletion = (expansionInDeletion: string) => {
    const behaviour = { ...given.kafka, topicExpansion: "written", expansionInDeletion }
    const written = clusterOf({ ...given, kafka: behaviour }, budgets)
    const host = [1, 2, 3].find((broker) => broker !== controllerOf(written.initial)) ?? 0
    const down = runUntil(written, run(written, written.initial, ["CrashBroker", { broker: host }]))
    const waiting = runUntil(
      written,
      run(written, down, ["DeleteTopic", { broker: controllerOf(down), topic: "orders" }]),
    )
    const expanded = runUntil(written, run(written, waiting, ["ExpandTopic", { topic: "orders" }]))
    const assignment = authoritativeTree(expanded).nodes[paths.topic("orders")]?.data as { assignment: number[][] }
    return { assignment: assignment.assignment, back: runUntil(written, expanded, { healing: true }) }
  }

  test("gets its old assignment back, and is deleted", () => {
    const { assignment, back } = expandedInDeletion("undone")
    expect(assignment).toHaveLength(1)
    expect(nodesOf(back, "orders")).toEqual([])
    expect(clusterHeals.broken(back)).toBeNull()
  })

  test("kept the added partitions in older versions, though the controller ignored them", () => {
    const { assignment, back } = expandedInDeletion("ignored")
    expect(assignment).toHaveLength(3)
    expect(nodesOf(back, "orders")).toEqual([])
  })
})

test("without a ZooKeeper majority no topic is created", () => {
  const down = clusterOf({ ...given, start: "settled" }, { ...budgets, serverCrashes: 2 })
  const crashed = run(down, down.initial, ["CrashServer", { server: 1 }], ["CrashServer", { server: 2 }])
  const broker = controllerOf(crashed)
  const requested = run(down, crashed, ["CreateTopic", { broker, topic: "audit", startIndex: 0 }])
  const rest = runUntil(down, requested)
  expect(nodesOf(rest, "audit")).toEqual([])
  expect(rest.controllers[broker]).not.toBeNull()
  const back = runUntil(down, rest, { healing: true })
  expect(clusterHeals.broken(back)).toBeNull()
})
