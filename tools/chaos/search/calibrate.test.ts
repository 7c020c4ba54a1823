import { expect, test } from "vitest"
import { consumed, outputs, runOf, specOf } from "../../../test/helpers/chaos/chaos-events.ts"
import { createSetup } from "../setup/setup.ts"
import { calibrate } from "./calibrate.ts"

test.each([
  ["passes", false, [expect.stringContaining("share outside state")]],
  ["is interrupted", true, []],
])("shared state is blamed for parallel runs only if a run alone passes: it %s", async (_, isInterrupted, notes) => {
  const passed = { runState: runOf(specOf(), [consumed("a b"), outputs("a b")]), log: { lines: [] } }
  let isStopped = false
  const runner = {
    reportProgress() {},
    runPlan: async () => passed,
    async runAll({ parallel }: { parallel: number }, _next: unknown, isEnough: (result: object) => boolean) {
      if (parallel > 1) isEnough({ ...passed, undecided: { cause: "skipped", message: "a is missing" } })
      else if (isInterrupted) isStopped = true
      else isEnough(passed)
    },
  }
  const setup = createSetup(["app"], { input: "in", output: "out", shouldStop: () => isStopped })
  expect((await calibrate(setup, runner as never)).notes).toEqual(notes)
})
