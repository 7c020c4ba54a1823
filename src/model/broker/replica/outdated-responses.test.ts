import { describe, expect, test } from "vitest"
import { inSyncReplicasHoldAcknowledgedRecords } from "../../../../properties/kafka/acknowledged-records-survive.ts"
import { consumersReadWhatStays } from "../../../../properties/kafka/consumers-read-what-stays.ts"
import {
  clusterOf,
  controllerOf,
  isOf,
  recordsAt,
  runUntil,
  storedState,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"
import type { ClusterState } from "../../zk-mode/state.ts"

const given = (fetchResponseEpoch: string) => ({
  start: "restarted",
  zookeeper: { servers: 1 },
  kafka: {
    brokers: 3,
    fetchResponseEpoch,
    topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } },
  },
})
const budgets = { preferredElections: 2, sessionExpiries: 1, records: 1, brokerCrashes: 1 }
const late = isOf(2, "HandleFetchResponse")

/**
 * KAFKA-18991: broker 1 leads, and its response tells broker 2 to cut off a record. The response arrives late. In the
 * meantime broker 2 has led again, the record has been committed and read, and broker 1 has become the leader once
 * more.
 */
function lateFetchResponse(fetchResponseEpoch: string) {
  const model = clusterOf(given(fetchResponseEpoch), budgets)
  const elect = (from: ClusterState) =>
    run(model, from, ["ElectPreferredLeader", { broker: controllerOf(from), partition: "orders-0" }])
  const epochOf = (state: ClusterState) => storedState(state, "orders-0")?.leaderEpoch

  const written = runUntil(
    model,
    run(model, model.initial, ["Produce", { client: 1, partition: "orders-0", acks: "1" }]),
    {
      hold: isOf(1, "HandleFetch"),
    },
  )
  expect([1, 2].map((broker) => recordsAt(written, broker, "orders-0"))).toEqual([[], [1]])
  const responded = runUntil(model, elect(written), {
    hold: late,
    until: ({ fetchChannels }) => fetchChannels["broker1>broker2"]?.some((message) => "result" in message) ?? false,
  })
  expect(responded.fetchChannels["broker1>broker2"]).toMatchObject([{ result: { diverging: { endOffset: 0 } } }])

  const committed = runUntil(model, run(model, responded, ["ExpireSession", { client: "broker1" }]), { hold: late })
  expect(storedState(committed, "orders-0")).toMatchObject({ leader: 2, isr: [2, 1] })
  expect([1, 2].map((broker) => recordsAt(committed, broker, "orders-0"))).toEqual([[1], [1]])
  expect(committed.history.consumed["orders-0"]).toHaveLength(1)

  const again = runUntil(model, elect(committed), {
    hold: late,
    until: ({ replicas }) => replicas["2/orders-0"]?.leaderEpoch === (epochOf(committed) ?? 0) + 1,
  })
  const arrived = run(model, again, ["HandleFetchResponse", { follower: 2, leader: 1, partition: "orders-0" }])
  const after = runUntil(model, run(model, arrived, ["CrashBroker", { broker: 1 }]))
  return { arrived, after }
}

describe("the response to a fetch from an earlier leader epoch", () => {
  test("is ignored, even if its offset fits", () => {
    const { arrived, after } = lateFetchResponse("compared")
    expect(recordsAt(arrived, 2, "orders-0")).toEqual([1])
    expect(consumersReadWhatStays.broken(after)).toBeNull()
  })

  test("cuts off a record that was committed and read if epochs are not compared (KAFKA-18991)", () => {
    const { arrived, after } = lateFetchResponse("ignored")
    expect(recordsAt(arrived, 2, "orders-0")).toEqual([])
    expect(consumersReadWhatStays.broken(after)).toMatchObject({ read: 1, now: null })
  })
})

/**
 * KAFKA-7786: broker 2 asks where its epoch ends, and the response is: at offset 0. The response arrives late. In the
 * meantime broker 2 has led again, broker 1 has replicated an acknowledged record, and broker 1 has become the leader once
 * more. With an earlier record, which both replicas have, the response is: at offset 1.
 */
function lateEpochEnd(rules: object, earlierRecords: 0 | 1 = 0) {
  const model = clusterOf(
    {
      start: "restarted",
      zookeeper: { servers: 1 },
      kafka: {
        brokers: 2,
        truncation: "kip320",
        ...rules,
        topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } },
      },
      prompt: ["clients", "zookeeper", "control"],
    },
    { preferredElections: 2, sessionExpiries: 1, records: earlierRecords + 1 },
  )
  const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const
  const start = earlierRecords === 0 ? model.initial : runUntil(model, run(model, model.initial, produce))
  const elect = (from: ClusterState) =>
    run(model, from, ["ElectPreferredLeader", { broker: controllerOf(from), partition: "orders-0" }])
  const late = ({ action, choice }: Step) =>
    action === "HandleOffsetsForLeaderEpochResponse" && (choice as { follower: number }).follower === 2
  const responded = runUntil(model, elect(start), {
    hold: late,
    until: ({ fetchChannels }) =>
      fetchChannels["broker1>broker2"]?.some(({ kind }) => kind === "OffsetsForLeaderEpochResponse") ?? false,
  })
  const away = run(model, responded, ["ExpireSession", { client: "broker1" }])
  const committed = runUntil(model, run(model, away, produce), { hold: late })
  const records = [1, 2].slice(0, earlierRecords + 1)
  expect([1, 2].map((broker) => recordsAt(committed, broker, "orders-0"))).toEqual([records, records])
  expect(committed.history.acknowledged["orders-0"]).toHaveLength(records.length)
  return run(model, elect(committed), [
    "HandleOffsetsForLeaderEpochResponse",
    { follower: 2, leader: 1, partition: "orders-0" },
  ])
}

describe("the end of an epoch, requested in an earlier leader epoch", () => {
  test("is ignored", () => {
    expect(recordsAt(lateEpochEnd({ epochEndResponse: "compared" }), 2, "orders-0")).toEqual([1])
  })

  test("makes the follower cut off an acknowledged record if epochs are not compared (KAFKA-7786)", () => {
    const after = lateEpochEnd({ epochEndResponse: "taken" })
    expect(recordsAt(after, 2, "orders-0")).toEqual([])
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(after)).toMatchObject({ record: 1, broker: 2 })
  })

  test.each(["kip101", "kip279"])("does so under %s too, whose requests name no leader epoch", (truncation) => {
    const after = lateEpochEnd({ truncation, becomeFollower: "otherLeader", epochStart: "onFirstAppend" }, 1)
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(after)).toMatchObject({ record: 2, broker: 2 })
  })
})
