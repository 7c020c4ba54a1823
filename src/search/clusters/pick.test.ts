import { expect, test } from "vitest"
import { pickAlternatives } from "./pick.ts"

test.each([1, 2, 3, -7])(
  "with seed %i, sixty clusters have each of seventeen sizes, and the first one most often",
  (seed) => {
    const variations = [Array.from({ length: 17 }, () => [])]
    const picks = Array.from({ length: 60 }, (_, number) => pickAlternatives(variations, seed, number)[0])
    expect(new Set(picks).size).toBe(17)
    expect(picks.filter((size) => size === 0).length).toBeGreaterThan(7)
  },
)
