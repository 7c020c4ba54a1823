import type fc from "fast-check"
import type { Run, RunOptions, Violation } from "quorate"
import { expect } from "vitest"

/** Every possible step is equally likely, so most runs mix all fault types. The limits on shrinking keep the twins quick. */
export const options: RunOptions = { strategy: "uniform", shrinkStatesMax: 400, certifyStatesMax: 0 }

/** A twin must find its bug with these parameters of fast-check. */
export const fewRuns = { seed: 2, numRuns: 8 }

/** A correct cluster must pass three times as many runs, so its test would fail with the twin's bug. */
export const manyRuns = { ...fewRuns, numRuns: 3 * fewRuns.numRuns }

/** Runs in which nothing goes wrong would pass any suite. */
export function expectFaultsAndTopicChanges(runs: readonly Run[]): void {
  const actions = new Set(runs.flatMap(({ steps }) => steps.map(({ action }) => action)))
  const quorumCrash = expect.stringMatching(/^Crash(Server|Controller)$/)
  expect([...actions]).toEqual(
    expect.arrayContaining(["CrashBroker", quorumCrash, "CutLink", "CreateTopic", "DeleteTopic", "Produce"]),
  )
}

/** Expects that fast-check found a violation and made it shorter, and returns it. */
export function expectShrunkViolation({ counterexample, numRuns, numShrinks }: fc.RunDetails<[Run]>): Violation {
  const violation = counterexample?.[0].violation ?? expect.fail(`${numRuns} runs did not find the bug`)
  expect(numShrinks).toBeGreaterThan(0)
  expect(violation.shrunkFrom).toBeGreaterThan(violation.steps.length)
  return violation
}
