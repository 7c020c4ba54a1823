import { describe, expect, test } from "vitest"
import { clusterOf, recordsAt, runUntil } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

const produce = (partition: string) => ["Produce", { client: 1, partition, acks: "1" }] as const

/**
 * Broker 1 leads both partitions. Retention deletes a record there that is not committed yet, so broker 2 cannot apply the
 * next response for `orders-0`.
 */
function failed(fetcherFailure: string) {
  const topic = { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 }
  const model = clusterOf(
    {
      zookeeper: { servers: 1 },
      kafka: { brokers: 2, retention: "belowLogEnd", fetcherFailure, topics: { orders: topic, payments: topic } },
    },
    { records: 2, retentions: 1, preferredElections: 1, reassignments: 2, brokerCrashes: 1 },
  )
  const fetch = ["HandleFetch", { follower: 2, leader: 1, partition: "orders-0" }] as const
  const written = run(model, model.initial, produce("orders-0"), ["HandleProduce", { broker: 1, client: 1 }], fetch)
  const deleted = run(model, written, ["DeleteOldRecord", { broker: 1, partition: "orders-0" }])
  const after = runUntil(model, deleted)
  expect(after.replicas["2/orders-0"]?.fetcher?.state).toBe("failed")
  return { model, after: runUntil(model, run(model, after, produce("payments-0"))) }
}

describe("a follower that cannot apply a response", () => {
  test("goes on with the other partitions of that leader", () => {
    expect(recordsAt(failed("onePartition").after, 2, "payments-0")).toEqual([2])
  })

  test("gave up all of them before KIP-461, until its broker was restarted", () => {
    const { model, after } = failed("allOfLeader")
    expect(recordsAt(after, 2, "payments-0")).toEqual([])
    const restarted = runUntil(model, run(model, after, ["CrashBroker", { broker: 2 }]), { healing: true })
    expect(recordsAt(restarted, 2, "payments-0")).toEqual([2])
  })
})
