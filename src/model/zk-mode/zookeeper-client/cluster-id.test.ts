import { describe, expect, test } from "vitest"
import { deletedTopicsStayDeleted } from "../../../../properties/kafka/deleted-topics-stay-deleted.ts"
import { clusterOf, controllerOf, recordsAt, runUntil } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

/** ZooKeeper loses its data under a cluster with a record. Then broker 1 is restarted, with its data or without. */
function wiped(clusterId: string, restart: "RestartBroker" | "RestartBrokerWithoutDisk") {
  const model = clusterOf(
    {
      zookeeper: { servers: 1 },
      kafka: {
        brokers: 2,
        clusterId,
        topicIds: "off",
        topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } },
      },
    },
    { records: 1, serverCrashes: 1, serverDiskLosses: 1, brokerCrashes: 2, lostDisks: 1, topicsCreated: 1 },
  )
  const written = runUntil(
    model,
    run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }]),
  )
  const empty = run(
    model,
    written,
    ["CrashBroker", { broker: 1 }],
    ["CrashBroker", { broker: 2 }],
    ["CrashServer", { server: 1 }],
    ["RestartServerWithoutDisk", { server: 1 }],
    [restart, { broker: 1 }],
  )
  return { model, state: runUntil(model, empty) }
}

describe("a broker that starts after ZooKeeper has lost its data", () => {
  test("refuses to, if it has data of the old cluster", () => {
    expect(wiped("compared", "RestartBroker").state.brokers[1]?.brokerEpoch).toBeNull()
  })

  test("begins a new cluster without data, which other brokers with old data do not join", () => {
    const { model, state } = wiped("compared", "RestartBrokerWithoutDisk")
    expect(controllerOf(state)).toBe(1)
    const both = runUntil(model, run(model, state, ["RestartBroker", { broker: 2 }]))
    expect(both.metadata[1]?.brokers).toEqual([1])
    expect(both.brokers[2]).toMatchObject({ status: "up", brokerEpoch: null })
  })

  test("joined with its old records before Kafka 2.4 (KAFKA-7335)", () => {
    const { model, state } = wiped("ignored", "RestartBroker")
    const back = runUntil(model, run(model, state, ["RestartBroker", { broker: 2 }]))
    const controller = controllerOf(back)
    const created = runUntil(
      model,
      run(model, back, ["CreateTopic", { broker: controller, topic: "orders", startIndex: 0 }]),
    )
    expect(recordsAt(created, 1, "orders-0")).toEqual([1])
    expect(deletedTopicsStayDeleted.broken(created)).toMatchObject({ record: 1 })
  })
})
