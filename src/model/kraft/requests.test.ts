import { expect, test } from "vitest"
import { administered } from "../../../test/helpers/clusters/kraft-admin.ts"
import type { AdminRequest } from "../broker/requests.ts"

const reassign = (...replicas: number[]): AdminRequest => ({ is: "reassign", replicas })
const create = (...assignment: number[][]): AdminRequest => ({
  is: "create",
  assignment,
  minInsyncReplicas: 1,
  uncleanElection: false,
})

test.each<[AdminRequest, string]>([
  [reassign(), "INVALID_REPLICA_ASSIGNMENT"],
  [reassign(1, 1), "INVALID_REPLICA_ASSIGNMENT"],
  [reassign(1, 9), "INVALID_REPLICA_ASSIGNMENT"],
  [reassign(1, 2), "NONE"],
  [{ is: "reassign", partition: 1, replicas: [1] }, "UNKNOWN_TOPIC_OR_PARTITION"],
  [{ is: "cancel" }, "NO_REASSIGNMENT_IN_PROGRESS"],
  [{ is: "elect-preferred" }, "ELECTION_NOT_NEEDED"],
  [{ is: "elect-unclean" }, "ELECTION_NOT_NEEDED"],
  [{ is: "configure", minInsyncReplicas: 0 }, "INVALID_CONFIG"],
  [{ is: "configure", minInsyncReplicas: 1 }, "NONE"],
  [{ is: "add-partition", replicas: [3] }, "INVALID_REPLICA_ASSIGNMENT"],
  [create([1]), "TOPIC_ALREADY_EXISTS"],
])("%j changes nothing, and gets %s", (request, answer) => {
  const cluster = administered([1, 2])
  expect(cluster.ask(request)).toMatchObject({ answer, state: cluster.state })
})

test("a deleted topic is unknown, and a new one needs an active broker for each partition", () => {
  const deleted = administered([1]).ask({ is: "delete" }).kill(3)
  expect(deleted.ask({ is: "delete" }).answer).toBe("UNKNOWN_TOPIC_OR_PARTITION")
  expect(deleted.ask(create([1], [3])).answer).toBe("INVALID_REPLICA_ASSIGNMENT")
  expect(deleted.ask(create([3, 1])).partition()).toMatchObject({ leader: 1, isr: [1] })
})

test("an election fails while its candidates are dead", () => {
  expect(administered([1, 2]).kill(1).ask({ is: "elect-preferred" }).answer).toBe("PREFERRED_LEADER_NOT_AVAILABLE")
  expect(administered([1]).kill(1).ask({ is: "elect-unclean" }).answer).toBe("ELIGIBLE_LEADERS_NOT_AVAILABLE")
})

test("a reassignment to a fenced broker waits for it", () => {
  const waiting = administered([1]).kill(2).ask(reassign(2))
  expect(waiting.partition()).toMatchObject({ replicas: [2, 1], adding: [2] })
  expect(waiting.does("RestartBroker", { broker: 2 }).partition()).toMatchObject({ replicas: [2], leader: 2 })
})

test("a step of a trace can name any replicas", () => {
  const after = administered([1]).does("ReassignPartition", { partition: "orders-0", replicas: [3, 2] })
  expect(after.partition()).toMatchObject({ replicas: [3, 2], leader: 3 })
})

test("an added partition gets a replica on a fenced broker if the others are too few", () => {
  const added = administered([1, 2, 3]).kill(2).ask({ is: "add-partition" }).partition(1)
  expect([added?.replicas.at(-1), added?.isr.toSorted()]).toEqual([2, [1, 3]])
})

test("the replicas of partition 0 cap min.insync.replicas for all partitions", () => {
  const two = administered([1, 2], { minInsyncReplicas: 2 }).ask({ is: "add-partition", replicas: [1, 2] })
  expect(two.kill(2).partition(1)?.elr).toEqual([2])
  expect(two.ask(reassign(1)).kill(2).partition(1)?.elr).toEqual([])
})

test("a reassignment causes no unclean election, but the controller's timer does", () => {
  const moving = administered([2], { uncleanElection: true }).kill(2).ask(reassign(1))
  expect(moving.partition()?.leader).toBeNull()
  expect(moving.does("ElectPeriodically", { partition: "orders-0" }).partition()?.leader).toBe(1)
})

test("only a topic that allows unclean elections can cancel a reassignment that leaves no ISR", () => {
  const elected = administered([2]).kill(2).ask(reassign(1)).ask({ is: "elect-unclean" })
  expect(elected.ask({ is: "cancel" }).answer).toBe("INVALID_REPLICA_ASSIGNMENT")
  const cancelled = elected.ask({ is: "configure", uncleanElection: true }).ask({ is: "cancel" })
  expect(cancelled.partition()).toMatchObject({ replicas: [2], isr: [2], leader: null })
})

test.each([
  ["cleared", null],
  ["kept", 2],
])("a new min.insync.replicas while there is no leader: the last one is %s", (lastLeaderOnMinIsrChange, leader) => {
  const down = administered([2], {}, { kraft: { lastLeaderOnMinIsrChange } }).kill(2)
  const changed = down.ask({ is: "configure", minInsyncReplicas: 2 })
  expect(changed.partition()?.partitionEpoch).toBe((down.partition()?.partitionEpoch ?? 0) + 1)
  expect(changed.does("RestartBroker", { broker: 2 }).partition()?.leader).toBe(leader)
})

test.each([
  ["tracked", "UNKNOWN_SERVER_ERROR", null],
  ["untracked", "NONE", 2],
])("a request that would elect a broker which is no replica yet: %s", (replicaDirectories, answer, leader) => {
  const moved = administered([2], { minInsyncReplicas: 2 }, { kraft: { replicaDirectories } }).ask(reassign(1))
  const back = moved.kill(1).ask(reassign(2))
  expect([back.answer, back.partition()?.leader]).toEqual([answer, leader])
})

test.each([
  ["atNextChange", 0],
  ["atOnce", 1],
])("a lower min.insync.replicas commits a record that has waited: %s", (lowerMinIsr, highWatermark) => {
  const alone = administered([1, 2], { minInsyncReplicas: 2 }, { kafka: { lowerMinIsr } }).kill(2)
  const written = alone.does("Produce", { client: 1, partition: "orders-0", acks: "1" })
  const { state } = written.ask({ is: "configure", minInsyncReplicas: 1 })
  expect(state.replicas["1/orders-0"]).toMatchObject({ log: [{ value: 1 }], highWatermark })
})
