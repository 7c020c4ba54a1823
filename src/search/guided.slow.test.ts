import { describe, expect, test } from "vitest"
import { z } from "zod"
import { storeRoot, storeScenario } from "../../test/helpers/toys/toy-store.ts"
import { action, always } from "../engine/index.ts"
import { extendSystem } from "../formats/spec/extension.ts"
import { parseOverride } from "../formats/spec/overrides.ts"
import { buildScenario, type Scenario } from "../formats/spec/scenario.ts"
import type { RuleFunctions } from "../formats/spec/system.ts"
import { system } from "../formats/spec/system.ts"
import { parseText } from "../support/yaml/document.ts"
import { describeShortfall, listRareRules } from "./changed-rules.ts"
import { newSearchContext } from "./context.ts"
import type { RunBatch } from "./job.ts"
import { createPlan, type SearchPlan } from "./plan.ts"
import { runSearch } from "./search.ts"
import { createTasks } from "./strategies.ts"
import { emptyTally } from "./tally.ts"

interface Lock {
  readonly pins: number
  readonly budgets: { readonly tries: number }
}

const digits = Array.from({ length: 60 }, (_, digit) => digit)

/** A lock with two pins, each of which yields to one digit. With the original rules the first never yields. */
const lock = system({
  name: "lock",
  about: "A lock.",
  config: z.strictObject({
    rules: z
      .strictObject({
        pin: z.enum(["holds", "yields", "startsOpen"]).default("holds"),
        keypad: z.enum(["whole", "withoutZero", "repainted"]).default("whole"),
      })
      .prefault({}),
    budgets: z.strictObject({ tries: z.int().default(2) }).prefault({}),
  }),
  rulesAt: [["rules"]],
  replaceableRules: { yields: { restatedBy: [] } },
  model({ rules, budgets }, replaced?: RuleFunctions) {
    const original = (digit: unknown): boolean => rules.pin === "yields" && digit === 7
    const yields = (digit: number): unknown => replaced?.yields?.(digit as never, original as never) ?? original(digit)
    const initial: Lock = { pins: rules.pin === "startsOpen" ? 1 : 0, budgets }
    const press = action<Lock, number>("Press", {
      kind: "workload",
      spends: "tries",
      choices: digits,
      guard: (_, digit) => digit > 0 || rules.keypad !== "withoutZero",
      effect(draft, digit) {
        if (draft.pins === 0 ? yields(digit) : digit === 11) draft.pins += 1
      },
    })
    return { name: "lock", initial, actions: [press] }
  },
  properties: () => [
    always<Lock>({ name: "shut", says: "The lock is shut", broken: ({ pins }) => (pins > 1 ? {} : null) }),
  ],
})

const root = storeRoot()

function lockScenario(set: readonly string[], rules: object = {}): Scenario {
  const document = parseText("{ model: lock, about: A lock }", "lock.yaml")
  return buildScenario(document, [extendSystem(lock, { rules })], set.map(parseOverride), root)
}

// So few runs come without an exhaustive search, which would open the lock at once.
const searchLock = (scenario: Scenario, seed = 1) => runSearch(createPlan(scenario, { runs: 120, seed }), {}).report

describe("the runs in which a rule made a difference", () => {
  test("without a changed rule there are none, and no directed runs", () => {
    expect(searchLock(lockScenario([]))).toMatchObject({ runs: 120, changedRules: [], directedRuns: 0 })
  })

  test.each([
    ["another start state", "rules.pin=startsOpen"],
    ["a step that only the original enables", "rules.keypad=withoutZero"],
  ])("%s counts", (_, rule) => {
    const { runs, changedRules } = searchLock(lockScenario([rule]))
    expect(changedRules).toEqual([{ rule, runs, hasEffect: true }])
  })

  test("each rule has its own count", () => {
    const set = ["budgets.tries=1", "rules.keypad=repainted"]
    const idle = { rule: "rules.keypad=repainted", runs: 0, hasEffect: false }
    const [chosen] = searchLock(lockScenario([...set, "rules.pin=yields"])).changedRules
    expect(chosen?.runs).toBeGreaterThan(0)
    const report = searchLock(lockScenario(set, { yields: (digit: number) => digit === 7 }))
    expect(report).toMatchObject({ runs: 120, changedRules: [idle, { hasEffect: true, rule: "yields" }] })
  })

  test("a function that agrees with the original has no effect", () => {
    const report = searchLock(lockScenario([], { yields: () => false }))
    expect(report).toMatchObject({
      verdict: "undecided",
      changedRules: [{ rule: "yields", runs: 0, hasEffect: false }],
    })
  })

  test.each([
    [["rules.pin=yields"], {}],
    [[], { yields: (digit: number) => digit === 7 }],
  ])("an exhaustive search alone shows an effect: %j", (set, rules) => {
    const plan = { ...createPlan(lockScenario(["budgets.tries=1", ...set], rules), {}), runs: 1 }
    expect(runSearch(plan, {}).report.changedRules).toMatchObject([{ runs: 0, hasEffect: true }])
  })
})

describe("a rule that has hardly made a difference", () => {
  // With `vary`, the short search does not cover the scenario.
  const scenarioWith = (rule: string): Scenario => ({
    ...lockScenario(["budgets.tries=1", rule]),
    variations: [[[]]],
    run: { runs: 24 },
  })

  test("gets more runs, and then no pass", () => {
    const { report } = runSearch(createPlan(scenarioWith("rules.keypad=repainted")), {})
    expect(report).toMatchObject({ verdict: "undecided", rareRules: ["rules.keypad=repainted"] })
    expect(report.runs).toBeGreaterThan(48)
  })

  test("gets no pass from a few differences either", () => {
    const reportOf = (runs: number) =>
      runSearch(createPlan(scenarioWith("rules.keypad=withoutZero"), { runs }), {}).report
    expect(reportOf(5)).toMatchObject({ verdict: "undecided", changedRules: [{ runs: 5 }] })
    expect(reportOf(5).changedRules.flatMap(describeShortfall)).toEqual([
      "rules.keypad=withoutZero made a difference in 5 runs, and a pass needs 10",
    ])
    expect(reportOf(24).verdict).toBe("passed")
  })

  test("is told if only its runs from the initial state are too few", () => {
    const rule = { rule: "truncate", runs: 900, hasEffect: true, newRuns: 4, needed: { runs: 200, newRuns: 10 } }
    expect(describeShortfall(rule)).toEqual([
      "truncate made a difference in 900 runs, but only 4 of them began in the initial state, and a pass needs 10 of those",
    ])
  })

  test("gets no pass if its differences all descend from a few runs", () => {
    const rule = "rules.pin=yields"
    const plan = createPlan(scenarioWith(rule), { runs: 1000 })
    const listRare = (newRuns: number) =>
      listRareRules(plan, { ...emptyTally, differingRuns: { [rule]: 900 }, differingNewRuns: { [rule]: newRuns } })
    expect([listRare(9), listRare(10)]).toEqual([[rule], []])
    const { tally } = runSearch(plan, {})
    expect(tally.differingRuns[rule]).toBeGreaterThan(10 * (tally.differingNewRuns[rule] ?? Number.NaN))
  })

  test("gets the same further runs in a merge", () => {
    const plan = createPlan(scenarioWith("rules.pin=yields"))
    const { report } = runSearch(plan, {})
    expect(report.runs).toBeGreaterThan(24)
    expect(mergeShards(plan)).toEqual(report)
  })
})

function mergeShards(plan: SearchPlan) {
  const results = [1, 2, 3].map((index) => {
    const { tally, states } = runSearch(plan, {}, { shard: { index, count: 3 } })
    return { number: index - 1, tally, states: [states] }
  })
  return runSearch(plan, {}, { results }).report
}

describe("guided runs", () => {
  test("find what twice as many unguided runs miss", () => {
    const scenario = lockScenario(["rules.pin=yields"])
    const unguided: Scenario = { ...scenario, chosen: { rules: [], budgets: [] } }
    const countFinds = (given: Scenario, seeds: number): number =>
      digits.slice(0, seeds).filter((seed) => searchLock(given, seed).verdict === "violated").length
    expect(countFinds(scenario, 30)).toBeGreaterThan(countFinds(unguided, 60))
  })

  test("are the same in shards", () => {
    const plan = createPlan(lockScenario(["rules.pin=yields", "budgets.tries=1"]), { runs: 720 })
    const { report } = runSearch(plan, {})
    expect(report.directedRuns).toBeGreaterThan(0)
    expect(mergeShards(plan)).toEqual(report)
  })

  test("sometimes keep a known bug that their job has fixed", () => {
    const plan = createPlan(storeScenario(root, {}, "rules.acknowledgement=atOnce"), {})
    const fixedBugs = ["forgotten-epoch"]
    const entries = [{ kind: "difference" as const, length: 0, run: { steps: [], spec: { picks: [], fixedBugs } } }]
    const context = newSearchContext(plan)
    const tasks = digits.flatMap((index) =>
      createTasks(context, {
        number: 100 + index,
        strategy: "fromDifferences",
        numberInStrategy: index,
        runs: 1,
        fixedBugs,
        entries,
      }),
    ) as RunBatch[]
    expect(new Set(tasks.map(({ spec }) => spec.fixedBugs.join()))).toEqual(new Set(["", ...fixedBugs]))
  })
})
