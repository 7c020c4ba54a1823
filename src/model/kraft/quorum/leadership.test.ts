import { describe, expect, test } from "vitest"
import { runUntil, withVoters } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { heal } from "../../../engine/healing.ts"
import type { KraftCluster } from "../state.ts"
import type { Voter } from "./voters.ts"

const isrOf = ({ metadataLog }: KraftCluster) =>
  metadataLog.versions.at(-1)?.metadata.partitions["orders-0"]?.isr.toSorted()

test("three controllers elect one, and it becomes active", () => {
  const { initial } = withVoters({})
  expect(initial.controller).toMatchObject({ isActive: true, epoch: 1 })
  expect(
    Object.values(initial.quorum)
      .map(({ role }) => role)
      .sort(),
  ).toEqual(["follower", "follower", "leader"])
  expect(isrOf(initial)).toEqual([1, 2, 3])
})

describe("when the active controller crashes", () => {
  const model = withVoters({ controllerCrashes: 2, sessionExpiries: 1 })
  const first = model.initial.controller.voter as number
  const others = [1, 2, 3].filter((id) => id !== first)

  test("another one takes over", () => {
    const after = runUntil(model, run(model, model.initial, ["CrashController", { voter: first }]))
    expect(others).toContain(after.controller.voter)
    expect(after.controller).toMatchObject({ isActive: true, epoch: 2 })
  })

  test("metadata that only it has is lost", () => {
    const asked = run(model, model.initial, ["ExpireSession", { broker: 1 }], ["CrashController", { voter: first }])
    expect(isrOf(asked)).toEqual([2, 3])
    const after = heal(model, asked, 3_000).state
    expect(isrOf(after)).toEqual([1, 2, 3])
    expect(after.quorum[first]).toMatchObject({ role: "follower", leader: after.controller.voter })
  })

  test("and another one too, nothing is decided until a majority is back", () => {
    const down = run(model, model.initial, ...others.map((voter) => ["CrashController", { voter }] as const))
    const alone = runUntil(model, down)
    expect(alone.controller.isActive).toBe(false)
    expect(model.actions.find(({ name }) => name === "ExpireSession")?.guard(alone, { broker: 1 })).toBe(false)
    expect(heal(model, alone, 3_000).state.controller.isActive).toBe(true)
  })
})

test("a candidate that wins an older epoch does not replace the leader of a later one", () => {
  const model = withVoters({}, {}, "cold")
  const { quorum, controller } = model.initial
  const late = {
    ...model.initial,
    controller: { ...controller, epoch: 2 },
    quorum: { ...quorum, 3: { ...quorum[3], role: "candidate", epoch: 1, votedFor: 3, votes: [3] } as Voter },
  }
  const won = run(model, late, ["RequestVote", { from: 3, to: 1 }])
  expect(won.quorum[3]).toMatchObject({ role: "leader", epoch: 1 })
  expect(won.controller).toEqual(late.controller)
  expect(won.metadataLog).toEqual(late.metadataLog)
})
