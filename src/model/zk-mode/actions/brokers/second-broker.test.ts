import { expect, test } from "vitest"
import { acknowledgedRecordsSurvive } from "../../../../../properties/kafka/acknowledged-records-survive.ts"
import { epochsNeverFall } from "../../../../../properties/kafka/epochs-never-fall.ts"
import { clusterOf, recordsAt, runUntil } from "../../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import { buildTimeline } from "../../../../formats/trace/timeline.ts"
import { newBroker } from "../../../broker/index.ts"
import { authoritativeTree } from "../../../zookeeper/index.ts"

const withReplicas = (replicationFactor: number) =>
  clusterOf(
    {
      zookeeper: { servers: 1 },
      kafka: { brokers: 2, clients: 2, topics: { orders: { replicationFactor, minInsyncReplicas: 1, startIndex: 1 } } },
      prompt: ["clients", "zookeeper", "control", "checkpoints"],
    },
    { cuts: 1, brokerCrashes: 1, secondBrokers: 1, records: 2 },
  )
const model = withReplicas(1)
const expiry = ["ExpireLostSession", { client: "broker2" }] as const
const replacing = [
  ["CutLink", { from: "broker2", to: "zk1", inFlight: "kept" }],
  expiry,
  ["StartSecondBroker", { broker: 2 }],
] as const
const produce = (client: number) => ["Produce", { client, partition: "orders-0", acks: "all" }] as const
const leave = (client: number) => ["LeaveReplacedBroker", { broker: 2, client }] as const
const replaced = run(model, model.initial, ...replacing)

test("a new process takes a free id, and lacks the record that the old one still acknowledges", () => {
  expect(acknowledgedRecordsSurvive.broken(replaced)).toBeNull()
  expect(acknowledgedRecordsSurvive.broken(run(model, replaced, produce(1)))).toMatchObject({ record: 1, broker: 2 })
})

test("each client uses the new process once its own connection has closed", () => {
  const written = run(model, replaced, leave(1), produce(1), produce(2))
  expect(recordsAt(written, 2, "orders-0")).toEqual([1])
  expect(written.history.acknowledged["orders-0"]?.map(({ offset }) => offset)).toEqual([0, 0])
  expect(canRun(model, written, ...leave(1))).toBe(false)
  expect(run(model, written, leave(2)).replaced).toEqual([])
})

test("an old leader with another broker in its ISR acknowledges nothing", () => {
  const two = withReplicas(2)
  const written = runUntil(two, run(two, two.initial, ...replacing, produce(1)))
  expect(written.replaced?.[0]?.replicas["2/orders-0"]?.log).toHaveLength(1)
  expect(written.history.acknowledged).toEqual({})
})

test("the new process starts without the epochs of the old one, and no property treats that as a fall", () => {
  const expired = run(model, model.initial, replacing[0], expiry)
  const after = run(model, expired, ["StartSecondBroker", { broker: 2 }])
  const forgetful = { ...after, brokers: { ...after.brokers, 2: newBroker() } }
  const stepOf = (broker: number) => ({ action: "StartSecondBroker", choice: { broker } })
  expect(epochsNeverFall.broken(expired, forgetful, stepOf(2))).toBeNull()
  expect(epochsNeverFall.broken(expired, forgetful, stepOf(1))).toMatchObject({ broker: 2 })
})

test("a broker that has stopped gets no second process", () => {
  const stopped = run(model, model.initial, ["CrashBroker", { broker: 2 }], expiry)
  expect(canRun(model, stopped, "StartSecondBroker", { broker: 2 })).toBe(false)
})

test("the story tells the two processes apart", () => {
  const steps = [produce(1), ...replacing, produce(1), leave(1)].map(([action, choice]) => ({ action, choice }))
  const told = JSON.stringify(buildTimeline(model, { steps, where: {} }))
  expect(told).toContain("old broker 2 appends r2")
  expect(told).toContain("client 1 loses its connection to old broker 2")
  expect(told).not.toContain("deletes its replica")
})

test("an id is free as soon as ZooKeeper's leader has proposed the end of its session", () => {
  const given = { zookeeper: { servers: 3, grain: "zab" }, kafka: { brokers: 3, clients: 0 } }
  const finer = clusterOf(given, { sessionExpiries: 1, secondBrokers: 1 })
  const started = run(
    finer,
    finer.initial,
    ["ExpireSession", { client: "broker2" }],
    ["StartSecondBroker", { broker: 2 }],
  )
  const { nodes } = authoritativeTree(runUntil(finer, started, { healing: true }))
  expect(nodes["/brokers/ids/2"]?.ephemeralOwner).toEqual(expect.any(Number))
})
