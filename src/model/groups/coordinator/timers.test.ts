import { expect, test } from "vitest"
import { heartbeat, join, newCoordinator, profile } from "../../../../test/helpers/model/group-coordinator.ts"
import type { GroupMetadata } from "./group.ts"
import { emptyClassicGroup, emptyConsumerGroup } from "./group.ts"
import type { GroupError, GroupInput } from "./requests.ts"
import { computeTimerDuration, listTimers, renewsSession } from "./timers.ts"

const from = { memberId: "a", instanceId: null, generation: 1 }
const commit = { kind: "OffsetCommit", ...from, offsets: {} } as const
const classic = emptyClassicGroup()
const modern = emptyConsumerGroup(1)

test.each<readonly [string, boolean, GroupMetadata, GroupInput, GroupError]>([
  ["a heartbeat during a rebalance", true, classic, { kind: "Heartbeat", ...from }, "REBALANCE_IN_PROGRESS"],
  ["a heartbeat of an old generation", false, classic, { kind: "Heartbeat", ...from }, "ILLEGAL_GENERATION"],
  ["a classic commit", true, classic, commit, "NONE"],
  ["a refused commit", false, classic, commit, "REBALANCE_IN_PROGRESS"],
  ["a KIP-848 commit", false, modern, commit, "NONE"],
  ["a KIP-848 heartbeat", true, modern, heartbeat("a", 1), "NONE"],
  ["the leave of a static member", false, modern, heartbeat("a", -2), "NONE"],
])("%s renews the session: %s", (_, renews, group, input, error) => {
  expect(renewsSession(group, input, error)).toBe(renews)
})

test("timers run as long as their members have asked, and nothing stays of a member that has gone", () => {
  const it = newCoordinator()
  const group = () => it.groups.g?.group as GroupMetadata
  const durations = () => listTimers(group()).map((one) => `${one.timer} ${computeTimerDuration(group(), one, 5)}`)
  const expireLast = () => it.ask("", listTimers(group()).at(-1) as GroupInput)
  it.ask("member-a", { ...join(""), profile, apiVersion: 3 })
  it.ask("member-b", { ...join(""), profile: { ...profile, sessionMs: 30 } })
  expect(durations()).toEqual(["pendingId 30", "initialDelay 5"])
  expireLast()
  expect(durations()).toEqual(["session 10", "pendingId 30", "sync 20"])
  it.ask("", { ...join("member-a", "other metadata"), profile })
  it.ask("", { kind: "LeaveGroup", memberId: "member-a", instanceId: null })
  expect(durations()).toEqual(["pendingId 30", "join 20"])
  for (const _ of ["join", "pendingId"]) expireLast()
  expect(JSON.stringify(it.groups)).not.toMatch(/member-|clientId/)
})

test.each([
  [0, [8]],
  [1, [8, 8]],
  [3, [8, 8, 4, 0]],
])("%i later members make the initial delay %j, within the rebalance timeout", (later, expected) => {
  const it = newCoordinator()
  const group = () => it.groups.g?.group as GroupMetadata
  it.ask("first", { ...join(""), profile, apiVersion: 3 })
  for (const [round, ms] of expected.entries()) {
    if (round < later) it.ask(`later-${round}`, { ...join(""), profile, apiVersion: 3 })
    expect(listTimers(group()).map((one) => [one.timer, computeTimerDuration(group(), one, 8)])).toEqual([
      ["initialDelay", ms],
    ])
    it.ask("", listTimers(group())[0] as GroupInput)
  }
  expect(group()).toMatchObject({ state: "CompletingRebalance", generation: 1, members: { length: later + 1 } })
})
