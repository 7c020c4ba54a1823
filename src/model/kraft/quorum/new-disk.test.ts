import { expect, test } from "vitest"
import { runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { KraftCluster } from "../state.ts"
import { lastVersionOf } from "./voters.ts"

const model = threeReplicas(
  { controllerCrashes: 2, controllerDiskLosses: 1, voterChanges: 2, electionTimeouts: 1, sessionExpiries: 1 },
  { kraft: { grain: "voters", spareControllers: 0 } },
)
const leader = model.initial.controller.voter as number
const [voter, other] = [1, 2, 3].filter((id) => id !== leader) as [number, number]
const observing = runUntil(
  model,
  run(model, model.initial, ["CrashController", { voter }], ["RestartControllerWithoutDisk", { voter }]),
)
const without = (state: KraftCluster, id: number): KraftCluster =>
  runUntil(model, run(model, state, ["CrashController", { voter: id }]))

test("a controller with a new disk fetches the log, but neither stands nor votes", () => {
  expect(lastVersionOf(observing, voter)).toEqual(lastVersionOf(observing, leader))
  expect(canRun(model, observing, "TimeOutEarly", { voter })).toBe(false)
  expect(without(observing, leader).controller.voter).toBeNull()
})

test("its fetches commit nothing, and do not keep the leader from resigning", () => {
  const appended = run(model, observing, ["CrashController", { voter: other }], ["ExpireSession", { broker: 1 }])
  const fetched = runUntil(model, appended, ({ action }) => action !== "FetchMetadataLog")
  expect(lastVersionOf(fetched, voter).offset).toBe(fetched.metadataLog.committed + 1)
  expect(runUntil(model, fetched).controller.voter).toBeNull()
})

test("it counts again after the old voter is removed and the new one is added", () => {
  expect(canRun(model, observing, "AddVoter", { voter })).toBe(false)
  const removed = runUntil(model, run(model, observing, ["RemoveVoter", { voter }]))
  const added = runUntil(model, run(model, removed, ["AddVoter", { voter }]))
  expect(without(added, leader).controller).toMatchObject({ isActive: true, epoch: 2 })
})
