import { describe, expect, test } from "vitest"
import { deletedTopicsStayDeleted } from "../../../../properties/kafka/deleted-topics-stay-deleted.ts"
import { clusterOf, recordsAt, runUntil } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

const topic = (startIndex: number) => ({ partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex })
const pair = { follower: 2, leader: 1, partition: "orders-0" }

/** Broker 2 gets the response with a record of `orders` after that topic was deleted and created again. */
function afterLateResponse(fetchAfterDeletion: string, others: object = {}) {
  const model = clusterOf(
    {
      start: "settled",
      zookeeper: { servers: 1 },
      kafka: { brokers: 2, fetchAfterDeletion, topics: { orders: topic(0), ...others } },
      prompt: ["clients", "zookeeper", "control", "checkpoints"],
    },
    { records: 1, topicsDeleted: 1, topicsCreated: 1 },
  )
  const state = run(
    model,
    model.initial,
    ["Produce", { client: 1, partition: "orders-0", acks: "1" }],
    ["HandleFetch", pair],
    ["DeleteTopic", { broker: 1, topic: "orders" }],
    ["CreateTopic", { broker: 1, topic: "orders", startIndex: 0 }],
    ["HandleFetchResponse", pair],
  )
  return { model, state }
}

describe("a fetch response that outlives its topic", () => {
  test.each([
    ["the fetcher thread had no other partition", "whileThreadRuns", {}],
    ["the follower leads the other partition", "whileThreadRuns", { payments: topic(1) }],
    ["topic ids are compared", "ignored", { payments: topic(0) }],
  ])("is ignored if %s", (_, rule, others) => {
    const { model, state } = afterLateResponse(rule, others)
    expect(recordsAt(state, 2, "orders-0")).toEqual([])
    expect(runUntil(model, state).replicas["2/orders-0"]?.fetcher).toMatchObject({ state: "fetching", awaiting: true })
  })

  test.each([
    ["the thread fetches another partition (deleted-topic-record)", "whileThreadRuns", { payments: topic(0) }],
    ["threads never end", "applied", {}],
  ])("puts an old record into the new topic if %s", (_, rule, others) => {
    expect(deletedTopicsStayDeleted.broken(afterLateResponse(rule, others).state)).toMatchObject({ record: 1 })
  })
})
