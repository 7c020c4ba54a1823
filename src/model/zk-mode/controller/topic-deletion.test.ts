import { expect, test } from "vitest"
import { adminDriver } from "../../../../test/helpers/clusters/admin.ts"
import { storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import type { ClusterState } from "../state.ts"

const exists = (state: ClusterState): boolean => "orders" in metadataInZooKeeper(state).topics
const hosts = (state: ClusterState) => [1, 2, 3, 4].filter((broker) => state.replicas[`${broker}/orders-0`])
const moveTo = (...replicas: number[]) => ({ is: "reassign", replicas }) as const
const deletion = { is: "delete" } as const
const { perform, created } = adminDriver()

test.each([
  ["starts", false],
  ["waits", true],
])("if a deletion %s during a reassignment without a leader, the topic stays: %s", (deletionInReassignment, stays) => {
  const driver = adminDriver({ deletionInReassignment })
  expect(exists(driver.perform(driver.created([2]), { kill: 2 }, moveTo(3), deletion, { start: 2 }))).toBe(stays)
})

test("a reassignment outlives its topic, and raises a leader epoch of the next one", () => {
  const gone = perform(created([2]), { kill: 2 }, moveTo(3), deletion, { start: 2 }, { kill: 4 })
  const next = perform(gone, { is: "create", assignment: [[3, 4]], minInsyncReplicas: 1, uncleanElection: false })
  expect(storedState(perform(next, { start: 4 }), "orders-0")).toMatchObject({ leaderEpoch: 1 })
})

test.each([
  ["resumed", [3, 4]],
  ["skipped", []],
])("a reassignment that is %s during a deletion leaves logs on %j", (reassignmentInDeletion, left) => {
  const driver = adminDriver({ reassignmentInDeletion })
  const gone = driver.perform(driver.created([2, 3]), { kill: 2 }, moveTo(2, 4), deletion, { start: 2 })
  expect([exists(gone), hosts(gone)]).toEqual([false, left])
})

test("a replica that came back while it was still in the ISR is deleted only by the next controller", () => {
  const back = perform(created([2]), { kill: 2 }, moveTo(3), { is: "elect-unclean" }, moveTo(4), moveTo(3))
  expect(storedState(perform(back, { kill: 3 }), "orders-0")?.leader).toBe(3)
  const held = perform(back, deletion)
  expect([exists(held), exists(perform(held, { kill: 1 }))]).toEqual([true, false])
})

test("a topic has no leader once its deletion has begun, also after a failover", () => {
  const begun = perform(created([2, 3]), { kill: 3 }, deletion)
  expect(storedState(begun, "orders-0")).toMatchObject({ leader: null, leaderEpoch: 2, isr: [2] })
  expect(perform(begun, { kill: 1 }).replicas["2/orders-0"]).toMatchObject({ leader: null, log: [] })
})

test("only the start of one of its brokers releases a deletion that a new controller holds", () => {
  const held = perform(created([2, 3]), { kill: 3 }, deletion, { kill: 1 }, { start: 1 })
  expect(hosts(held)).toEqual([2, 3])
  expect(exists(perform(held, { start: 3 }))).toBe(false)
})

test.each([
  ["kept", true],
  ["dropped", false],
])("if the hold of a completed deletion is %s, the next topic of that name stays: %s", (deletionHold, stays) => {
  const driver = adminDriver({ deletionHold })
  const gone = driver.perform(driver.created([2, 3]), { kill: 3 }, deletion, { kill: 2 }, { start: 3 }, { start: 2 })
  const creation = { is: "create", assignment: [[2, 3]], minInsyncReplicas: 1, uncleanElection: false } as const
  expect([exists(gone), exists(driver.perform(gone, creation, deletion))]).toEqual([false, stays])
})
