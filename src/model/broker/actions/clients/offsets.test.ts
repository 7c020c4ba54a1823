import { describe, expect, test } from "vitest"
import { consumersNoticeTruncation } from "../../../../../properties/kafka/consumers-notice-truncation.ts"
import { latestOffsetsNeverFall } from "../../../../../properties/kafka/latest-offsets-never-fall.ts"
import {
  clusterOf,
  controllerOf,
  isOf,
  recordsAt,
  runUntil,
  threeReplicas,
} from "../../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import type { ClusterState } from "../../../zk-mode/state.ts"
import type { Kafka } from "../../config.ts"
import { readRecord } from "../../replica/serve-consumer.ts"

const one = { client: 1, partition: "orders-0" }
const produce = (acks: "1" | "all") => ["Produce", { ...one, acks }] as const
const prompt = ["clients", "zookeeper", "control", "checkpoints"]

describe("the latest offset", () => {
  /**
   * Broker 2 has returned 1 as the latest offset. Broker 1, which leads now, does not know yet that the record is
   * committed.
   */
  function afterElection(behaviour: Readonly<Record<string, unknown>>) {
    const budgets = { preferredElections: 1, records: 1, offsetLookups: 3 }
    const model = clusterOf({ ...threeReplicas(behaviour), start: "restarted", prompt }, budgets)
    const lookUp = (from: ClusterState) => run(model, from, ["LookUpLatestOffset", one])
    const committed = runUntil(model, run(model, model.initial, produce("all")), {
      hold: ({ action }) => action === "Consume",
      until: ({ history }) => history.acknowledged["orders-0"] !== undefined,
    })
    const lookedUp = lookUp(committed)
    const elect = ["ElectPreferredLeader", { broker: controllerOf(lookedUp), partition: "orders-0" }] as const
    const moved = run(model, lookedUp, elect, ["LookUpLatestOffset", one])
    const refreshed = runUntil(model, moved, {
      hold: ({ action }) => action !== "RequestMetadata",
    })
    return { model, lookedUp, before: refreshed, after: lookUp(refreshed) }
  }

  test("is not returned while the high watermark is below the start of the leader epoch", () => {
    const { lookedUp, before, after } = afterElection({})
    expect(lookedUp.history.latestOffsets).toEqual({ "client1/orders-0": { topicId: 1, offset: 1 } })
    expect(before.replicas["1/orders-0"]).toMatchObject({ highWatermark: 0, leadership: { startOffset: 1 } })
    expect(after.history.latestOffsets).toEqual(lookedUp.history.latestOffsets)
    expect(after.clients.client1).toMatchObject({ stale: false, outstanding: { consumer: null } })
  })

  test("falls if it is returned at any time (KIP-207)", () => {
    const { before, after } = afterElection({ latestOffset: "anyTime" })
    expect(after.history.latestOffsets).toEqual({ "client1/orders-0": { topicId: 1, offset: 0 } })
    expect(latestOffsetsNeverFall.broken(before, after, { action: "LookUpLatestOffset", choice: one })).toMatchObject({
      latest: 0,
      before: 1,
    })
  })
})

describe("a consumer whose records were truncated by an unclean election", () => {
  const config = (consumerValidation: string) => ({
    zookeeper: { servers: 1 },
    kafka: {
      brokers: 2,
      consumerValidation,
      uncleanElection: "on",
      topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 } },
    },
    prompt,
  })

  function truncated(consumerValidation: string) {
    const model = clusterOf(config(consumerValidation), { records: 3, brokerCrashes: 1, slowFollowers: 1 })
    const read = run(
      model,
      model.initial,
      produce("1"),
      ["ShrinkIsrOfSlowFollower", { leader: 2, follower: 1, partition: "orders-0" }],
      ["Consume", one],
    )
    expect(read.clients.client1).toMatchObject({ positions: { "orders-0": 1 }, lastEpochs: { "orders-0": 0 } })
    const elected = runUntil(model, run(model, read, ["CrashBroker", { broker: 2 }]), {
      hold: ({ action }) => action === "Consume" || action === "ValidatePosition",
    })
    return { model, state: run(model, elected, produce("1"), produce("1")) }
  }

  test("finds out, and goes back to where its records end", () => {
    const { model, state } = truncated("endOffsetForEpoch")
    expect(canRun(model, state, "Consume", one)).toBe(false)
    const validated = run(model, state, ["ValidatePosition", one])
    expect(validated.clients.client1?.positions).toEqual({ "orders-0": 0 })
    const after = runUntil(model, validated)
    expect(after.clients.client1?.positions).toEqual({ "orders-0": 2 })
    expect(consumersNoticeTruncation.broken(after)).toBeNull()
  })

  test("reads on if it does not ask, and misses a record (KAFKA-7747)", () => {
    const { model, state } = truncated("none")
    const after = run(model, state, ["Consume", one])
    expect(consumersNoticeTruncation.broken(after)).toMatchObject({ offset: 1, record: 3 })
  })
})

describe("a consumer that can read from followers", () => {
  const model = clusterOf(
    { ...threeReplicas({ consumerReplica: "follower" }), prompt },
    { records: 1, slowFollowers: 1 },
  )
  const sent = model.initial

  test("is sent by the leader to an in-sync follower, once", () => {
    expect(sent.clients.client1?.preferred).toEqual({ "orders-0": 2 })
    expect(canRun(model, sent, "Consume", one)).toBe(false)
  })

  test("reads up to the high watermark that the follower knows", () => {
    const committed = runUntil(model, run(model, sent, produce("all")), {
      hold: ({ action }) => action === "Consume",
      until: ({ replicas }) => replicas["1/orders-0"]?.highWatermark === 1,
    })
    expect(committed.replicas["2/orders-0"]).toMatchObject({ highWatermark: 0, log: [{ value: 1 }] })
    expect(canRun(model, committed, "Consume", one)).toBe(false)
    const after = runUntil(model, committed)
    expect(after.replicas["2/orders-0"]?.highWatermark).toBe(1)
    expect(after.clients.client1).toMatchObject({ positions: { "orders-0": 1 }, preferred: { "orders-0": 2 } })
  })

  test("is not sent to a follower for records that were deleted", () => {
    const retaining = clusterOf(
      { ...threeReplicas({ consumerReplica: "follower", offsetReset: "earliest" }), prompt },
      { records: 1, recordDeletions: 1 },
    )
    const unread = { hold: ({ action }: { action: string }) => action === "Consume" }
    const written = runUntil(retaining, run(retaining, retaining.initial, produce("all")), unread)
    const deleted = runUntil(
      retaining,
      run(retaining, written, ["DeleteRecords", { broker: 1, partition: "orders-0" }]),
      unread,
    )
    expect(run(retaining, deleted, ["Consume", one], ["Consume", one]).clients.client1?.positions).toEqual({
      "orders-0": 1,
    })
  })

  test("is sent to a follower for deleted records until that follower has reported its log start", () => {
    const retaining = clusterOf(
      { ...threeReplicas({ consumerReplica: "follower", offsetReset: "earliest" }), prompt },
      { records: 1, recordDeletions: 1 },
    )
    const unread = { hold: ({ action }: { action: string }) => action === "Consume" }
    const written = runUntil(retaining, run(retaining, retaining.initial, produce("all")), unread)
    const deleted = run(retaining, written, ["DeleteRecords", { broker: 1, partition: "orders-0" }])
    const fetch = { partition: "orders-0", offset: 0, leaderEpoch: written.replicas["1/orders-0"]?.leaderEpoch ?? 0 }
    const kafka = { behaviour: { consumerReplica: "follower" } } as Kafka
    expect(readRecord(kafka, deleted, 1, fetch)).toEqual({ preferred: 2 })
    const reported = runUntil(retaining, deleted, unread)
    expect(readRecord(kafka, reported, 1, fetch)).toEqual({ error: "OFFSET_OUT_OF_RANGE", logStart: 1 })
  })

  test("returns to the leader if the follower does not have its offset", () => {
    const shrunk = run(model, sent, produce("all"), [
      "ShrinkIsrOfSlowFollower",
      { leader: 1, follower: 3, partition: "orders-0" },
    ])
    const read = runUntil(model, shrunk, {
      hold: isOf(3, "HandleFetch"),
      until: ({ clients }) => clients.client1?.positions["orders-0"] === 1,
    })
    expect([1, 2, 3].map((broker) => recordsAt(read, broker, "orders-0"))).toEqual([[1], [1], []])
    const client1 = { ...read.clients.client1, preferred: { "orders-0": 3 } }
    const refused = run(model, { ...read, clients: { client1 } } as ClusterState, ["Consume", one])
    expect(refused.clients.client1).toMatchObject({ positions: { "orders-0": 1 }, preferred: {}, stale: false })
    expect(run(model, refused, ["Consume", one]).clients.client1?.preferred).toEqual({ "orders-0": 2 })
  })
})
