import { describe, expect, test } from "vitest"
import { consumersSkipNothing } from "../../../../properties/kafka/consumers-skip-nothing.ts"
import { clusterOf, runUntil } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

const added = { client: 1, partition: "orders-1" }
const produce = ["Produce", { ...added, acks: "all" }] as const
const step = { action: "Consume", choice: added }

/** The client knows a partition that was added to its topic, and has not read from it yet. */
function expanded(offsetReset: string) {
  const orders = { partitions: 1, expandsTo: 2, replicationFactor: 1, minInsyncReplicas: 1 }
  const model = clusterOf(
    {
      zookeeper: { servers: 1 },
      kafka: { brokers: 1, offsetReset, topics: { orders } },
      prompt: ["clients", "zookeeper", "control", "checkpoints"],
    },
    { records: 2, topicsExpanded: 1 },
  )
  const state = runUntil(model, run(model, model.initial, ["ExpandTopic", { broker: 1, topic: "orders" }]), {
    hold: ({ action }) => action === "Consume",
  })
  expect(state.clients.client1?.metadata?.partitions["orders-1"]?.leader).toBe(1)
  return { model, state }
}

describe("a consumer that hears of a new partition", () => {
  test("skips what was written there before it asked for the latest offset", () => {
    const { model, state } = expanded("latest")
    const written = run(model, state, produce)
    const started = run(model, written, ["Consume", added])
    expect(started.clients.client1?.positions).toEqual({ "orders-0": 0, "orders-1": 1 })
    expect(consumersSkipNothing.broken(written, started, step)).toMatchObject({ offset: 0, record: 1, position: 1 })
    const after = runUntil(model, run(model, started, produce))
    expect(after.history.consumed["orders-1"]).toMatchObject([{ offset: 1, value: 2 }])
  })

  test("reads everything if it asks before anybody writes", () => {
    const { model, state } = expanded("latest")
    const started = run(model, state, ["Consume", added])
    expect(consumersSkipNothing.broken(state, started, step)).toBeNull()
    const after = runUntil(model, run(model, started, produce))
    expect(after.history.consumed["orders-1"]).toMatchObject([{ offset: 0, value: 1 }])
  })

  test("reads everything with auto.offset.reset=earliest", () => {
    const { model, state } = expanded("earliest")
    const after = runUntil(model, run(model, state, produce))
    expect(after.history.consumed["orders-1"]).toMatchObject([{ offset: 0, value: 1 }])
  })
})
