import { expect, test } from "vitest"
import { systems } from "../../properties/systems.ts"
import { extendSystems } from "../formats/spec/extension.ts"
import { findScenario } from "../formats/spec/find-scenario.ts"
import { readScenario } from "../formats/spec/scenario.ts"
import { newSearchContext } from "./context.ts"
import { newDispatcher } from "./dispatch.ts"
import { runJob } from "./job.ts"
import { createPlan } from "./plan.ts"
import { newRound } from "./search.ts"

const unchanged = (input: unknown, original: (input: unknown) => unknown) => original(input)

test.each(["kraft", "default", "ensemble"])(
  "%s: a job has the same coverage, whatever its thread has done before",
  (name) => {
    const { path } = findScenario(name)
    const names = Object.keys(readScenario(path, systems).system.replaceableRules ?? {})
    const rules = Object.fromEntries(names.map((rule) => [rule, unchanged]))
    const plan = createPlan(readScenario(path, extendSystems(systems, { rules })), { runs: 100 })
    const runJobs = newDispatcher(newSearchContext(plan), newRound, undefined, (_, whole) => {
      const job = { ...whole, runs: 3 }
      const context = newSearchContext(plan)
      const cold = runJob(context, job)
      const warm = runJob(context, structuredClone(job))
      expect(JSON.stringify(warm.coverage) === JSON.stringify(cold.coverage), `job ${job.number}`).toBe(true)
      return cold
    })
    expect([...runJobs({ from: 0, to: 7 })]).toHaveLength(7)
  },
)
