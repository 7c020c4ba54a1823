import { describe, expect, test } from "vitest"
import { clusterOf, isOf, runUntil, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { authoritativeTree } from "../../zookeeper/index.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

const topics = { orders: { partitions: 2, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
const modelWith = (addedReassignment: string) =>
  clusterOf(threeReplicas({ topics, reassignsThroughZooKeeper: true, addedReassignment }, 0), {
    reassignments: 2,
    controllerMoves: 1,
    topicsDeleted: 1,
  })
const first = ["WriteReassignment", { partition: "orders-0", from: 1, to: 3 }] as const
const second = ["WriteReassignment", { partition: "orders-1", from: 2, to: 3 }] as const
const requests = (state: ClusterState) => authoritativeTree(state).nodes[paths.reassignments]?.data
const replicas = (state: ClusterState) => metadataInZooKeeper(state).topics.orders?.assignment.flat()
const left = modelWith("left")

function afterAddedRequest(model: typeof left): ClusterState {
  const running = runUntil(model, run(model, model.initial, first), { hold: isOf(3, "HandleFetch") })
  return runUntil(model, run(model, running, second))
}

test("the controller deletes the node after a reassignment, and notices the next one", () => {
  const done = runUntil(left, run(left, left.initial, first))
  expect([requests(done), replicas(done)]).toEqual([undefined, [3, 2]])
  expect(replicas(runUntil(left, run(left, done, second)))).toEqual([3, 3])
})

test.each([
  ["left", { "orders-1": [3] }, [3, 2]],
  ["dropped", undefined, [3, 2]],
  ["started", undefined, [3, 3]],
])("a request that is added to the node is %s", (value, ...expected) => {
  const state = afterAddedRequest(modelWith(value))
  expect([requests(state), replicas(state)]).toEqual(expected)
})

test("the next controller starts a request that was left", () => {
  const state = runUntil(left, run(left, afterAddedRequest(left), ["DeleteControllerNode", {}]))
  expect([requests(state), replicas(state)]).toEqual([undefined, [3, 3]])
})

test("the controller removes a request for a topic that is being deleted", () => {
  const course = { hold: isOf(2, "HandleStopReplica") }
  const deleting = runUntil(left, run(left, left.initial, ["DeleteTopic", { broker: 1, topic: "orders" }]), course)
  const state = runUntil(left, run(left, deleting, first), course)
  expect([requests(state), replicas(state)]).toEqual([undefined, [1, 2]])
})

describe("a running request whose topic is deleted", () => {
  const other = { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 }
  const next = ["WriteReassignment", { partition: "other-0", from: 1, to: 2 }] as const
  function afterDeletion(rules: object) {
    const config = threeReplicas({ topics: { ...topics, other }, reassignsThroughZooKeeper: true, ...rules }, 0)
    const model = clusterOf(config, { reassignments: 2, controllerMoves: 1, topicsDeleted: 1 })
    const course = { hold: isOf(3, "HandleFetch") }
    const running = runUntil(model, run(model, model.initial, first), course)
    return {
      model,
      state: runUntil(model, run(model, running, ["DeleteTopic", { broker: 1, topic: "orders" }]), course),
    }
  }

  test.each([
    ["kept", { "orders-0": [3] }],
    ["removed", undefined],
  ])("is %s", (requestAfterDeletion, expected) => {
    const { state } = afterDeletion({ requestAfterDeletion })
    expect([requests(state), replicas(state)]).toEqual([expected, undefined])
  })

  test("is removed by the next controller", () => {
    const { model, state } = afterDeletion({})
    expect(requests(runUntil(model, run(model, state, ["DeleteControllerNode", {}])))).toBeUndefined()
  })

  test("outlasts a request that the controller starts after a change of the node", () => {
    const { model, state } = afterDeletion({ addedReassignment: "started" })
    const after = runUntil(model, run(model, state, next))
    expect([requests(after), metadataInZooKeeper(after).topics.other?.assignment]).toEqual([{ "orders-0": [3] }, [[2]]])
  })
})
