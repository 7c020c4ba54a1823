import { expect, test } from "vitest"
import { heartbeat, newCoordinator, profile } from "../../../../test/helpers/model/group-coordinator.ts"

test("a pattern is resolved after the response, and follows new topics", () => {
  const partitions = ["t-0", "other-0"]
  const { ask } = newCoordinator({}, partitions)
  const beat = (epoch: number, more = {}) => ask("a", { ...heartbeat("a", epoch), topics: [], ...more })[0]
  expect(beat(0, { regex: "t.*" })).toMatchObject({ generation: 1, partitions: [] })
  expect(beat(1)).toMatchObject({ generation: 2, partitions: ["t-0"] })
  partitions.push("t2-0")
  expect([beat(2), beat(2)]).toMatchObject([{ generation: 2 }, { generation: 3, partitions: ["t-0", "t2-0"] }])
  expect(beat(3, { regex: "" })).toMatchObject({ generation: 4, partitions: [] })
})

test("an invalid pattern adds neither a group nor a member", () => {
  const it = newCoordinator()
  for (const next of ["a", "b"]) {
    const before = it.groups
    expect(it.ask("x", { ...heartbeat("x", 0), regex: "(" })).toMatchObject([{ error: "INVALID_REGULAR_EXPRESSION" }])
    expect(it.groups).toBe(before)
    it.ask(next, heartbeat(next, 0))
  }
})

test("a vote that changes the assignor brings a new target, whose ranges follow the member ids", () => {
  const it = newCoordinator()
  for (const id of ["b", "a"]) it.ask(id, heartbeat(id, 0))
  expect(it.groups.g?.group).toMatchObject({ groupEpoch: 3, members: [{ target: ["t-0"] }, { target: ["t-1"] }] })
  it.ask("a", { ...heartbeat("a", 3), profile: { ...profile, assignor: "range" } })
  it.ask("a", { ...heartbeat("a", 4), profile })
  expect(it.groups.g?.group).toMatchObject({ groupEpoch: 4, members: [{ target: ["t-1"] }, { target: ["t-0"] }] })
})

test("a topic that is replaced between two heartbeats is revoked, and then assigned again", () => {
  const { ask } = newCoordinator()
  ask("a", heartbeat("a", 0))
  ask("", { kind: "TopicsDeleted", topics: ["t"], ids: [7] })
  expect(ask("a", heartbeat("a", 2, ["#7-0"]))).toMatchObject([{ generation: 2, partitions: [] }])
  expect(ask("a", { ...heartbeat("a", 2), isFull: false })).toMatchObject([
    { generation: 3, partitions: ["t-0", "t-1"] },
  ])
})

test("a new partition counts at once, even beside a pattern that is not resolved yet", () => {
  const partitions = ["t-0"]
  const { ask } = newCoordinator({}, partitions)
  ask("a", heartbeat("a", 0))
  partitions.push("t-1")
  expect(ask("a", { ...heartbeat("a", 2), regex: "u" })).toMatchObject([{ generation: 3, partitions }])
})
