import { describe, expect, test } from "vitest"
import { inSyncReplicasHoldAcknowledgedRecords } from "../../../../properties/kafka/acknowledged-records-survive.ts"
import { clusterOf, recordsAt, runUntil } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const
const exchange = { follower: 1, leader: 2, partition: "orders-0" }
const asks = ({ action }: { readonly action: string }) => action === "HandleListOffsets"

/**
 * Both brokers of a partition lose power. The leader loses the last of two records, so the follower's log is longer and
 * its fetch is rejected. Before the follower asks where the leader's log ends, the leader appends another record.
 */
function refused(outOfRange: string) {
  const orders = { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 1 }
  const model = clusterOf(
    {
      zookeeper: { servers: 1 },
      kafka: { brokers: 2, clients: 1, topics: { orders }, outOfRange, truncation: "highWatermark" },
      prompt: ["clients", "zookeeper", "control", "checkpoints"],
    },
    { records: 3, brokerCrashes: 2, lostTails: 1 },
  )
  const written = runUntil(model, run(model, runUntil(model, run(model, model.initial, produce)), produce))
  const back = run(
    model,
    written,
    ["CrashBroker", { broker: 1 }],
    ["CrashBroker", { broker: 2 }],
    ["RestartBroker", { broker: 1 }],
    ["RestartBrokerWithoutTail", { broker: 2 }],
    ["ConnectToZooKeeper", { broker: 1, server: 1 }],
    ["ConnectToZooKeeper", { broker: 2, server: 1 }],
    ["ExpireLostSession", { client: "broker2" }],
    ["ExpireLostSession", { client: "broker1" }],
  )
  const outside = runUntil(model, back, { hold: asks })
  const answered = (from: typeof outside) =>
    run(model, from, ["HandleListOffsets", exchange], ["HandleListOffsetsResponse", exchange])
  return { outside, cut: answered(outside), grown: answered(run(model, outside, produce)) }
}

describe("a follower whose offset is out of range", () => {
  test("truncates to the end of its leader's log", () => {
    const { outside, cut } = refused("goesOn")
    expect(outside.replicas["1/orders-0"]).toMatchObject({ fetcher: { state: "outOfRange" }, highWatermark: 2 })
    expect([recordsAt(outside, 1, "orders-0"), recordsAt(outside, 2, "orders-0")]).toEqual([[1, 2], [1]])
    expect(recordsAt(cut, 1, "orders-0")).toEqual([1])
  })

  test("continues if the leader's log has grown to the same end in the meantime", () => {
    const { grown } = refused("goesOn")
    expect(recordsAt(grown, 1, "orders-0")).toEqual([1, 2])
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(grown)).toBeNull()
  })

  test("deleted its log in that case in older versions, with acknowledged records (KAFKA-2143)", () => {
    const { grown } = refused("startsOver")
    expect(recordsAt(grown, 1, "orders-0")).toEqual([])
    expect(inSyncReplicasHoldAcknowledgedRecords.broken(grown)).toMatchObject({ record: 1, broker: 1, isr: [2, 1] })
  })
})
