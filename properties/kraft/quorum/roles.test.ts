import { assert, expect, test } from "vitest"
import { applyStep, initialState, kraftCluster, kraftClusterConfig } from "../../../src/index.ts"
import { withVoters } from "../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../test/helpers/clusters/zookeeper.ts"
import { onlyVotersStand, rolesChangeAsAllowed } from "./roles.ts"

test("only the controller that has lost its disk may forget its vote", () => {
  const model = kraftCluster(
    kraftClusterConfig.parse({
      kraft: { grain: "voters", controllers: 5, spareControllers: 0 },
      prompt: ["elections"],
      budgets: { controllerDiskLosses: 1 },
    }),
  )
  const step = { action: "RestartControllerWithoutDisk", choice: { voter: 4 } }
  const before = applyStep(model, initialState(model), { ...step, action: "CrashController" })
  assert(before)
  const after = applyStep(model, before, step)
  assert(after)
  expect(rolesChangeAsAllowed.broken(before, after, step)).toBeNull()
  for (const other of [{ action: "RestartController" }, { choice: { voter: 3 } }])
    expect(rolesChangeAsAllowed.broken(before, after, { ...step, ...other })).toMatchObject({ votedFor: null })
})

test("under `stands`, a removed candidate resumes its election at a restart only until its removal is committed", () => {
  const kraft = { grain: "voters", controllers: 3, spareControllers: 0, removedVoter: "stands", preVote: "off" }
  const model = withVoters({ voterChanges: 1, controllerCrashes: 1, electionTimeouts: 1 }, kraft)
  const fetch = (voter: number) => ["FetchMetadataLog", { voter, upTo: "newest" }] as const
  const choice = { voter: 2 }
  const removing = run(model, model.initial, ["RemoveVoter", choice], fetch(2))
  const crashed = run(model, removing, ["TimeOutEarly", choice], ["CrashController", choice])
  const committed = run(model, crashed, fetch(3), fetch(3))
  for (const [before, role] of [
    [crashed, "candidate"],
    [committed, "unattached"],
  ] as const) {
    const after = run(model, before, ["RestartController", choice])
    expect(onlyVotersStand.broken(before, after, { action: "RestartController", choice })).toBeNull()
    expect(after.quorum[2]).toMatchObject({ role, votedFor: 2 })
  }
})
