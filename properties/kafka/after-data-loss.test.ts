import { describe, expect, test } from "vitest"
import { applyEffect } from "../../src/engine/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { clusterOf, oneByOne, runUntil } from "../../test/helpers/clusters/cluster.ts"
import { run } from "../../test/helpers/clusters/zookeeper.ts"
import { acknowledgedRecordsSurvive } from "./acknowledged-records-survive.ts"
import { consumersNoticeTruncation } from "./consumers-notice-truncation.ts"
import { consumersReadWhatStays } from "./consumers-read-what-stays.ts"
import { latestOffsetsNeverFall } from "./latest-offsets-never-fall.ts"
import { recordsKeepTheirOrder } from "./records-keep-their-order.ts"

const partition = "orders-0"
const produce = ["Produce", { client: 1, partition, acks: "all" }] as const
const lookUp = ["LookUpLatestOffset", { client: 1, partition }] as const
const crash = ["CrashBroker", { broker: 2 }] as const
const loseDisk = ["RestartBrokerWithoutDisk", { broker: 2 }] as const

/** Broker 2 has the only replica. It loses record 1, which the consumer has read, and leads in a new epoch. */
function lostOnce(kafka: object = {}) {
  const topics = { orders: { replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 } }
  const model = clusterOf(
    { zookeeper: { servers: 1 }, kafka: { brokers: 2, clients: 1, topics, offsetReset: "earliest", ...kafka } },
    { records: 3, brokerCrashes: 2, lostDisks: 2, offsetLookups: 2, retentions: 1 },
  )
  return { model, lost: oneByOne(model, model.initial, produce, crash, loseDisk) }
}

describe.each(["givesUp", "retries", "idempotent"])("a record after a disk loss, with producer: %s", (producer) => {
  const { model, lost } = lostOnce({ producer })
  const written = oneByOne(model, lost, produce, lookUp)
  const violations = (from: ClusterState) => {
    const state = oneByOne(model, from, lookUp)
    return [
      acknowledgedRecordsSurvive.broken(state),
      consumersReadWhatStays.broken(state),
      latestOffsetsNeverFall.broken(written, state, { action: "", choice: null }),
    ]
  }

  test("must not vanish", () => {
    const vanished = applyEffect(written, ({ replicas }) => {
      Object.assign(replicas["2/orders-0"] ?? {}, { log: [], highWatermark: 0 })
    })
    expect(violations(written)).toEqual([null, null, null])
    expect(violations(vanished)).toMatchObject([{ record: 2 }, { read: 2 }, { latest: 0 }])
  })

  test("may be lost with a second disk, also after retention", () => {
    const deleted = oneByOne(model, written, ["DeleteOldRecord", { broker: 2, partition }])
    for (const state of [written, deleted])
      expect(violations(oneByOne(model, state, crash, loseDisk))).toEqual([null, null, null])
  })
})

describe("a consumer whose last record was lost with a disk", () => {
  /** Record 2 replaces the lost one before the consumer fetches again. Then record 3 follows. */
  function replaced(kafka: object): ClusterState {
    const { model } = lostOnce(kafka)
    const read = oneByOne(model, model.initial, produce)
    const slowly = (state: ClusterState, step: Parameters<typeof run>[2]): ClusterState =>
      runUntil(model, run(model, state, step), { hold: ({ action }) => action === "Consume" })
    return oneByOne(model, runUntil(model, [crash, loseDisk, produce].reduce(slowly, read)), produce)
  }

  test("must notice that in a new leader epoch", () => {
    expect(consumersNoticeTruncation.broken(replaced({}))).toBeNull()
    expect(consumersNoticeTruncation.broken(replaced({ consumerValidation: "none" }))).toMatchObject({ record: 3 })
  })
})

test("retention before a loss explains no missing record at a reused offset", () => {
  const { model } = lostOnce()
  const reused = oneByOne(
    model,
    model.initial,
    produce,
    ["DeleteOldRecord", { broker: 2, partition }],
    crash,
    loseDisk,
    produce,
  )
  const vanished = applyEffect(reused, ({ replicas }) => {
    Object.assign(replicas["2/orders-0"] ?? {}, { log: [], highWatermark: 0 })
  })
  expect(acknowledgedRecordsSurvive.broken(reused)).toBeNull()
  expect(acknowledgedRecordsSurvive.broken(vanished)).toMatchObject({ record: 2, offset: 0 })
})

test("after a loss, only the retry of a lost record may come late", () => {
  const { lost } = lostOnce({ producer: "retries" })
  const endsWith = (last: number): ClusterState =>
    applyEffect(lost, ({ replicas }) => {
      const log = [3, last].map((value) => ({ value, epoch: 2, offsetDelta: 0 }))
      Object.assign(replicas["2/orders-0"] ?? {}, { log, highWatermark: 2 })
    })
  expect(recordsKeepTheirOrder.broken(endsWith(1))).toBeNull()
  expect(recordsKeepTheirOrder.broken(endsWith(2))).toMatchObject({ record: 2, after: 3 })
})

describe("a record of a lost epoch that the leader still has", () => {
  const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
  const model = clusterOf(
    { zookeeper: { servers: 1 }, kafka: { brokers: 2, clients: 1, topics, offsetReset: "earliest" } },
    { records: 2, brokerCrashes: 1, lostDisks: 1 },
  )
  const lost = runUntil(model, run(model, oneByOne(model, model.initial, produce), crash, loseDisk))
  const replaced = (state: ClusterState): ClusterState =>
    applyEffect(state, ({ replicas }) => {
      Object.assign(replicas["1/orders-0"]?.log[0] ?? {}, { value: 9 })
    })

  test("must stay once a consumer has read a later one", () => {
    const written = oneByOne(model, lost, produce)
    expect(
      [written, replaced(lost), replaced(written)].map((state) => consumersReadWhatStays.broken(state)),
    ).toMatchObject([null, null, { read: 1, now: 9 }])
  })
})
