import { expect, test } from "vitest"
import { type CheckRequest, parseCheckRequest } from "../../../cli/check/run-options.ts"
import { newThreadCount } from "./thread-count.ts"

/** The threads for some runs on 8 cores, and the share of the runs that one thread makes before they start. */
function decided(runs: number, words: readonly string[], secondsOf = (_run: number): number => 1 / 64, inRow = runs) {
  let time = 0
  const memory = (limit = 2 ** 36) => ({ used: 2 ** 27, limit })
  const threadsFor = newThreadCount({ now: () => time, memory, cores: 8 }, parseCheckRequest(words) as CheckRequest)
  for (let run = 0; run < runs; run += 1) {
    const threads = threadsFor({ made: run % inRow, left: runs - run })
    if (threads > 1) return { threads, alone: run / runs }
    time += secondsOf(run)
  }
  return { threads: 1, alone: 1 }
}

/** The runs of three seconds, and of a minute. */
const short = 3 * 64
const long = 60 * 64

test("a short check has one thread, and a long one soon gets all cores", () => {
  expect(decided(short, []).threads).toBe(1)
  expect(decided(long, ["--budget", "3s"]).threads).toBe(1)
  expect(decided(long, []).threads).toBe(8)
  expect(decided(long, []).alone).toBeLessThan(0.1)
})

test("--workers counts from the first run on, however long the check is", () => {
  expect(decided(long, ["--workers", "1"]).threads).toBe(1)
  expect(decided(short, ["--workers", "3"])).toEqual({ threads: 3, alone: 0 })
})

test("less memory gives fewer threads", () => {
  const within = (memory: string): number => decided(long, ["--max-memory", memory]).threads
  expect(within("200m")).toBe(1)
  expect(within("2g")).toBeGreaterThan(1)
  expect(within("2g")).toBeLessThan(8)
})

test("neither a cold start nor shrinking makes a short check look long", () => {
  expect(decided(400, [], (run) => (run === 0 ? 1 : 1 / 64)).threads).toBe(1)
  expect(decided(400, [], (run) => (run === 99 ? 2 : 1 / 64), 100).threads).toBe(1)
})
