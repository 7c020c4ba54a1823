import { expect, test } from "vitest"
import { runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { heal } from "../../../engine/healing.ts"

/** Controller 1 leads. */
const quorum = (kraft: object = {}) =>
  threeReplicas(
    { controllerCrashes: 1, failedReplays: 1, snapshotsDeleted: 1 },
    { kraft: { grain: "voters", spareControllers: 0, ...kraft } },
  )
const standby = { voter: 2 }

test("a standby that fails to apply a record stops", () => {
  const model = quorum()
  expect(canRun(model, model.initial, "FailToApplyRecord", { voter: 1 })).toBe(false)
  expect(run(model, model.initial, ["FailToApplyRecord", standby]).quorum[2]?.isUp).toBe(false)
})

test("by the old rule it lacks the record until it restarts", () => {
  const model = quorum({ failedReplay: "skips" })
  const skipped = run(model, model.initial, ["FailToApplyRecord", standby])
  expect(skipped.quorum[2]).toMatchObject({ isUp: true, hasSkippedRecord: true })
  const restarted = run(model, skipped, ["CrashController", standby], ["RestartController", standby])
  expect(restarted.quorum[2]?.hasSkippedRecord).toBeUndefined()
})

test("a controller without its snapshot starts only after an operator has restored it", () => {
  const model = quorum()
  const deleted = run(model, model.initial, ["CrashController", standby], ["DeleteSnapshot", standby])
  expect(canRun(model, deleted, "RestartController", standby)).toBe(false)
  expect(heal(model, deleted, 3_000).state.quorum[2]).toMatchObject({ isUp: true, hasFetched: true })
})

test("by the old rule it starts, and fails after its first fetch", () => {
  const model = quorum({ missingSnapshot: "starts" })
  const started = run(
    model,
    model.initial,
    ["CrashController", standby],
    ["DeleteSnapshot", standby],
    ["RestartController", standby],
  )
  expect(canRun(model, started, "FailToLoadSnapshot", standby)).toBe(false)
  expect(runUntil(model, started).quorum[2]?.isUp).toBe(false)
})
