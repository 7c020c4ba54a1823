import { describe, expect, test } from "vitest"
import { clusterOf, recordsAt, runUntil } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"

const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const

/**
 * A leader has lost the only record of the first epoch, and has appended one in the next epoch. The follower returns
 * with the lost record. Before KAFKA-7415 a leader recorded an epoch only with its first record, so it could not tell
 * where an epoch before its first known one ends. Followers of those versions asked in another way. If they ask with a
 * fetch, the leader rejects it as out of range.
 */
function refused(epochStart: string, ...prompt: readonly string[]) {
  const orders = { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 }
  const model = clusterOf(
    {
      zookeeper: { servers: 1 },
      kafka: { brokers: 2, clients: 1, acks: ["all"], consumer: "idle", topics: { orders }, epochStart },
      prompt: ["clients", "zookeeper", "control", "checkpoints", ...prompt],
    },
    { records: 2, brokerCrashes: 2, lostTails: 1 },
  )
  const back = run(
    model,
    runUntil(model, run(model, model.initial, produce)),
    ["CrashBroker", { broker: 1 }],
    ["ExpireLostSession", { client: "broker1" }],
    ["CrashBroker", { broker: 2 }],
    ["ExpireLostSession", { client: "broker2" }],
    ["RestartBrokerWithoutTail", { broker: 2 }],
    ["ConnectToZooKeeper", { broker: 2, server: 1 }],
    produce,
    ["RestartBroker", { broker: 1 }],
    ["ConnectToZooKeeper", { broker: 1, server: 1 }],
  )
  return { model, back }
}

describe("a follower with an epoch before the first one that its leader knows", () => {
  test.each([[[]], [["fetches"]]])(
    "learns where the logs diverge if leaders record their epoch on election (%j)",
    (prompt) => {
      const { model, back } = refused("onElection", ...prompt)
      const rest = runUntil(model, back, { healing: true })
      expect(recordsAt(rest, 1, "orders-0")).toEqual([2])
      expect(clusterHeals.broken(rest)).toBeNull()
    },
  )

  test("is refused for ever if leaders record their epoch with the first record", () => {
    const { model, back } = refused("onFirstAppend")
    expect(() => runUntil(model, back, { healing: true })).toThrow("the cluster does not come to rest")
  })

  test("stays out of sync in that case with `prompt: [fetches]` too", () => {
    const { model, back } = refused("onFirstAppend", "fetches")
    const rest = runUntil(model, back, { healing: true })
    expect([recordsAt(rest, 1, "orders-0"), recordsAt(rest, 2, "orders-0")]).toEqual([[1], [2]])
    expect(clusterHeals.broken(rest)).toMatchObject({ what: "a living replica out of sync", broker: 1, leader: 2 })
  })
})
