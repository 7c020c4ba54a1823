import { expect, test } from "vitest"
import { newReturnableWords } from "../../engine/search/parts/shared-words.ts"
import { newMemoryWatch } from "./memory-watch.ts"

const megabyte = 2 ** 20

/** Fills so many megabytes, as the rows of a search do, and returns what `measure` finds meanwhile. */
function whileFilled(megabytes: number, measure: () => number): number {
  const rows = Array.from({ length: megabytes }, () => newReturnableWords(megabyte / 4).fill(1))
  const used = measure()
  expect(rows).toHaveLength(megabytes)
  return used
}

test("where memory is short, that of dropped rows is collected before it counts as full", () => {
  let time = 0
  const memory = newMemoryWatch(() => {
    time += 1
    return time
  })
  const before = memory().used
  const filled = whileFilled(300, () => memory().used)
  expect(filled).toBeGreaterThan(before + 250 * megabyte)
  const { used, limit } = memory(filled, 50 * megabyte)
  expect(limit).toBe(filled)
  expect(used).toBeLessThan(filled - 200 * megabyte)
})
