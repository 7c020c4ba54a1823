import { describe, expect, test } from "vitest"
import { inSyncReplicasHoldAcknowledgedRecords } from "../../../../properties/kafka/acknowledged-records-survive.ts"
import { replicasAgree } from "../../../../properties/kafka/replicas-agree.ts"
import {
  clusterOf,
  controllerOf,
  isOf,
  recordsAt,
  runUntil,
  threeReplicas,
} from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { ClusterState } from "../../zk-mode/state.ts"

const produce = (acks: string) => ["Produce", { client: 1, partition: "orders-0", acks }] as const
const elect = (state: ClusterState) =>
  ["ElectPreferredLeader", { broker: controllerOf(state), partition: "orders-0" }] as const

/**
 * Broker 2 is the leader and has a record that no follower has replicated. Then broker 1 becomes the leader, and its
 * response makes broker 2 truncate.
 */
function divergingFetch(divergingFetch: string) {
  const model = clusterOf(
    { ...threeReplicas({ divergingFetch }), start: "restarted" },
    { records: 1, preferredElections: 1 },
  )
  const alone = runUntil(model, run(model, model.initial, produce("1")), {
    hold: ({ action }) => action === "HandleFetch",
  })
  expect(recordsAt(alone, 2, "orders-0")).toEqual([1])
  return runUntil(model, run(model, alone, elect(alone)), {
    hold: isOf(2, "HandleFetchResponse"),
    until: ({ fetchChannels }) => fetchChannels["broker1>broker2"]?.some((message) => "result" in message) ?? false,
  })
}

describe("the log end of a follower that must truncate", () => {
  test("stays unknown to the leader", () => {
    expect(divergingFetch("ignored").replicas["1/orders-0"]?.leadership?.followers[2]).toBeNull()
  })

  test("included the record that it must cut off (KAFKA-13141)", () => {
    expect(divergingFetch("counted").replicas["1/orders-0"]?.leadership?.followers[2]).toBe(1)
  })
})

/**
 * Broker 1 was replaced as the leader without knowing it, and has appended a record. It returns to a leader that has
 * committed another one.
 */
function divergingResponse(divergingResponse: string) {
  const model = clusterOf(
    {
      ...threeReplicas({
        brokers: 2,
        divergingResponse,
        topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } },
      }),
      prompt: ["clients", "zookeeper", "control"],
    },
    { sessionExpiries: 1, records: 2 },
  )
  const exchange = { follower: 1, leader: 2, partition: "orders-0" }
  const responded = run(
    model,
    model.initial,
    ["ExpireSession", { client: "broker1" }],
    produce("all"),
    ["ConnectToZooKeeper", { broker: 1, server: 1 }],
    ["RequestMetadata", { broker: 2, client: 1 }],
    produce("all"),
    ["HandleFetch", exchange],
    ["HandleFetchResponse", exchange],
  )
  return { model, responded }
}

describe("a follower that must truncate, with a leader whose high watermark is higher", () => {
  test("truncates before it takes over the high watermark", () => {
    const { responded } = divergingResponse("truncates")
    expect(responded.replicas["1/orders-0"]).toMatchObject({
      log: [],
      highWatermark: 0,
      fetcher: { state: "fetching" },
    })
    expect(replicasAgree.broken(responded)).toBeNull()
  })

  test("took over the high watermark first in older versions (KAFKA-14704)", () => {
    const { model, responded } = divergingResponse("highWatermarkFirst")
    expect(responded.replicas["1/orders-0"]).toMatchObject({ log: [{ value: 1 }], highWatermark: 1 })
    expect(replicasAgree.broken(responded)).toMatchObject({ offset: 0 })
    const truncated = run(model, responded, ["TruncateDiverged", { follower: 1, partition: "orders-0" }])
    expect(truncated.replicas["1/orders-0"]).toMatchObject({
      log: [],
      highWatermark: 0,
      fetcher: { state: "fetching" },
    })
    expect(recordsAt(runUntil(model, truncated), 1, "orders-0")).toEqual([2])
  })
})

/**
 * Broker 2 leads, then broker 3, and then broker 2 again. In between broker 2 has truncated a record that broker 1 had
 * copied from it. Broker 1 had no session all this time. When it returns, it is told to follow a leader that it knows
 * already.
 */
function missedEpoch(becomeFollower: string) {
  const model = clusterOf(
    {
      ...threeReplicas({
        truncation: "kip279",
        becomeFollower,
        isrChange: "zooKeeper",
        topics: { orders: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, startIndex: 1 } },
      }),
      prompt: ["clients", "zookeeper", "control", "fetches"],
    },
    { sessionExpiries: 2, records: 2, preferredElections: 1 },
  )
  const away = run(
    model,
    model.initial,
    ["ExpireSession", { client: "broker1" }],
    ["ExpireSession", { client: "broker2" }],
    produce("all"),
    ["ConnectToZooKeeper", { broker: 2, server: 1 }],
    ["RequestMetadata", { broker: 2, client: 1 }],
    produce("all"),
  )
  expect([1, 2, 3].map((broker) => recordsAt(away, broker, "orders-0"))).toEqual([[1], [2], [2]])
  return run(model, away, elect(away), ["ConnectToZooKeeper", { broker: 1, server: 1 }])
}

describe("a follower that learns of a new epoch of the same leader", () => {
  test.each(["eachEpoch", "missedEpoch"])("truncates if it has missed an epoch (%s)", (becomeFollower) => {
    const back = missedEpoch(becomeFollower)
    expect(recordsAt(back, 1, "orders-0")).toEqual([2])
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(back)).toBeNull()
  })

  test("continued without an acknowledged record in older versions (KAFKA-7164)", () => {
    const back = missedEpoch("otherLeader")
    expect(recordsAt(back, 1, "orders-0")).toEqual([1])
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(back)).toMatchObject({ record: 2, broker: 1 })
  })
})

/**
 * Broker 2 has an acknowledged record. Broker 1 leads in between and appends another one. Then broker 2 leads again,
 * and appends nothing.
 */
function unknownEpoch(epochStart: string) {
  const model = clusterOf(
    {
      ...threeReplicas({
        brokers: 2,
        truncation: "kip279",
        epochStart,
        topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } },
      }),
      start: "restarted",
      prompt: ["clients", "zookeeper", "control", "fetchResponses", "checkpoints"],
    },
    { records: 3, preferredElections: 2, reassignments: 1 },
  )
  const fetch = ["HandleFetch", { follower: 1, leader: 2, partition: "orders-0" }] as const
  const written = run(model, model.initial, produce("all"), fetch, fetch, produce("all"))
  const between = run(model, written, elect(written), ["RequestMetadata", { broker: 1, client: 1 }], produce("all"))
  expect(recordsAt(between, 1, "orders-0")).toEqual([1, 3])
  const controller = controllerOf(between)
  const reversed = run(model, between, ["ReverseReplicas", { broker: controller, partition: "orders-0" }])
  return run(model, reversed, elect(reversed))
}

describe("a follower that asks about an epoch that its leader does not have", () => {
  test("learns where the leader's own epoch starts, and keeps the acknowledged record", () => {
    const requested = unknownEpoch("onElection")
    expect(recordsAt(requested, 1, "orders-0")).toEqual([1])
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(requested)).toBeNull()
  })

  test("got no answer in older versions, and truncated to its high watermark (KAFKA-7415)", () => {
    const requested = unknownEpoch("onFirstAppend")
    expect(recordsAt(requested, 1, "orders-0")).toEqual([])
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(requested)).toMatchObject({ record: 1, broker: 1 })
  })
})
