import { expect, test } from "vitest"
import { withVoters } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { buildRun, quorumRuns } from "../../../../test/helpers/model/quorum-runs.ts"
import { replay } from "../../../engine/index.ts"
import { followSteps } from "../../../engine/walk.ts"

test.each(quorumRuns)("$name", (quorumRun) => {
  const { model, steps } = buildRun(quorumRun)
  const result = replay(model, steps)
  expect(result.kind === "refused" && result.refusal.index).toBe(false)
  expect(result.states.at(-1)?.quorum).toMatchObject(quorumRun.result)
})

test.each(quorumRuns.filter(({ fix }) => fix))("not with $fix: $name", (quorumRun) => {
  const { model, steps } = buildRun(quorumRun, quorumRun.fix)
  expect(followSteps(model, steps).states.at(-1)?.quorum).not.toMatchObject(quorumRun.result)
})

test("a voter that asks for pre-votes ignores the announcements of its leader", () => {
  const model = withVoters({ electionTimeouts: 1 })
  const asking = run(model, model.initial, ["TimeOutEarly", { voter: 2 }])
  expect(canRun(model, asking, "AnnounceLeader", { from: 1, to: 2 })).toBe(false)
})

test("before 4.0, a leader that has resigned becomes a candidate of the next epoch", () => {
  const model = withVoters({ controllerStops: 1 }, { preVote: "off" })
  const { quorum } = run(model, model.initial, ["StopLeading", { voter: 1 }], ["LeaveEpoch", { voter: 1 }])
  expect(quorum[1]).toMatchObject({ role: "candidate", epoch: 2 })
})

test("a power failure takes no record from a leader that has counted a follower's fetch of it", () => {
  const budgets = { sessionExpiries: 1, controllerCrashes: 1, controllerTailLosses: 1 }
  const model = withVoters(budgets, { grain: "voters", controllers: 5 })
  const canLoseAfter = (fetches: number) => {
    const fetched = Array(fetches).fill(["FetchMetadataLog", { voter: 2, upTo: "newest" }])
    const down = run(model, model.initial, ["ExpireSession", { broker: 1 }], ...fetched, [
      "CrashController",
      { voter: 1 },
    ])
    return canRun(model, down, "RestartControllerWithoutTail", { voter: 1 })
  }
  expect([1, 2].map(canLoseAfter)).toEqual([true, false])
})
