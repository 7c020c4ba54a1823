// A test that expects a pass must fail with the bug put back. A fixed number of random runs gives no such assurance, because the bug may
// need more. So a control replays the bug's counterexample, or makes several times the runs that found the bug.
import { expect } from "vitest"
import { type ExploreOptions, explore, type Model, type Property, type Violation } from "../../src/engine/index.ts"

interface Checked<S extends object> {
  readonly model: Model<S>
  readonly properties: readonly Property<S>[]
}

/** The control makes so many times the runs that found the bug. */
const runsFactor = 3

/** It makes more if the bug showed at once. */
const runsMin = 20

/** Shrinking would take most of the time. */
const withoutShrinking = { extraRuns: 0, shrinkStatesMax: 0, certifyStatesMax: 0 }

/** Expects that random runs find a violation with the bug, and that more runs with the same seed find none with the fix. */
export function expectFixed<S extends object>(
  buggy: Checked<S>,
  fixed: Checked<S>,
  options: ExploreOptions = {},
): Violation {
  const given = { seed: 1, runs: 20_000, ...withoutShrinking, ...options }
  const found = explore(buggy.model, buggy.properties, given)
  if (found.violation === undefined) expect.fail(`${found.runs} runs do not find the bug`)
  const runs = Math.max(runsMin, runsFactor * found.runs)
  const { verdict, violation } = explore(fixed.model, fixed.properties, { ...given, runs })
  expect(verdict, `with the fix: ${violation?.property}`).toBe("passed")
  return found.violation
}
