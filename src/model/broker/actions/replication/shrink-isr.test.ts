import { expect, test } from "vitest"
import { runUntil, threeReplicas } from "../../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import { metadataInLog } from "../../../kraft/index.ts"
import type { Rules } from "../../../rules.ts"

const partition = "orders-0"

/** The leader has a record that the crashed followers lack. The controller has not fenced them. */
function afterCrashes(brokers: number[], kraft = {}, rules: Rules = {}) {
  const model = threeReplicas({ records: 1, brokerCrashes: 2, slowFollowers: 1, lostDisks: 1 }, { kraft }, rules)
  const crashes = brokers.map((broker) => ["CrashBroker", { broker }] as const)
  const sent = run(model, model.initial, ...crashes, ["Produce", { client: 1, partition, acks: "1" }])
  return { model, state: runUntil(model, sent, ({ action }) => action !== "HandleProduce") }
}

test.each([
  ["ShrinkIsrJointly", [2, 3]],
  ["ShrinkIsr", [3]],
])("followers that leave by %s give the ELR %j", (shrink, elr) => {
  const { model, state } = afterCrashes([2, 3])
  const allowed = [shrink, "HandleAlterPartition", "CommitMetadata", "HandleAlterPartitionResponse"]
  const shrunk = runUntil(model, state, ({ action }) => !allowed.includes(action))
  expect(metadataInLog(shrunk).partitions).toMatchObject([{ isr: [1], elr }])
})

test.each([
  ["one follower", [2], {}],
  ["a cluster without an ELR", [2, 3], { eligibleLeaderReplicas: "off" }],
])("there is no joint change for %s", (_, brokers, kraft) => {
  const { model, state } = afterCrashes(brokers, kraft)
  expect(canRun(model, state, "ShrinkIsr", { leader: 1, follower: 2, partition })).toBe(true)
  expect(canRun(model, state, "ShrinkIsrJointly", { leader: 1, partition })).toBe(false)
})

const second = { leader: 1, follower: 2, partition }

test("leaveIsr can keep min.insync.replicas while two followers lag at once", () => {
  const { model, state } = afterCrashes(
    [2, 3],
    {},
    { leaveIsr: (input, original) => original(input) && input.isr.length > input.minInsyncReplicas },
  )
  const shrunk = runUntil(model, state, ({ action }) => !/^ShrinkIsr|AlterPartition|CommitMetadata/.test(action))
  expect(canRun(model, state, "ShrinkIsrJointly", { leader: 1, partition })).toBe(false)
  expect(metadataInLog(shrunk).partitions).toMatchObject([{ isr: [1, 3] }])
})

test("leaveIsr can keep a follower while its fetch is pending", () => {
  const { model, state } = afterCrashes(
    [],
    {},
    { leaveIsr: (input, original) => original(input) && !input.hasPendingFetch },
  )
  expect(canRun(model, state, "ShrinkIsrOfSlowFollower", second)).toBe(false)
  const served = runUntil(model, state, ({ action }) => action !== "HandleFetch")
  expect(canRun(model, served, "ShrinkIsrOfSlowFollower", second)).toBe(true)
})

test("a healthy follower that leaveIsr removes early needs no fault, and does not count as failed", () => {
  const { model, state } = afterCrashes(
    [],
    { eligibleLeaderReplicas: "off" },
    { leaveIsr: (input, original) => original({ ...input, isLagTimeExceeded: true }) },
  )
  expect(run(model, state, ["ShrinkIsr", second]).history.failedBrokers).toBeUndefined()
  expect(run(model, state, ["ShrinkIsrOfSlowFollower", second]).history.failedBrokers).toEqual([2])
})
