import { expect, test } from "vitest"
import { clusterOf, runUntil, storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

const given = (alterPartitionUnknown: string, orders: object) => ({
  zookeeper: { servers: 1 },
  prompt: ["zookeeper", "control", "checkpoints"],
  kafka: {
    brokers: 3,
    clients: 0,
    alterPartitionUnknown,
    // The expansion then needs no response from ZooKeeper.
    expansionWrite: "conditional",
    topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 0, ...orders } },
  },
})

test.each([
  ["topic", { exists: false }, ["CreateTopic", { broker: 1, topic: "orders", startIndex: 0 }], "orders-0"],
  ["partition", { expandsTo: 2 }, ["ExpandTopic", { broker: 1, topic: "orders" }], "orders-1"],
] as const)(
  "a deposed controller blocks the ISR of a new %s, unless it checks its epoch",
  (_, orders, create, partition) => {
    const isrWith = (rule: string) => {
      const model = clusterOf(given(rule, orders), { cuts: 1, slowFollowers: 1, topicsCreated: 1, topicsExpanded: 1 })
      const asked = run(
        model,
        model.initial,
        ["CutLink", { from: "zk1", to: "broker1", inFlight: "kept" }],
        create,
        ["ExpireLostSession", { client: "broker1" }],
        ["ShrinkIsrOfSlowFollower", { leader: 2, follower: 3, partition }],
      )
      return storedState(runUntil(model, asked, { healing: true }), partition)?.isr.toSorted()
    }
    expect([isrWith("refused"), isrWith("epochChecked")]).toEqual([
      [2, 3],
      [1, 2, 3],
    ])
  },
)

test("the active controller still rejects an unknown topic after it has checked its epoch", () => {
  const model = clusterOf({ ...given("epochChecked", { exists: false }), prompt: ["zookeeper"] })
  const change = { topicId: 1, leaderEpoch: 0, partitionEpoch: 0, isr: [2] }
  const brokerEpoch = model.initial.brokers[2]?.brokerEpoch ?? 0
  const request = { kind: "AlterPartition", brokerEpoch, partition: "orders-0", change } as const
  const controllerRequestChannels = { ...model.initial.controllerRequestChannels, "broker2>broker1": [request] }
  const handled = run(model, { ...model.initial, controllerRequestChannels }, [
    "HandleAlterPartition",
    { broker: 2, controller: 1 },
  ])
  expect(handled.controllerRequestChannels["broker1>broker2"]).toMatchObject([
    { result: { error: "UNKNOWN_TOPIC_ID" } },
  ])
  expect(handled.controllers[1]?.task).toBeNull()
})
