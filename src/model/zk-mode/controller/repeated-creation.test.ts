import { describe, expect, test } from "vitest"
import { bootstrapAnswersAgree } from "../../../../properties/kafka/bootstrap-answers-agree.ts"
import { partitionsComeBack } from "../../../../properties/kafka/while-faults-stay.ts"
import { clusterOf, runUntil, storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../test/helpers/properties/cluster-heals.ts"

/** ZooKeeper creates the state of a new partition. The controller, broker 1, loses the response and connects again. */
function afterLostAnswer(behaviour: Record<string, unknown> = {}) {
  const topics = { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, exists: false } }
  const model = clusterOf(
    { zookeeper: { servers: 1 }, inFlight: "dropped", kafka: { brokers: 2, clients: 0, topics, ...behaviour } },
    { topicsCreated: 1, topicsDeleted: 1, cuts: 1, brokerCrashes: 1 },
  )
  const requested = run(model, model.initial, ["CreateTopic", { broker: 1, topic: "orders", startIndex: 0 }])
  const written = runUntil(model, requested, { until: (state) => storedState(state, "orders-0") != null })
  const link = { from: "zk1", to: "broker1" }
  const cut = run(
    model,
    written,
    ["CutLink", { ...link, inFlight: "dropped" }],
    ["DisconnectFromZooKeeper", { broker: 1 }],
    ["HealLink", link],
    ["ConnectToZooKeeper", { broker: 1, server: 1 }],
  )
  return { model, rest: runUntil(model, cut) }
}

describe("a controller that has lost the answer to the creation of a partition's state", () => {
  test("leaves the partition without a leader", () => {
    const { rest } = afterLostAnswer()
    expect(partitionsComeBack.broken(rest)).toMatchObject({ partition: "orders-0" })
    expect(clusterHeals.broken(rest)).toMatchObject({ what: "a partition without a leader" })
    expect(bootstrapAnswersAgree.broken(rest)).toMatchObject({ expected: { leaders: { "orders-0": "1@0" } } })
  })

  test("can still delete the topic", () => {
    const { model, rest } = afterLostAnswer()
    const deleted = runUntil(model, run(model, rest, ["DeleteTopic", { broker: 1, topic: "orders" }]))
    expect(storedState(deleted, "orders-0")).toBeFalsy()
    expect(clusterHeals.broken(deleted)).toBeNull()
  })

  test("does no harm once another controller is elected", () => {
    const { model, rest } = afterLostAnswer()
    const healed = runUntil(model, run(model, rest, ["CrashBroker", { broker: 1 }]), { healing: true })
    expect(partitionsComeBack.broken(healed)).toBeNull()
    expect(clusterHeals.broken(healed)).toBeNull()
  })

  test("starts the leader if it reads the stored state", () => {
    expect(partitionsComeBack.broken(afterLostAnswer({ repeatedCreation: "recognised" }).rest)).toBeNull()
  })
})
