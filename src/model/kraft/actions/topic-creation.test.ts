import { expect, test } from "vitest"
import { ordersReplica, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

test("a deleted topic is there again if a client asks a broker that does not know it any more", () => {
  const model = threeReplicas({ topicsDeleted: 1, missingTopicsCreated: 1 })
  const request = ["CreateMissingTopic", { broker: 2, client: 1, topic: "orders", startIndex: 0 }] as const
  const deleted = run(model, model.initial, ["DeleteTopic", { topic: "orders" }])
  expect(() => run(model, deleted, request)).toThrow("not enabled")
  const back = runUntil(model, run(model, runUntil(model, deleted), request))
  expect(ordersReplica(back, 1)).toMatchObject({ topicId: 2, log: [] })
  expect(back.history.returned).toEqual(["orders"])
})
