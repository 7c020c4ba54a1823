import { expect, test } from "vitest"
import type { TopicRequest } from "../../../src/driver/instance/recording.ts"
import { resolveEarlyTimeouts } from "./early-timeouts.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

/** A cluster with ZooKeeper in which the partitions of `orders` have these leaders. Without any, the topic is gone. */
function sightOf(leaders: readonly number[]): ClusterSnapshot {
  const partitions = leaders.map((leaderId, partitionIndex) => ({ partitionIndex, leaderId }))
  const topics = leaders.length === 0 ? [] : [{ name: "orders", partitions }]
  return {
    controller: 1,
    brokerMetadata: new Map([[1, { topics }]]),
    topics: new Map([["orders", leaders]]),
  } as unknown as ClusterSnapshot
}

test.each<[TopicRequest, readonly number[], string]>([
  [{ is: "add-partition" }, [1, 2], "NONE"],
  [{ is: "add-partition" }, [-1, 2], "REQUEST_TIMED_OUT"],
  [{ is: "delete" }, [], "NONE"],
  [{ is: "delete" }, [1], "REQUEST_TIMED_OUT"],
  [{ is: "elect-unclean", partition: 1 }, [-1, 2], "NONE"],
  [{ is: "elect-unclean" }, [-1, 2], "REQUEST_TIMED_OUT"],
  [{ is: "write", record: 1 }, [1], "REQUEST_TIMED_OUT"],
])("a timeout of %j with the leaders %j at rest means %s", (request, leaders, response) => {
  expect(resolveEarlyTimeouts({ orders: "REQUEST_TIMED_OUT" }, { orders: request }, sightOf(leaders))).toEqual({
    orders: response,
  })
})

test("a refusal stays a refusal", () => {
  const refused = { orders: "INVALID_PARTITIONS" }

  expect(resolveEarlyTimeouts(refused, { orders: { is: "add-partition" } }, sightOf([1]))).toEqual(refused)
})
