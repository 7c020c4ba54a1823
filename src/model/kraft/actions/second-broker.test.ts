import { expect, test } from "vitest"
import { acknowledgedRecordsSurvive } from "../../../../properties/kafka/acknowledged-records-survive.ts"
import { ordersPartition, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

const topics = { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 } }
const model = threeReplicas({ cuts: 1, secondBrokers: 1, records: 1 }, { kafka: { topics } })
const second = ["StartSecondBroker", { broker: 1 }] as const

test("the controller refuses a second process while the first one has a session", () => {
  expect({ ...run(model, model.initial, second), budgets: {} }).toEqual({ ...model.initial, budgets: {} })
})

test("a new process takes the id of a fenced broker, and lacks the record that the old one still acknowledges", () => {
  const fenced = runUntil(
    model,
    run(model, model.initial, ["CutLink", { from: "broker1", to: "controller", inFlight: "kept" }]),
  )
  const registered = runUntil(model, run(model, fenced, second))
  const replaced = runUntil(model, run(model, registered, ["ElectPeriodically", { partition: "orders-0" }]))
  expect(ordersPartition(replaced)?.leader).toBe(1)
  const written = runUntil(model, run(model, replaced, ["Produce", { client: 1, partition: "orders-0", acks: "all" }]))
  expect(acknowledgedRecordsSurvive.broken(written)).toMatchObject({ record: 1, broker: 1 })
})
