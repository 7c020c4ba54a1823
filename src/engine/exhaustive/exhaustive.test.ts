import { expect, test } from "vitest"
import { dieHard, neverFour } from "../../../test/helpers/toys/jugs.ts"
import { budgetsFall, everyoneServed, oneToken, ring, tokenMadeAgain } from "../../../test/helpers/toys/ring.ts"
import { consistent, someoneCommits, twoPhase } from "../../../test/helpers/toys/two-phase.ts"
import { exhaustive } from "./exhaustive.ts"

test("the jugs have 16 states, and four gallons take six steps", () => {
  expect(exhaustive(dieHard, [])).toMatchObject({ verdict: "holds", states: { distinct: 16, generated: 97 }, depth: 8 })
  const { verdict, violation } = exhaustive(dieHard, [neverFour])
  expect(verdict).toBe("violated")
  expect(violation).toMatchObject({ property: "never-four", where: { jug: "big" }, length: 6, shortest: true })
  expect(violation?.steps).toEqual([
    { action: "Fill", choice: "big" },
    { action: "Pour", choice: "big" },
    { action: "Empty", choice: "small" },
    { action: "Pour", choice: "big" },
    { action: "Fill", choice: "big" },
    { action: "Pour", choice: "big" },
  ])
})

test.each([
  [3, 288],
  [5, 8_832],
])("two-phase commit of %i managers has %i states, as the public TLA+ module", (managers, distinct) => {
  const report = exhaustive(twoPhase(managers), [consistent, someoneCommits])
  expect(report).toMatchObject({ verdict: "holds", states: { distinct }, bounds: [] })
  expect(report.properties).toEqual([
    { name: "consistent", kind: "always", verdict: "holds" },
    { name: "someone-commits", kind: "sometimes", verdict: "reached" },
  ])
})

test("a manager that aborts after it has prepared violates atomicity", () => {
  const { violation } = exhaustive(twoPhase(3, "broken"), [consistent])
  expect(violation).toMatchObject({ property: "consistent", length: 9 })
})

test("the report names each bound that was hit", () => {
  const bounded = exhaustive(twoPhase(3), [consistent], { depth: 4 })
  expect(bounded).toMatchObject({ verdict: "holds-to-bound", depth: 4, bounds: [{ bound: "depth", limit: 4 }] })
  const full = exhaustive(twoPhase(3), [consistent, someoneCommits], { maxStates: 100 })
  expect(full).toMatchObject({
    verdict: "undecided",
    bounds: [{ bound: "states", limit: 100 }],
    states: { distinct: 100 },
  })
  expect(full.properties.map(({ verdict }) => verdict)).toEqual(["undecided", "undecided"])
  expect(exhaustive(twoPhase(3), [], { shouldStop: () => true })).toMatchObject({
    verdict: "undecided",
    bounds: [{ bound: "stopped" }],
  })
})

test("a state at the depth bound that has no steps does not count as cut off", () => {
  const once = ring(2, "forgetful", 0, 0)
  expect(exhaustive(once, [], { depth: 1 })).toMatchObject({ verdict: "holds", depth: 1, bounds: [] })
})

test("a goal that no run can reach is reported", () => {
  const report = exhaustive(ring(3, "none", 0), [oneToken, tokenMadeAgain])
  expect(report.verdict).toBe("unreached")
  expect(report.properties.map(({ verdict }) => verdict)).toEqual(["holds", "unreached"])
})

test("healing is checked from every state", () => {
  const good = exhaustive(ring(3), [oneToken, budgetsFall, everyoneServed])
  expect(good.verdict).toBe("holds")
  expect(good.properties.map(({ verdict }) => verdict)).toEqual(["holds", "holds", "holds"])
  const forgetful = exhaustive(ring(3, "forgetful"), [everyoneServed])
  expect(forgetful.violation).toMatchObject({ property: "everyone-served", length: 2 })
  expect(forgetful.violation?.unsettledAfter).toBeUndefined()
})

test("a fair run that never ends is reported as a prefix and a loop", () => {
  const { violation } = exhaustive(ring(3, "restless"), [everyoneServed])
  expect(violation).toMatchObject({ property: "everyone-served", length: 1, healing: [] })
  expect(violation?.loop).toHaveLength(3)
})

test("healing is not checked where it is switched off", () => {
  const report = exhaustive(ring(3, "forgetful"), [everyoneServed], { healing: false })
  expect(report.properties).toEqual([{ name: "everyone-served", kind: "afterHealing", verdict: "not-judged" }])
})

test("the report has a bound where not all fair runs were checked, and progress counts their states", () => {
  const looked: (number | undefined)[] = []
  const report = exhaustive(ring(3), [oneToken, everyoneServed], {
    shouldStop: () => looked.some((count) => count !== undefined),
    onProgress: ({ fairStates }) => looked.push(fairStates),
  })
  expect(report.verdict).toBe("undecided")
  expect(report.bounds).toEqual([{ bound: "stopped", of: "fairRuns" }])
  expect(report.properties.map(({ verdict }) => verdict)).toEqual(["holds", "undecided"])
  expect(looked.at(-1)).toBe(1)
})

test("a search that has ended tries no more healings", () => {
  let calls = 0
  const report = exhaustive(ring(3), [everyoneServed], {
    shouldStop: () => {
      calls += 1
      return calls > 3
    },
  })
  expect([report.verdict, report.bounds]).toEqual(["undecided", [{ bound: "stopped" }]])
  expect(calls).toBeLessThan(10)
})

test("the model's own code never runs more often than queries are looked up", () => {
  const { learned } = exhaustive(ring(3), [everyoneServed], { depth: 2 })
  expect(learned.asked).toBeGreaterThan(0)
  expect(learned.asked).toBeLessThanOrEqual(learned.of)
})
