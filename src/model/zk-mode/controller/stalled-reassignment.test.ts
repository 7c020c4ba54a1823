import { expect, test } from "vitest"
import { reassignmentsEnd } from "../../../../properties/administration/reassignments-end.ts"
import { clusterOf, oneByOne, runUntil, storedState, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

const onTwo = { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
const modelWith = (behaviour: object) =>
  clusterOf(threeReplicas({ topics: { orders: onTwo, payments: onTwo }, ...behaviour }, 0), {
    reassignments: 2,
    brokerCrashes: 1,
    failedReassignments: 1,
  })
const move = ["ReassignReplica", { broker: 1, partition: "orders-0", from: 2, to: 3 }] as const
const crash = ["CrashBroker", { broker: 3 }] as const

test("a reassignment to a dead broker waits until it is cancelled", () => {
  const model = modelWith({})
  const waiting = runUntil(model, run(model, model.initial, move, crash))
  expect(reassignmentsEnd.broken(waiting)).toMatchObject({ target: [1, 3] })
  const cancelled = oneByOne(model, waiting, ["CancelReassignment", { broker: 1, partition: "orders-0" }])
  expect(reassignmentsEnd.broken(cancelled)).toBeNull()
})

test.each([
  ["continues", 2],
  ["pauses", 1],
])("the rebalance of another topic %s during a reassignment", (rebalanceInReassignment, leader) => {
  const model = modelWith({ autoLeaderRebalance: true, rebalanceInReassignment })
  const waiting = runUntil(model, run(model, model.initial, move, crash))
  const state = oneByOne(model, waiting, ["ReverseReplicas", { broker: 1, partition: "payments-0" }])
  expect(storedState(state, "payments-0")?.leader).toBe(leader)
})

test.each([
  ["kept", [1, 3]],
  ["forgotten", [1, 2]],
])("a failed reassignment that is %s has the ISR %j after its target restarts", (failedReassignment, isr) => {
  const model = modelWith({ failedReassignment })
  const failed = oneByOne(model, model.initial, ["FailReassignment", { broker: 1, at: "reassignment" }], move)
  expect(reassignmentsEnd.broken(failed)).toMatchObject({ replicas: [1, 3, 2] })
  const state = oneByOne(model, failed, crash, ["RestartBroker", { broker: 3 }])
  expect(storedState(state, "orders-0")?.isr).toEqual(isr)
})

test("a reassignment stalls if the controller misses its own write of the last ISR change", () => {
  const config = { ...threeReplicas({ topics: { orders: onTwo } }, 0), inFlight: "dropped", prompt: [] }
  const model = clusterOf(config, { reassignments: 1, cuts: 1 })
  const hasJoined = (state: typeof model.initial) => storedState(state, "orders-0")?.isr.includes(3) === true
  const link = { from: "zk1", to: "broker1" }
  const reconnected = run(
    model,
    runUntil(model, run(model, model.initial, move), { until: hasJoined }),
    ["CutLink", { ...link, inFlight: "dropped" }],
    ["DisconnectFromZooKeeper", { broker: 1 }],
    ["HealLink", link],
    ["ConnectToZooKeeper", { broker: 1, server: 1 }],
  )
  expect(runUntil(model, reconnected).controllers[1]?.reassignments["orders-0"]).toEqual({ kind: "stalled" })
})
