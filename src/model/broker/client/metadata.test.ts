import { describe, expect, test } from "vitest"
import { clusterOf, runUntil } from "../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"

const record = { client: 1, partition: "orders-0", acks: "1" } as const

const clusterWith = (kafka: Readonly<Record<string, unknown>>) =>
  clusterOf(
    {
      zookeeper: { servers: 1 },
      kafka: {
        brokers: 2,
        topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } },
        ...kafka,
      },
      prompt: ["clients", "zookeeper", "control", "checkpoints"],
    },
    { brokerCrashes: 1, topicsDeleted: 1, topicsCreated: 1, records: 3, offsetLookups: 2 },
  )

describe("a client that has learned that a topic is gone", () => {
  /** The client knows leader epoch 1 of the topic, which is deleted and created again. */
  function createdAgain(kafka: Readonly<Record<string, unknown>>) {
    const model = clusterWith(kafka)
    const moved = run(
      model,
      model.initial,
      ["CrashBroker", { broker: 1 }],
      ["ExpireLostSession", { client: "broker1" }],
    )
    const healed = runUntil(model, runUntil(model, moved), { healing: true })
    expect(healed.clients.client1?.metadata?.partitions["orders-0"]).toMatchObject({ leader: 2, leaderEpoch: 1 })
    const deleted = runUntil(model, run(model, healed, ["DeleteTopic", { broker: 2, topic: "orders" }]))
    const gone = runUntil(model, run(model, deleted, ["Produce", record]))
    expect(gone.clients.client1?.metadata?.partitions["orders-0"]?.leader ?? null).toBeNull()
    const created = run(model, gone, ["CreateTopic", { broker: 2, topic: "orders", startIndex: 0 }])
    return canRun(model, runUntil(model, created), "Produce", record)
  }

  test("writes to a new topic of the same name", () => {
    expect(createdAgain({})).toBe(true)
  })

  test("ignored the new topic in older versions, where the last leader epoch counted for more than the id (KAFKA-13488)", () => {
    expect(createdAgain({ lastSeenEpoch: "always" })).toBe(false)
  })

  test("ignores the new topic if topics have no ids, because it remembers the last leader epoch (KAFKA-12257)", () => {
    expect(createdAgain({ topicIds: "off" })).toBe(false)
    expect(createdAgain({ topicIds: "off", lastSeenEpoch: "forgotten" })).toBe(true)
  })
})

describe("a broker that knows that the leader is dead, and no new leader yet", () => {
  /** The session of broker 1 is over. Broker 2 knows, and the controller has not elected anybody yet. */
  function informed(kafka: Readonly<Record<string, unknown>>) {
    const model = clusterWith(kafka)
    const dead = run(model, model.initial, ["Produce", record], ["CrashBroker", { broker: 1 }])
    const metadata = {
      ...dead.metadata,
      2: { ...dead.metadata[2], controller: 2, brokers: [2], partitions: dead.metadata[2]?.partitions ?? {} },
    }
    return {
      model,
      state: run(
        model,
        { ...dead, metadata },
        ["Produce", record],
        ["RequestTimesOut", { client: 1, role: "producer" }],
        ["RequestMetadata", { broker: 2, client: 1 }],
      ),
    }
  }

  test("names no leader to clients, so that producers wait for the new one", () => {
    const { model, state } = informed({})
    expect(state.clients.client1?.metadata?.partitions["orders-0"]).toMatchObject({ leader: null, leaderEpoch: 0 })
    expect(canRun(model, state, "Produce", record)).toBe(false)
    const after = runUntil(model, run(model, state, ["ExpireLostSession", { client: "broker1" }]))
    expect(after.clients.client1?.metadata?.partitions["orders-0"]).toMatchObject({ leader: 2, leaderEpoch: 1 })
  })

  test("names the dead leader under the wrong behaviour", () => {
    expect(
      informed({ unavailableLeader: "named" }).state.clients.client1?.metadata?.partitions["orders-0"]?.leader,
    ).toBe(1)
  })
})

test.each([
  ["refreshes", 0],
  ["repeats", undefined],
])(
  "a consumer that %s after a fenced lookup gets the offset %s at its next attempt (KAFKA-9535)",
  (fencedLookup, offset) => {
    const model = clusterWith({ fencedLookup, consumer: "idle" })
    const lookUp = ["LookUpLatestOffset", { client: 1, partition: "orders-0" }] as const
    const inNewEpoch = runUntil(model, run(model, model.initial, ["CrashBroker", { broker: 2 }]))
    const refused = runUntil(model, run(model, inNewEpoch, lookUp))
    expect(run(model, refused, lookUp).history.latestOffsets["client1/orders-0"]?.offset).toBe(offset)
  },
)
