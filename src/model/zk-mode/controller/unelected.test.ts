import { describe, expect, test } from "vitest"
import { adminDriver } from "../../../../test/helpers/clusters/admin.ts"
import { storedState } from "../../../../test/helpers/clusters/cluster.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import type { ClusterState } from "../state.ts"

const { perform, created } = adminDriver()
const leaderIn = (state: ClusterState) => storedState(state, "orders-0")?.leader
const replicasIn = (state: ClusterState) => metadataInZooKeeper(state).topics.orders?.assignment[0]
const moveTo = (...replicas: number[]) => ({ is: "reassign", replicas }) as const

describe("a topic with unclean elections moves away from its dead broker", () => {
  const moving = perform(created([2], true), { kill: 4 }, { kill: 2 }, moveTo(3))

  test("the new replica is not elected, so the old one can still return", () => {
    expect(leaderIn(moving)).toBeNull()
    const old = adminDriver({ leaderlessReassignment: "elects" })
    expect(leaderIn(old.perform(old.created([2], true), { kill: 2 }, moveTo(3)))).toBe(3)
  })

  test.each([{ start: 4 }, { is: "configure", minInsyncReplicas: 2 }, { is: "elect-unclean" }] as const)(
    "%j elects it, and the reassignment ends only when the ISR changes",
    (event) => {
      const elected = perform(moving, event)
      expect([leaderIn(elected), replicasIn(elected)]).toEqual([3, [3, 2]])
      expect(replicasIn(perform(elected, { start: 2 }))).toEqual([3])
    },
  )
})

test("before 2.7 an election ends a reassignment", () => {
  const old = adminDriver({ endAtElection: "noticed" })
  expect(replicasIn(old.perform(old.created([2]), { kill: 2 }, moveTo(3), { is: "elect-unclean" }))).toEqual([3])
})

test("a leader that a second reassignment removes is replaced when a broker fails, and not when one starts", () => {
  const led = perform(created([1, 2]), { kill: 2 }, moveTo(3, 2), { is: "elect-preferred" })
  const removed = perform(led, moveTo(4, 2), { start: 2 })
  expect(storedState(removed, "orders-0")).toMatchObject({ leader: null, isr: [1] })
  expect(replicasIn(perform(removed, { kill: 3 }))).toEqual([4, 2])
})

test("a partition that never had a leader gets its first one at the next failure, and not by a reassignment", () => {
  const moving = perform(created([4]), { is: "delete" }, { kill: 4 })
  const create = { is: "create", assignment: [[4]], minInsyncReplicas: 1, uncleanElection: false } as const
  const stateless = perform(moving, create, moveTo(2))
  expect([leaderIn(stateless), replicasIn(stateless)]).toEqual([undefined, [2, 4]])
  expect(leaderIn(perform(stateless, { kill: 3 }))).toBe(2)
})

test("a running broker that is the whole ISR and no replica prevents an unclean election", () => {
  const led = perform(created([2]), { kill: 2 }, moveTo(3), { is: "elect-unclean" })
  const cancelled = perform(led, { is: "cancel" }, { start: 2 }, { is: "elect-unclean" })
  expect(storedState(cancelled, "orders-0")).toMatchObject({ leader: null, isr: [3] })
  expect(leaderIn(perform(cancelled, { kill: 3 }, { is: "elect-unclean" }))).toBe(2)
})
