import { expect, test } from "vitest"
import { adminDriver } from "../../../test/helpers/clusters/admin.ts"
import { storedState } from "../../../test/helpers/clusters/cluster.ts"
import type { AdminRequest } from "../broker/requests.ts"
import { metadataInZooKeeper } from "./metadata-in-zookeeper.ts"

const { ask, perform, created } = adminDriver()
const partition = "orders-0"
const healthy = created([2, 3])
const leaderless = perform(created([2]), { kill: 2 })
const moving = perform(leaderless, { is: "reassign", replicas: [3] })
const deleted = perform(healthy, { is: "delete" })
const states = { healthy, leaderless, moving, deleted, deleting: perform(leaderless, { is: "delete" }) }
const settings = { minInsyncReplicas: 1, uncleanElection: false }

test.each<[keyof typeof states, AdminRequest, string]>([
  ["healthy", { is: "reassign", replicas: [] }, "INVALID_REPLICA_ASSIGNMENT"],
  ["healthy", { is: "reassign", replicas: [1, 1] }, "INVALID_REPLICA_ASSIGNMENT"],
  ["healthy", { is: "reassign", replicas: [9] }, "INVALID_REPLICA_ASSIGNMENT"],
  ["healthy", { is: "reassign", partition: 1, replicas: [1] }, "UNKNOWN_TOPIC_OR_PARTITION"],
  ["healthy", { is: "cancel" }, "NO_REASSIGNMENT_IN_PROGRESS"],
  ["healthy", { is: "elect-preferred" }, "ELECTION_NOT_NEEDED"],
  ["healthy", { is: "elect-unclean" }, "ELECTION_NOT_NEEDED"],
  ["healthy", { is: "add-partition", replicas: [1] }, "INVALID_REPLICA_ASSIGNMENT"],
  ["healthy", { is: "create", assignment: [[1]], ...settings }, "TOPIC_ALREADY_EXISTS"],
  ["leaderless", { is: "elect-preferred" }, "PREFERRED_LEADER_NOT_AVAILABLE"],
  ["leaderless", { is: "elect-unclean" }, "ELIGIBLE_LEADERS_NOT_AVAILABLE"],
  ["moving", { is: "add-partition" }, "REASSIGNMENT_IN_PROGRESS"],
  ["deleting", { is: "add-partition" }, "INVALID_TOPIC_EXCEPTION"],
  ["deleting", { is: "create", assignment: [[1]], ...settings }, "TOPIC_ALREADY_EXISTS"],
  ["deleted", { is: "delete" }, "UNKNOWN_TOPIC_OR_PARTITION"],
  ["deleted", { is: "configure", minInsyncReplicas: 2 }, "UNKNOWN_TOPIC_OR_PARTITION"],
  ["deleted", { is: "create", assignment: [[1], [1, 2]], ...settings }, "INVALID_REPLICA_ASSIGNMENT"],
])("a %s topic refuses %j with %s", (name, request, answer) => {
  const refused = ask(states[name], request)
  expect(refused.answer).toBe(answer)
  expect(metadataInZooKeeper(refused.state)).toEqual(metadataInZooKeeper(states[name]))
})

test.each([[[2, 3, 1]], [[3]], [[1, 4]]])("a partition gets the replicas %j", (replicas) => {
  const { state, answer } = ask(healthy, { is: "reassign", replicas })
  expect(answer).toBe("NONE")
  expect(metadataInZooKeeper(state).topics.orders?.assignment).toEqual([replicas])
  expect(storedState(state, partition)?.isr.toSorted()).toEqual(replicas.toSorted())
})

test("a new partition is added, and the answer times out while an old one has no leader", () => {
  expect(ask(healthy, { is: "add-partition" }).answer).toBe("NONE")
  const { state, answer } = ask(leaderless, { is: "add-partition" })
  expect(answer).toBe("REQUEST_TIMED_OUT")
  expect(metadataInZooKeeper(state).topics.orders?.assignment).toHaveLength(2)
})

test("the answer to a deletion waits neither for a reassignment nor for a dead replica", () => {
  expect([moving, leaderless].map((state) => ask(state, { is: "delete" }).answer)).toEqual(["NONE", "NONE"])
})

test("a change of one setting keeps the other, and unclean elections can be forbidden again", () => {
  const allowed = perform(
    healthy,
    { is: "configure", uncleanElection: true },
    { is: "configure", minInsyncReplicas: 2 },
  )
  const failures = [{ kill: 3 }, { kill: 2 }, { start: 3 }]
  expect(storedState(perform(allowed, ...failures), partition)?.leader).toBe(3)
  const forbidden = perform(allowed, { is: "configure", uncleanElection: false }, ...failures)
  expect(storedState(forbidden, partition)?.leader).toBeNull()
  expect(metadataInZooKeeper(forbidden).topics.orders?.minInsyncReplicas).toBe(2)
})

test("the brokers of a new topic use its own min.insync.replicas", () => {
  const state = perform(deleted, { is: "create", assignment: [[2, 3]], ...settings, minInsyncReplicas: 2 })
  expect([2, 3].map((broker) => state.brokers[broker]?.minInsyncReplicas.orders)).toEqual([2, 2])
})
