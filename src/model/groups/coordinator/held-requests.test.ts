import { expect, test } from "vitest"
import { heartbeat, join, newCoordinator } from "../../../../test/helpers/model/group-coordinator.ts"
import type { CoordinatorRules } from "./behaviour.ts"
import type { GroupInput, JoinGroup } from "./requests.ts"

const joinAs = (instanceId: string, memberId = ""): JoinGroup => ({
  ...join(memberId, "t|||-1"),
  instanceId,
  protocolType: "consumer",
})
const identity = (id: string) => ({ memberId: id, instanceId: id })
const sync = (id: string): GroupInput => ({ kind: "SyncGroup", ...identity(id), generation: 1, assignments: [] })

/** Static members in generation 1. The first one leads, and has not assigned yet. */
function completingGroup(ids: readonly string[], rules: Partial<CoordinatorRules> = {}) {
  const it = newCoordinator(rules)
  for (const id of ids) it.ask(id, joinAs(id))
  it.ask("", { kind: "Timeout", timer: "initialDelay", memberIds: [] })
  return it
}

test("a full classic group refuses an upgrade only after it has failed its held requests", () => {
  const { ask, decide } = completingGroup(["a", "b"], { maxSize: 2 })
  ask("b", sync("b"))
  expect(decide("c", heartbeat("c", 0))).toMatchObject({
    groups: { g: { group: { type: "classic" } } },
    records: [],
    responses: [
      { to: "b", error: "REBALANCE_IN_PROGRESS" },
      { to: "c", error: "GROUP_MAX_SIZE_REACHED" },
    ],
  })
})

test("a classic group above its limit refuses an upgrade, and keeps its held requests", () => {
  const { ask } = completingGroup(["a", "b"], { maxSize: 2 })
  ask("a", { ...joinAs("a", "a"), protocols: [{ name: "x", metadata: "t|t-0||1" }] })
  ask("c", joinAs("c"))
  expect(ask("d", heartbeat("d", 0))).toEqual([{ to: "d", error: "GROUP_ID_NOT_FOUND" }])
})

test("the join of a returning leader waits for a rebalance that begins before its record is committed", () => {
  const { ask, decide } = completingGroup(["a", "b"])
  ask("a", sync("a"))
  const [stored] = decide("a2", joinAs("a")).deferred
  ask("c", joinAs("c"))
  expect(ask("", stored as GroupInput)).toEqual([])
  expect(ask("b", joinAs("b", "b"))).toContainEqual(expect.objectContaining({ to: "a2", generation: 2, leader: "a2" }))
})

test("the held SyncGroup of a removed member gets no response", () => {
  const { ask } = completingGroup(["a", "b"])
  ask("b", sync("b"))
  expect(ask("admin", { kind: "LeaveGroup", ...identity("b") })).toEqual([{ to: "admin", error: "NONE" }])
})

test.each<readonly [GroupInput, string, boolean]>([
  [{ kind: "Heartbeat", ...identity("a"), generation: 1 }, "REBALANCE_IN_PROGRESS", true],
  [{ kind: "Heartbeat", ...identity("a"), generation: 0 }, "ILLEGAL_GENERATION", false],
  [{ kind: "LeaveGroup", ...identity("z") }, "UNKNOWN_MEMBER_ID", true],
  [sync("a"), "REBALANCE_IN_PROGRESS", false],
])("%j gets %s, which waits for the log: %s", (input, error, waits) => {
  for (const memberErrors of ["afterReplication", "atOnce"] as const) {
    const { ask, decide } = completingGroup(["a"], { memberErrors })
    ask("b", joinAs("b"))
    expect(decide("a", input)[waits && memberErrors !== "atOnce" ? "deferred" : "responses"]).toEqual([
      { to: "a", error },
    ])
  }
})
