import { expect, test } from "vitest"
import { cluster, clusterConfig } from "../../src/model/zk-mode/index.ts"
import { run } from "../../test/helpers/clusters/zookeeper.ts"
import { followersKeepWhatTheirLeaderHas } from "./followers-keep-what-their-leader-has.ts"

test("the empty log of a second process is no truncation, but only at the broker that it replaces", () => {
  const model = cluster(
    clusterConfig.parse({
      zookeeper: { servers: 1 },
      kafka: { brokers: 2, topics: { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 } } },
      start: "settled",
      inFlight: "dropped",
      prompt: ["clients", "zookeeper", "fromController", "checkpoints"],
      budgets: { secondBrokers: 1 },
    }),
  )
  const fetch = { follower: 1, leader: 2, partition: "orders-0" }
  const before = run(
    model,
    model.initial,
    ["Produce", { client: 1, partition: "orders-0", acks: "all" }],
    ["ShrinkIsrOfSlowFollower", fetch],
    ["CutLink", { from: "zk1", to: "broker1", inFlight: "dropped" }],
    ["HandleAlterPartition", { broker: 2, controller: 1 }],
    ["ExpireLostSession", { client: "broker1" }],
    ["HandleFetch", fetch],
    ["HandleFetchResponse", fetch],
  )
  const after = run(model, before, ["StartSecondBroker", { broker: 1 }])
  const byStartOf = (broker: number) =>
    followersKeepWhatTheirLeaderHas.broken(before, after, { action: "StartSecondBroker", choice: { broker } })
  expect(byStartOf(1)).toBeNull()
  expect(byStartOf(2)).toMatchObject({ replica: "1/orders-0", offset: 0 })
})
