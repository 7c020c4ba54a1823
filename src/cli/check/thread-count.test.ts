import { expect, test } from "vitest"
import { type CheckRequest, checkRequest } from "./run-options.ts"
import { newThreadCount } from "./thread-count.ts"

/** The threads for some runs on 8 cores, and the second at which they start. */
function decided(runs: number, words: readonly string[], secondsOf = (_run: number): number => 1 / 64, inRow = runs) {
  let time = 0
  const memory = (limit = 2 ** 36) => ({ used: 2 ** 27, limit })
  const threadsFor = newThreadCount({ now: () => time, memory, cores: 8 }, checkRequest(words) as CheckRequest)
  for (let run = 0; run < runs; run += 1) {
    const threads = threadsFor({ made: run % inRow, left: runs - run })
    if (threads > 1) return [threads, time]
    time += secondsOf(run)
  }
  return "one thread"
}

test.each([
  [9, [], "one thread"],
  [11, [], [8, 1.5]],
  [60, ["--budget", "5s"], "one thread"],
  [60, ["--workers", "1"], "one thread"],
  [1, ["--workers", "3"], [3, 0]],
  [60, ["--max-memory", "1g"], [2, 1.5]],
  [60, ["--max-memory", "400m"], "one thread"],
])("runs of %i seconds with %j: %j", (seconds, words, expected) => {
  expect(decided(seconds * 64, words)).toEqual(expected)
})

test("neither a cold start nor shrinking makes a short check look long", () => {
  expect(decided(400, [], (run) => (run === 0 ? 1 : 1 / 64))).toBe("one thread")
  expect(decided(400, [], (run) => (run === 99 ? 2 : 1 / 64), 100)).toBe("one thread")
})
