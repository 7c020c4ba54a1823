import { expect, test } from "vitest"
import { ordersReplica, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"

test("a topic can be created again at once, and brokers replace their replicas", () => {
  const model = threeReplicas({ records: 1, topicsDeleted: 1, topicsCreated: 1 })
  const written = runUntil(
    model,
    run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }]),
  )
  expect(ordersReplica(written, 2)?.log).toHaveLength(1)
  const again = run(
    model,
    written,
    ["DeleteTopic", { topic: "orders" }],
    ["CreateTopic", { topic: "orders", startIndex: 1 }],
  )
  const rest = runUntil(model, again)
  for (const broker of [1, 2, 3]) expect(ordersReplica(rest, broker)).toMatchObject({ topicId: 2, log: [] })
  expect(rest.history.deletedTopicIds).toEqual([1])
})

test("the answer to a fetch of a deleted topic does not reach the next topic of that name", () => {
  const model = threeReplicas({ records: 1, topicsDeleted: 1, topicsCreated: 1 })
  const isAnswerTo3 = ({ action, choice }: Step): boolean =>
    action === "HandleFetchResponse" && (choice as { readonly follower: number }).follower === 3
  const produced = run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "all" }])
  const answered = runUntil(model, produced, isAnswerTo3)
  expect(answered.fetchChannels["broker1>broker3"]).toMatchObject([{ kind: "FetchResponse", topicId: 1 }])
  const again = run(
    model,
    answered,
    ["DeleteTopic", { topic: "orders" }],
    ["CreateTopic", { topic: "orders", startIndex: 0 }],
  )
  expect(ordersReplica(runUntil(model, again), 3)).toMatchObject({ topicId: 2, log: [] })
})
