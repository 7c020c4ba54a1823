import { describe, expect, test } from "vitest"
import { clusterOf, isOf, recordsAt, runUntil, storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"
import type { ClusterState } from "../state.ts"

const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 2, startIndex: 0 } }
const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const

/** Broker 1 is the leader and the controller. It restarts and gets another record, while broker 2 notices nothing. */
function afterRestarts(leaderAfterLoss: string, restarts: readonly string[]): ClusterState {
  const model = clusterOf(
    { zookeeper: { servers: 1 }, kafka: { brokers: 2, clients: 1, topics, leaderAfterLoss } },
    { records: 2, brokerCrashes: 2, lostDisks: 1, lostTails: 1 },
  )
  const hold = (step: Step): boolean => isOf(2, "HandleZooKeeper", "HandleFetch")(step)
  const restarted = restarts.reduce(
    (state, restart) => run(model, state, ["CrashBroker", { broker: 1 }], [restart, { broker: 1 }]),
    runUntil(model, run(model, model.initial, produce)),
  )
  const elected = runUntil(model, restarted, { hold, healing: true })
  return runUntil(model, runUntil(model, run(model, elected, produce), { hold }))
}

describe.each([
  ["RestartBrokerWithoutDisk"],
  ["RestartBrokerWithoutTail"],
  ["RestartBrokerWithoutDisk, RestartBroker"],
])("a leader returns during a controller failover: %s", (restarts) => {
  test("it keeps its epoch, and acknowledges a record that its follower lacks", () => {
    const state = afterRestarts("kept", restarts.split(", "))
    expect([1, 2].map((broker) => recordsAt(state, broker, "orders-0"))).toEqual([[2], [1]])
    expect(state.history.thinAcknowledgements).toMatchObject([{ offset: 0, holders: 1 }])
  })

  test("with the fix, its follower leads", () => {
    const state = afterRestarts("bounced", restarts.split(", "))
    expect(storedState(state, "orders-0")).toMatchObject({ leader: 2, leaderEpoch: 1, isr: [2, 1] })
    expect(state.history.thinAcknowledgements).toEqual([])
  })
})

test("the fix keeps a leader that has lost nothing", () => {
  expect(storedState(afterRestarts("bounced", ["RestartBroker"]), "orders-0")).toMatchObject({
    leader: 1,
    leaderEpoch: 0,
  })
})
