import { expect, test } from "vitest"
import { listCombinations } from "./exhaustive/combinations.ts"
import type { JobOrder, JobResult } from "./job.ts"
import { createJobList } from "./job-list.ts"
import type { SearchPlan } from "./plan.ts"
import { type JobPool, runJobs } from "./schedule.ts"
import { emptyTally, type NumberedFinding } from "./tally.ts"

const plan = {
  system: {},
  runs: 2_400,
  variations: [],
  isEndless: false,
  knownDefects: [{ id: "often" }, { id: "seldom" }],
} as unknown as SearchPlan
const never = () => false

/** Hits one bug in every fifth job and another in job 61, and notes its fixes as its clusters. */
const workUntil =
  (broken?: number) =>
  ({ number, fixedBugs }: JobOrder): JobResult => {
    const met = [...(number % 5 === 3 ? ["often"] : []), ...(number === 61 ? ["seldom"] : [])].filter(
      (id) => !fixedBugs.includes(id),
    )
    const tally = {
      ...emptyTally,
      clusters: Object.fromEntries(fixedBugs.map((id) => [id, 1])),
      met: Object.fromEntries(met.map((id) => [id, {} as NumberedFinding])),
      broken: number === broken ? ({ job: number } as NumberedFinding) : null,
    }
    return { number, tally, states: [] }
  }

/** Threads that answer late and out of order, and lose some jobs. */
function unreliableCrew(work: (order: JobOrder) => JobResult): JobPool {
  const queue: JobOrder[] = []
  let calls = 0
  return {
    isFree: () => queue.length < 7,
    give: (order) => void (order.number % 13 === 0 || queue.push(order)),
    receive: () =>
      calls++ % 3 === 0 || queue.length === 0 ? undefined : work(queue.splice(calls % queue.length, 1)[0] as JobOrder),
  }
}

test.each([undefined, 2, 150])(
  "threads and shards give the results of one thread, with a violation in job %s",
  (broken) => {
    const work = workUntil(broken)
    const alone = [...runJobs(work, createJobList(plan), never)]
    expect(alone).toHaveLength(broken === undefined ? 210 : broken + 1)
    expect([...runJobs(work, createJobList(plan), never, unreliableCrew(work))]).toEqual(alone)
    const shards = [1, 2, 3, 4, 5, 6, 7].flatMap((index) => [
      ...runJobs(work, createJobList(plan, { index, count: 7 }), never),
    ])
    expect(shards.slice(0, alone.length)).toEqual(alone)
  },
)

test("a frequent bug is soon fixed, and a rare one can be hit to the end", () => {
  const fixedBugs = [...runJobs(workUntil(), createJobList(plan), never)].map(({ tally }) =>
    Object.keys(tally.clusters).join(),
  )
  expect([5, 6, 203, 204].map((number) => fixedBugs[number])).toEqual(["", "often", "often", "often,seldom"])
})

test("shards of a search without an end take turns", () => {
  const numbers = (index: number) => {
    const list = createJobList({ ...plan, isEndless: true }, { index, count: 3 })
    return Array.from({ length: 70 }, (_, position) => list.numberAt(position)).filter(list.isOwn)
  }
  const all = [1, 2, 3].flatMap(numbers).toSorted((a, b) => a - b)
  expect(all.slice(0, 120)).toEqual(Array.from({ length: 120 }, (_, number) => number))
})

test("the sweep has each pair and each triple once, and begins with the pairs of the first kinds", () => {
  const all = listCombinations(6).map((ranks) => ranks.join(""))
  expect(all.slice(0, 5)).toEqual(["01", "02", "12", "001", "011"])
  expect(new Set(all).size).toBe(all.length)
  expect([2, 3].map((size) => all.filter((one) => one.length === size).length)).toEqual([15, 50])
})
