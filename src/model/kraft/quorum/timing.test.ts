import { expect, test } from "vitest"
import { runUntil, withVoters } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { heal } from "../../../engine/healing.ts"

test("two controllers that have refused each other try again, although the third is down", () => {
  const model = withVoters({ controllerCrashes: 1, sessionExpiries: 1 })
  const down = run(
    model,
    model.initial,
    ["ExpireSession", { broker: 1 }],
    ["FetchMetadataLog", { voter: 2, upTo: "newest" }],
    ["CrashController", { voter: 1 }],
    ["StandForElection", { voter: 2 }],
    ["RequestVote", { from: 2, to: 3 }],
    ["StandForElection", { voter: 3 }],
    ["RequestVote", { from: 3, to: 2 }],
  )
  expect(runUntil(model, down).controller).toMatchObject({ isActive: true, voter: 2 })
})

test("a removed controller that still stands takes its turn with the others", () => {
  const model = withVoters({ voterChanges: 1, controllerStops: 1 }, { grain: "voters" })
  const stopped = run(
    model,
    model.initial,
    ["RemoveVoter", { voter: 1 }],
    ["FetchMetadataLog", { voter: 3, upTo: "newest" }],
    ["StopLeading", { voter: 1 }],
    ["LeaveEpoch", { voter: 1 }],
  )
  expect(heal(model, stopped, 3_000).state.controller.isActive).toBe(true)
})

test("a controller that does not know yet that it is a voter votes, and does not stand", () => {
  const standing = (observerElection: string) => {
    const model = withVoters(
      { voterChanges: 1, electionTimeouts: 2 },
      { grain: "voters", preVote: "off", observerElection },
    )
    const voted = run(
      model,
      model.initial,
      ["AddVoter", { voter: 4 }],
      ["FetchMetadataLog", { voter: 2, upTo: "newest" }],
      ["TimeOutEarly", { voter: 2 }],
      ["RequestVote", { from: 2, to: 4 }],
    )
    expect(voted.quorum[4]).toMatchObject({ role: "unattached", votedFor: 2 })
    return canRun(model, voted, "TimeOutEarly", { voter: 4 })
  }
  expect([standing("waits"), standing("stands")]).toEqual([false, true])
})
