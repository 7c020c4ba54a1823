import { expect, test } from "vitest"
import { consumersNoticeTruncation } from "../../../../properties/kafka/consumers-notice-truncation.ts"
import { readsOf, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Step } from "../../../engine/index.ts"
import type { KraftCluster } from "../../kraft/state.ts"

const partition = "orders-0"
const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } }
const produce = ["Produce", { client: 1, partition, acks: "1" }] as const
const steps = [
  produce,
  ["CrashBroker", { broker: 1 }],
  produce,
  ["RestartBroker", { broker: 1 }],
  ["CrashBroker", { broker: 2 }],
  ["ElectUncleanLeader", { partition }],
  produce,
] as const

/** Nothing is replicated. The consumer reads record 2 at offset 0, where the returning leader has record 1. */
function replaced(behaviour: object): KraftCluster {
  const budgets = { records: 3, brokerCrashes: 2, uncleanElections: 1 }
  const model = threeReplicas(budgets, { kafka: { brokers: 2, topics, ...behaviour } })
  return steps.reduce(
    (state, step) => runUntil(model, run(model, state, step), ({ action }) => action === "HandleFetch"),
    model.initial,
  )
}

test("a consumer accepts the end of an older epoch, and misses the truncation", () => {
  expect(consumersNoticeTruncation.broken(replaced({}))).toMatchObject({ offset: 1, record: 3 })
})

test.each([
  ["earliest", [2, 1, 3]],
  ["latest", [2, 3]],
])("with the fix, it resets to the %s offset", (offsetReset, read) => {
  const state = replaced({ olderEpochEnd: "resets", offsetReset })
  expect(state.history.consumed[partition]?.map(({ value }) => value)).toEqual(read)
  expect(consumersNoticeTruncation.broken(state)).toBeNull()
})

test("a consumer that learns of an unclean election before the new leader validates before it fetches", () => {
  const model = threeReplicas(
    { records: 1, brokerCrashes: 1, slowFollowers: 1, uncleanElections: 1 },
    { kafka: { topics } },
  )
  const faults = [
    produce,
    ["ShrinkIsrOfSlowFollower", { leader: 1, follower: 2, partition }],
    ["CrashBroker", { broker: 1 }],
  ] as const
  const offline = faults.reduce(
    (state, step) => runUntil(model, run(model, state, step), ({ action }) => action === "HandleFetch"),
    model.initial,
  )
  const isHeld = (step: Step): boolean => readsOf(2)(step) || ["Consume", "ValidatePosition"].includes(step.action)
  const elected = runUntil(model, run(model, offline, ["ElectUncleanLeader", { partition }]), isHeld)
  expect(canRun(model, elected, "Consume", { client: 1, partition })).toBe(false)
  expect(canRun(model, elected, "ValidatePosition", { client: 1, partition })).toBe(true)
  expect(runUntil(model, elected).clients.client1?.positions).toEqual({ [partition]: 0 })
})
