import { expect, test } from "vitest"
import { countWork } from "../../src/engine/work.ts"
import { countedScenario, expectVerdict } from "./scenarios.ts"

/** Another rule changes the runs, and so these counts by some per cent. Before you raise one, find out what the work is for. */
const recorded = {
  runs: { times: 95, guards: 930_000, effects: 63_000 },
  sweeps: { times: 7, guards: 43_000, effects: 21_000 },
  traces: { times: 118, guards: 16_000, effects: 1_200 },
  probing: { times: 3_000, guards: 2_000_000, effects: 24_000 },
  blaming: { times: 20, guards: 350_000, effects: 10_500 },
  building: { times: 380, guards: 810_000, effects: 11_400 },
  other: { times: 1, guards: 40_000, effects: 470 },
}

test("check kraft passes on one screen, with about the recorded work for each purpose", () => {
  const { result, work } = countWork(() => expectVerdict(countedScenario))
  expect(result).toMatchObject({ verdict: "passed", runs: 1_130 })
  expect(Object.keys(work).sort()).toEqual(Object.keys(recorded).sort())
  for (const [purpose, counts] of Object.entries(recorded))
    for (const [name, usual] of Object.entries(counts)) {
      const count = work[purpose]?.[name as keyof typeof counts]
      expect.soft(count, `${name} of ${purpose}`).toBeLessThan(1.25 * usual)
      expect.soft(count, `${name} of ${purpose}: lower the recorded count`).toBeGreaterThan(0.5 * usual)
    }
})
