import { expect, test } from "vitest"
import {
  clusterOf,
  isOf,
  oneByOne,
  recordsAt,
  runUntil,
  storedState,
  threeReplicas,
} from "../../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"

const partition = "orders-0"
const orders = { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1 }

test.each([
  ["elects", 2],
  ["waits", null],
])("a controller %s when unclean elections are allowed, and the next one elects", (uncleanElectionEnabled, leader) => {
  const topics = { orders: { ...orders, startIndex: 0 } }
  const model = clusterOf(threeReplicas({ topics, altersUncleanElection: true, uncleanElectionEnabled }, 0), {
    brokerCrashes: 2,
    configsAltered: 1,
    controllerMoves: 1,
  })
  const allowed = oneByOne(
    model,
    model.initial,
    ["CrashBroker", { broker: 2 }],
    ["CrashBroker", { broker: 1 }],
    ["RestartBroker", { broker: 2 }],
    ["AllowUncleanElection", { broker: 3, topic: "orders" }],
  )
  expect(storedState(allowed, partition)?.leader).toBe(leader)
  expect(storedState(oneByOne(model, allowed, ["DeleteControllerNode", {}]), partition)?.leader).toBe(2)
})

test.each([
  ["refreshed", []],
  ["missed", [1]],
])("if a higher min.insync.replicas is %s for a new log, a sole replica appends %j", (configInLogCreation, records) => {
  const topics = { orders: { ...orders, exists: false } }
  const model = clusterOf(threeReplicas({ brokers: 2, topics, configInLogCreation }), {
    topicsCreated: 1,
    configsAltered: 1,
    slowLogCreations: 1,
    brokerCrashes: 1,
    records: 1,
  })
  const course = { hold: isOf(1, "HandleLeaderAndIsr") }
  const created = runUntil(
    model,
    run(model, model.initial, ["CreateTopic", { broker: 1, topic: "orders", startIndex: 0 }]),
    course,
  )
  const altered = run(
    model,
    created,
    ["BeginLogCreation", { broker: 1, partition }],
    ["AlterMinInsyncReplicas", { broker: 1, topic: "orders", minInsyncReplicas: 2 }],
  )
  const state = oneByOne(
    model,
    runUntil(model, altered, course),
    ["CrashBroker", { broker: 2 }],
    ["Produce", { client: 1, partition, acks: "all" }],
  )
  expect(recordsAt(state, 1, partition)).toEqual(records)
})
