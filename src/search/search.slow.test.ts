import { describe, expect, test } from "vitest"
import { storeRoot, storeScenario } from "../../test/helpers/toys/toy-store.ts"
import { always, type Progress, replay, sometimes, type Violation } from "../engine/index.ts"
import { assertScenario, search } from "../library/search.ts"
import type { KnownBugHit } from "./report.ts"

const root = storeRoot()
const scenario = (keys = {}, ...set: string[]) => storeScenario(root, keys, ...set)
const actionsOf = (violation?: Violation) => violation?.steps.map(({ action }) => action)
const vary = { size: [{ nodes: 3 }, { nodes: 4 }, { nodes: 2 }] }

describe("known bugs", () => {
  test("one that is met is listed with a trace that breaks the rules of the release, and the search continues", () => {
    const { verdict, runs, knownBugs } = search(scenario())
    expect({ verdict, runs }).toEqual({ verdict: "passed", runs: 120 })
    expect(knownBugs).toMatchObject([{ id: "forgotten-epoch", settings: [], violation: { property: "epochs-stay" } }])
    const { model, violation } = knownBugs[0] as KnownBugHit
    expect(actionsOf(violation)).toEqual(["Elect", "Crash", "Restart"])
    expect(replay(model, violation.steps).kind).not.toBe("refused")
  })

  test("one that no release fixes fails only a scenario that asks for it", () => {
    expect(search(scenario({ knownBugs: [] })).verdict).toBe("passed")
    expect(search(scenario({ knownBugs: [], failOn: ["forgotten-epoch"] })).violation?.property).toBe("epochs-stay")
  })

  test("`all` lists it", () => {
    expect(scenario({ knownBugs: "all" }).knownBugs.map(({ id }) => id)).toEqual(["forgotten-epoch"])
  })

  test.each([
    ["rules.acknowledgement=atOnce", "values-stay", ["Write", "Acknowledge"], true],
    ["rules.copying=toFirstLife", "values-spread", ["Crash", "Write"], null],
  ])("%s is found beside it, and its trace needs no fix", (rule, property, actions, shortest) => {
    const { verdict, counterexample } = search(scenario({}, rule))
    expect(verdict).toBe("violated")
    expect(counterexample).toMatchObject({ settings: [], violation: { property, shortest } })
    expect(actionsOf(counterexample?.violation)?.toSorted()).toEqual(actions.toSorted())
  })

  test("one that only stalls exempts no property about steps", () => {
    const given = scenario()
    const knownBugs = given.knownBugs.map((one) => ({ ...one, onlyStalls: true as const }))
    expect(search({ ...given, knownBugs }).violation?.property).toBe("epochs-stay")
  })

  test("a fix does not hide a third value of its rule", () => {
    expect(search(scenario({}, "rules.restart=losesValue", "nodes=2")).violation?.property).toBe("values-stay")
  })
})

describe("allowed losses", () => {
  test("without them, the fault violates its property", () => {
    const { violation } = search(scenario({ allowedLosses: {} }))
    expect(violation?.property).toBe("values-stay")
    expect(actionsOf(violation)).toContain("Wipe")
  })

  test("`all` exempts every property", () => {
    expect(search(scenario({ allowedLosses: { wipes: ["all"] } })).violation).toBeUndefined()
  })

  test("they exempt no other property", () => {
    expect(search(scenario({ allowedLosses: { wipes: ["epochs-stay"] } })).violation?.property).toBe("values-stay")
  })
})

describe("clusters", () => {
  test("runs are made in each, and a violation shrinks to the smallest", () => {
    expect(search(scenario({ vary })).clusters).toBe(4)
    const { counterexample } = search(scenario({ vary }, "rules.acknowledgement=atOnce"))
    expect(counterexample).toMatchObject({
      settings: ["nodes=2"],
      config: { nodes: 2, budgets: { writes: 1, crashes: 0, wipes: 0, elections: 0 } },
    })
  })

  test("--set keeps its value in all of them", () => {
    const { counterexample } = search(scenario({ vary }, "rules.acknowledgement=atOnce", "nodes=3"))
    expect(counterexample?.config).toMatchObject({ nodes: 3 })
  })

  test("no run spends more than the scenario allows", () => {
    const { actions } = search(scenario({ vary }, "budgets.wipes=0", "budgets.writes=1")).coverage
    expect(actions.Wipe).toBe(0)
    expect(actions.Write).toBeGreaterThan(0)
    expect(actions.Write).toBeLessThanOrEqual(120)
  })
})

test("the same seed gives the same report, and another seed other runs", () => {
  const text = (seed: number) => JSON.stringify(search(scenario({ vary }), { seed }))
  expect(text(5)).toBe(text(5))
  expect(JSON.parse(text(6)).steps).not.toBe(JSON.parse(text(5)).steps)
})

test("the sweep says which pairs it has covered", () => {
  const sweepAfter = (runs: number) => search(scenario({}, "nodes=2"), { runs }).sweep
  const kinds = ["crashes", "wipes", "elections"]
  expect(sweepAfter(100)).toBeNull()
  expect(sweepAfter(240)).toMatchObject({ kinds, searches: 1, complete: 1, pairsOf: 2, atLeast: null })
  expect(sweepAfter(480)).toMatchObject({ searches: 2, pairsOf: 2, about: "with one write" })
  expect(sweepAfter(700)).toMatchObject({ searches: 3, pairsOf: 3, triplesOf: 1 })
})

test("the default search finds what a short exhaustive search finds, however few runs the scenario has", () => {
  const rare = always<{ nodes: Record<number, { isUp: boolean; epoch: number }> }>({
    name: "rare",
    says: "Only node 3 runs, in epoch 2",
    broken: ({ nodes }) => (!nodes[1]?.isUp && !nodes[2]?.isUp && nodes[3]?.epoch === 2 ? {} : null),
  })
  const given = scenario({ run: { runs: 1 } })
  expect(search(given, { properties: [rare], runs: 1 }).violation).toBeUndefined()
  expect(search(given, { properties: [rare] }).violation).toMatchObject({ property: "rare", length: 4 })
})

test("a missed goal gets three times the runs, unless the number of runs is given", () => {
  const unreachable = sometimes({ name: "never", says: "Nothing", reached: () => false })
  const reportOf = (options: object) =>
    search(scenario({ run: { runs: 24 } }), { properties: [unreachable], ...options })
  expect(reportOf({})).toMatchObject({ verdict: "unreached", runs: 72 })
  expect(reportOf({ runs: 24 })).toMatchObject({ verdict: "unreached", runs: 24 })
})

describe("a search without an end that has missed a goal", () => {
  const given = scenario({ vary: { size: [{ nodes: 2 }] }, run: { runs: 24 } })
  /** The goal cannot be reached in the first runs, and then only in the scenario's own cluster, which few planned jobs use. */
  function searchForGoal(reachableAfter: number) {
    let made = 0
    const ownRunsAt = new Set<number>()
    const late = sometimes<{ nodes: object }>({
      name: "late",
      says: "The scenario's own cluster takes a step",
      reached(_, { nodes }) {
        if (!(3 in nodes) || made < 72) return false
        ownRunsAt.add(made)
        return made >= reachableAfter
      },
    })
    const watch = { onProgress: ({ runs }: Progress) => (made = runs), shouldStop: () => made >= 180 }
    return { ...search(given, { properties: [late], isEndless: true, ...watch }), ownRunsAt: [...ownRunsAt] }
  }

  test("seeks it after three times its runs, and then continues", () => {
    expect(searchForGoal(72)).toMatchObject({ verdict: "passed", runs: 180 })
  })

  test("gives up after as many runs as a default check adds", () => {
    expect(searchForGoal(1_000)).toMatchObject({ verdict: "unreached", runs: 180, ownRunsAt: [84, 108, 180] })
  })
})

test("a search without an end continues after its runs, until it is stopped", () => {
  let made = 0
  const options = { isEndless: true, onProgress: ({ runs }: Progress) => (made = runs), shouldStop: () => made >= 300 }
  expect(search(scenario(), options)).toMatchObject({ verdict: "passed", runs: 300, bounds: [{ bound: "stopped" }] })
})

describe("assertScenario", () => {
  test("returns the report of a pass", () => {
    expect(assertScenario(scenario(), { runs: 12 }).runs).toBe(12)
  })

  test("throws with the cluster and the counterexample, also for a property of the test", () => {
    const mine = always<{ written: number }>({
      name: "one-write",
      says: "One write is enough",
      broken: ({ written }) => (written > 1 ? {} : null),
    })
    expect(() => assertScenario(scenario({ vary }), { properties: [mine], seed: 3 })).toThrow(
      /^✗ violated: .*\nProperty one-write is violated: One write is enough\nWith these settings: nodes=2\n.*Write.*{"seed":3} \(build [0-9a-f]{12}\)$/s,
    )
  })

  test("throws where nothing happened", () => {
    expect(() => assertScenario(scenario({ otherBudgets: 0 }))).toThrow("no run took a step")
  })
})
