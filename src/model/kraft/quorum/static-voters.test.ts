import { expect, test } from "vitest"
import { runUntil, withVoters } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { kraftClusterConfig } from "../config.ts"
import type { KraftCluster } from "../state.ts"
import { lastVersionOf, votersOf } from "./voters.ts"

const budgets = { memberChanges: 3, controllerCrashes: 1, controllerDiskLosses: 1 }
const model = withVoters(budgets, { grain: "voters", voterIdentity: "number", controllers: 1, spareControllers: 2 })
const restart = (voter: number, members: readonly number[]) =>
  ["RestartControllerWithMembers", { voter, members }] as const
const roles = ({ quorum }: KraftCluster) => Object.values(quorum).map(({ isUp, role }) => (isUp ? role : "down"))

test("a spare controller starts only with a list that has it, and then fetches the log", () => {
  expect(canRun(model, model.initial, "RestartController", { voter: 2 })).toBe(false)
  const grown = runUntil(model, run(model, model.initial, restart(2, [1, 2])))
  expect(roles(grown)).toEqual(["leader", "follower", "down"])
  expect(lastVersionOf(grown, 2)).toEqual(lastVersionOf(grown, 1))
})

test("two new controllers are a majority of their list, and elect a second leader", () => {
  const started = run(model, model.initial, restart(2, [1, 2, 3]), restart(3, [1, 2, 3]))
  const vote = ["RequestVote", { from: 2, to: 3 }] as const
  expect(roles(run(model, started, ["StandForElection", { voter: 2 }], vote, vote)).slice(0, 2)).toEqual([
    "leader",
    "leader",
  ])
})

test("a controller that lists only itself leads at once", () => {
  expect(roles(run(model, model.initial, restart(2, [2])))).toEqual(["leader", "leader", "down"])
})

test("the list outlasts a lost disk", () => {
  const crashed = run(model, model.initial, restart(2, [1, 2]), ["CrashController", { voter: 2 }])
  expect(votersOf(runUntil(model, run(model, crashed, ["RestartControllerWithoutDisk", { voter: 2 }])), 2)).toEqual([
    1, 2,
  ])
})

test("a dynamic quorum has no such restart", () => {
  const { actions } = withVoters(budgets, { grain: "voters" }, "cold")
  expect(actions.map(({ name }) => name)).not.toContain("RestartControllerWithMembers")
})

test("a list names only controllers that exist", () => {
  expect(() => kraftClusterConfig.parse({ kraft: { newMembers: [1, 5] } })).toThrow("expected numbers up to 4")
})
