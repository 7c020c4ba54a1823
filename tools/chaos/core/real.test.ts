import { expect, test } from "vitest"
import { tryOnRealServers } from "./real.ts"

const plan = [{ kind: "kill" }]
const passes = {}
const loses = { violation: { message: "a is missing", mustRepeat: false } }
const stalls = { violation: { message: "no progress", mustRepeat: true }, isOverloaded: true }
const skips = { fired: [], skipped: [{ fault: plan[0], cause: "no instance" }] }

test.each<[string, object[], object, number, string?]>([
  ["a loss in the second attempt", [passes, loses], passes, 1],
  ["a loss in the control too", [loses], loses, 0, "the control without faults did not pass"],
  ["three passes", [passes, skips, passes], passes, 0],
  ["a fault without effect", [skips, skips, skips], passes, 0, "kill (no instance)"],
  ["one stall on a busy machine", [stalls, passes, passes], passes, 0, "overloaded"],
  ["two such stalls", [stalls, stalls], passes, 2],
])("%s", async (_, attempts, control, failures, undecided) => {
  const left = [...attempts]
  const runner = {
    reportProgress() {},
    runPlan: async (_setup: object, job: { plan: object[] }) => ({
      ...job,
      fired: job.plan,
      ...(job.plan.length > 0 ? left.shift() : control),
    }),
  }
  const trial = await tryOnRealServers({ realServers: {} } as never, runner as never, plan, () => undefined)
  expect([trial.attempts.length, trial.failures.length, trial.undecided?.message]).toEqual([
    attempts.length,
    failures,
    undecided && expect.stringContaining(undecided),
  ])
})
