import { expect, test } from "vitest"
import { heal } from "../../src/engine/healing.ts"
import { replay } from "../../src/engine/index.ts"
import { type KraftCluster, kraftCluster, kraftClusterConfig } from "../../src/model/kraft/index.ts"
import { ordersReplica } from "../../test/helpers/clusters/kraft.ts"
import { brokersHeal } from "./unhealed-brokers.ts"

test("a former leader is in sync although it has deleted a record that its successor cannot commit yet", () => {
  const model = kraftCluster(
    kraftClusterConfig.parse({
      kafka: { topics: { orders: { replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0 } } },
      start: "settled",
      prompt: ["checkpoints", "clients", "control"],
      budgets: { diskFailures: 1, retentions: 1, freeReassignments: 2 },
    }),
  )
  const run = replay(model, [
    { action: "DeleteTopic", choice: { topic: "orders" } },
    { action: "CreateTopic", choice: { topic: "orders", startIndex: 1 } },
    { action: "Consume", choice: { client: 1, partition: "orders-0" } },
    { action: "RequestMetadata", choice: { broker: 1, client: 1 } },
    { action: "Produce", choice: { client: 1, partition: "orders-0", acks: "all" } },
    { action: "ShrinkIsrOfSlowFollower", choice: { leader: 2, follower: 1, partition: "orders-0" } },
    { action: "HandleFetch", choice: { follower: 3, leader: 2, partition: "orders-0" } },
    { action: "HandleFetchResponse", choice: { follower: 3, leader: 2, partition: "orders-0" } },
    { action: "HandleFetch", choice: { follower: 3, leader: 2, partition: "orders-0" } },
    { action: "DeleteOldRecord", choice: { broker: 2, partition: "orders-0" } },
    { action: "ReassignPartition", choice: { partition: "orders-0", replicas: [3, 2] } },
    { action: "ElectPreferredLeader", choice: { partition: "orders-0" } },
    { action: "AlterMinInsyncReplicas", choice: { topic: "orders", minInsyncReplicas: 3 } },
    { action: "ReassignPartition", choice: { partition: "orders-0", replicas: [1, 2] } },
    { action: "FailDisk", choice: { broker: 1, partition: "orders-0" } },
  ])
  const { state } = heal(model, run.states.at(-1) as KraftCluster, 1_000)
  expect([2, 3].map((broker) => ordersReplica(state, broker)?.highWatermark)).toEqual([1, 0])
  expect(brokersHeal.find(({ name }) => name === "replicas-catch-up")?.broken(state)).toBeNull()
})
