import type { Simulation } from "quorate"
import { expect } from "vitest"

/** The parameters of fast-check for a test and its twin. The variables QUORATE_SEED and QUORATE_RUNS replace them. */
export const parameters = (runs: number): { readonly seed: number; readonly numRuns: number } => ({
  seed: readInteger("QUORATE_SEED", 0) ?? 1,
  numRuns: readInteger("QUORATE_RUNS", 1) ?? runs,
})

/** Only crashes, network partitions and topic changes, so that a simple property is right for every run. */
export const basic = { search: "basic" } as const

/** The largest seed that fast-check tells apart from the others. */
const integerMax = 2 ** 31 - 1

function readInteger(name: string, min: number): number | undefined {
  const text = process.env[name]
  if (text === undefined || text === "") return undefined
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= integerMax) return Number(text)
  throw new Error(`${name}: expected a whole number from ${min} to ${integerMax}, found ${JSON.stringify(text)}`)
}

const has =
  (name: RegExp) =>
  ({ results }: Pick<Simulation, "results">): boolean =>
    results.some(({ event }) => name.test(event))

/** Runs in which nothing goes wrong would pass any suite. */
export const faultsAndTopicChanges = {
  "a crash": [0.5, has(/^crash/)],
  "a network partition": [0.1, has(/^(isolate|partition-network)/)],
  "a topic change": [0.05, has(/^(create-topic|delete-topic|reassign)/)],
} as const

/** Expects that a twin's suite fails for this reason. */
export function expectCaught(suite: () => unknown, reason: string, runs: number): void {
  const { numRuns, seed } = parameters(runs)
  expect(suite, `${numRuns} runs with seed ${seed} missed the bug`).toThrow(
    new RegExp(`^(Property|✗ violated: Your check fails:) ${reason}`, "m"),
  )
}
