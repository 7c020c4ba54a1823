import { expect, test } from "vitest"
import { heartbeat, join, newCoordinator } from "../../../../test/helpers/model/group-coordinator.ts"
import type { CoordinatorRules } from "./behaviour.ts"
import { replayRecord } from "./records.ts"
import type { GroupInput, JoinGroup } from "./requests.ts"

const classicJoin = (memberId: string, instanceId: string | null = null): JoinGroup => ({
  ...join(memberId, "t|||-1"),
  instanceId,
  protocolType: "consumer",
})
const ofB = (generation: number) => ({ memberId: "b", instanceId: null, generation })

/** The static member a leads a stable classic group, and b is dynamic. */
function stableGroup(rules: Partial<CoordinatorRules> = {}) {
  const it = newCoordinator(rules)
  it.ask("a", classicJoin("", "s"))
  it.ask("b", { ...classicJoin(""), apiVersion: 3 })
  it.ask("", { kind: "Timeout", timer: "initialDelay", memberIds: [] })
  it.ask("a", { kind: "SyncGroup", memberId: "a", instanceId: "s", generation: 1, assignments: [] })
  return {
    ...it,
    group: () => it.groups.g?.group,
    timers: () => (it.groups.g?.timers ?? []).map(({ timer, isLeftover }) => (isLeftover ? `${timer} left` : timer)),
    expire: () => it.ask("", it.groups.g?.timers?.[0] as GroupInput),
    upgrade: () => it.ask("c", { ...heartbeat("c", 0), instanceId: "s" }),
    downgrade: () => it.ask("e", classicJoin("", "s")),
  }
}

function upgradedInRebalance(rules: Partial<CoordinatorRules> = {}) {
  const it = stableGroup(rules)
  it.ask("a", classicJoin("a", "s"))
  it.upgrade()
  return it
}

test("the old join timer is never written, and its fix cancels it", () => {
  const it = upgradedInRebalance()
  expect(it.timers()).toEqual(["oldJoin left"])
  expect(it.log.reduce(replayRecord, {}).g).not.toHaveProperty("timers")
  expect(upgradedInRebalance({ upgradeTimers: "cancelled" }).timers()).toEqual([])
})

test("the old join timer does nothing to a KIP-848 group", () => {
  const it = upgradedInRebalance()
  const before = it.group()
  it.expire()
  expect([it.group(), it.timers()]).toEqual([before, []])
})

test("the old join timer removes the dynamic members of a stable group, and runs again until a rebalance begins", () => {
  const it = upgradedInRebalance()
  it.downgrade()
  it.expire()
  expect(it.group()).toMatchObject({ state: "Stable", generation: 1, members: [{ memberId: "e" }] })
  expect(it.timers()).toEqual(["oldJoin left"])
  it.ask("d", classicJoin("", "t"))
  expect(it.timers()).toEqual([])
})

test("the old join timer raises the generation of a stable group in which a static member waits for its record", () => {
  const it = upgradedInRebalance()
  it.downgrade()
  it.decide("f", classicJoin("", "s"))
  it.expire()
  expect(it.group()).toMatchObject({ state: "Stable", generation: 2, members: [{ awaitingJoin: "f" }] })
  expect(it.timers()).toEqual([])
})

test("a KIP-848 group times the JoinGroup and then the SyncGroup of a classic member", () => {
  const it = stableGroup()
  it.ask("d", heartbeat("d", 0))
  const requests: readonly GroupInput[] = [
    { kind: "Heartbeat", ...ofB(1) },
    classicJoin("b"),
    { kind: "SyncGroup", ...ofB(2), assignments: [] },
  ]
  const running = requests.map((request) => {
    it.ask("b", request)
    return it.timers()
  })
  expect(running).toEqual([["memberJoin"], ["memberSync"], []])
})

test.each([
  ["kept", ["memberJoin"], ["memberJoin left"]],
  ["cancelled", [], []],
] as const)("a timer that is %s at a downgrade is left over once its member has rejoined", (rule, before, after) => {
  const it = stableGroup({ downgradeTimers: rule })
  it.ask("d", heartbeat("d", 0))
  it.ask("b", { kind: "Heartbeat", ...ofB(1) })
  it.ask("d", heartbeat("d", -1))
  expect(it.timers()).toEqual(before)
  it.ask("b", classicJoin("b"))
  it.ask("a", classicJoin("a", "s"))
  it.upgrade()
  expect(it.timers()).toEqual(after)
})
