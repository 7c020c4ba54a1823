import { describe, expect, test } from "vitest"
import { dieHard, neverFour } from "../../../test/helpers/toys/jugs.ts"
import { budgetsFall, everyoneServed, oneToken, ring, tokenMadeAgain } from "../../../test/helpers/toys/ring.ts"
import { consistent, twoPhase } from "../../../test/helpers/toys/two-phase.ts"
import { exhaustive } from "../exhaustive/exhaustive.ts"
import { action, type Step } from "../model.ts"
import { replay } from "../replay.ts"
import { strategies } from "../strategies.ts"
import { explore } from "./explore.ts"

const seeds = Array.from({ length: 20 }, (_, seed) => seed + 1)
const lengths = {
  jugs: exhaustive(dieHard, [neverFour]).violation?.length,
  twoPhase: exhaustive(twoPhase(4, "broken"), [consistent]).violation?.length,
  hasty: exhaustive(ring(5, "hasty"), [oneToken]).violation?.length,
}

test.each(seeds)("what random runs find shrinks to the shortest trace (seed %i)", (seed) => {
  expect(lengths).toEqual({ jugs: 6, twoPhase: 11, hasty: 2 })
  expect(explore(dieHard, [neverFour], { seed }).violation).toMatchObject({ length: 6, shortest: true })
  expect(explore(twoPhase(4, "broken"), [consistent], { seed }).violation).toMatchObject({ length: 11 })
  expect(explore(ring(5, "hasty"), [oneToken], { seed }).violation).toMatchObject({ length: 2, shortest: true })
})

test.each(seeds)("a trace that does not heal shrinks to the steps that matter (seed %i)", (seed) => {
  const { violation } = explore(ring(3, "forgetful"), [everyoneServed], { seed })
  expect(violation).toMatchObject({ property: "everyone-served", length: 2, shortest: null })
  expect(violation?.steps.map(({ action }) => action).sort()).toEqual(["Crash", "Wish"])
  expect(violation?.healing).toEqual([{ action: "Restart", choice: "1" }])
})

test("healing that never settles is told by its bound", () => {
  const { violation } = explore(ring(3, "restless"), [everyoneServed], { healingStepsMax: 40 })
  expect(violation).toMatchObject({ length: 1, unsettledAfter: 40 })
})

test("the same seed gives the same report, another seed another one", () => {
  const report = (seed: number) => explore(ring(4), [oneToken, everyoneServed, tokenMadeAgain], { seed, runs: 50 })
  expect(report(7)).toEqual(report(7))
  expect(report(7)).not.toEqual(report(8))
})

test("the path comes to the same violation again, and its steps replay", () => {
  const model = twoPhase(5, "broken")
  const { violation } = explore(model, [consistent], { seed: 3 })
  const again = explore(model, [consistent], { seed: 3, path: violation?.path ?? "" })
  expect(again.violation).toEqual(violation)
  expect(replay(model, violation?.steps ?? []).kind).toBe("replayed")
})

test("a pass tells what it covers", () => {
  const report = explore(ring(3), [oneToken, budgetsFall, everyoneServed, tokenMadeAgain], { runs: 200, depth: 30 })
  expect(report).toMatchObject({ verdict: "passed", engine: "random", seed: 1, runs: 200, bounds: [] })
  expect(report.depth).toBeLessThanOrEqual(30)
  expect(report.states.generated).toBe(report.runs + report.steps)
  const { actions, neverEnabled, goals, healed } = report.coverage
  expect(Object.values(actions).reduce((sum, count) => sum + count, 0)).toBe(report.steps)
  expect(neverEnabled).toEqual([])
  expect(goals["token-made-again"]).toBeGreaterThan(10)
  expect(report.properties.map(({ verdict, runs }) => [verdict, runs])).toEqual([
    ["passed", 200],
    ["passed", 200],
    ["passed", healed.runs],
    ["reached", goals["token-made-again"]],
  ])
  expect(healed.steps).toBeLessThan(report.steps / 5)
})

test("random runs see the same states as the exhaustive search, in the end", () => {
  const { states } = exhaustive(ring(2), [])
  for (const strategy of strategies) {
    expect(explore(ring(2), [], { runs: 2_000, depth: 40, strategy }).states.distinct).toBe(states.distinct)
  }
})

test("what never happens is told", () => {
  const report = explore(ring(3, "none", 0), [tokenMadeAgain], { runs: 100 })
  expect(report.verdict).toBe("unreached")
  expect(report.coverage.neverEnabled).toEqual(["Make", "Crash", "Restart"])
  expect(report.properties).toEqual([{ name: "token-made-again", kind: "sometimes", verdict: "unreached", runs: 0 }])
})

test.each(strategies)("what was possible and not taken is not called impossible (%s)", (strategy) => {
  const actions = Array.from({ length: 40 }, (_, number) =>
    action<{ readonly steps: number }>(`Action${number}`, {
      kind: "protocol",
      guard: ({ steps }) => number < 30 || steps > 1_000,
      effect: (draft) => {
        draft.steps += 1
      },
    }),
  )
  const model = { name: "wide", initial: { steps: 0 }, components: { steps: "one" }, actions } as const
  const { coverage } = explore(model, [], { runs: 1, depth: 5, strategy })
  expect(Object.values(coverage.actions).filter((times) => times > 0).length).toBeLessThanOrEqual(4)
  for (const name of coverage.neverEnabled) expect(Number(name.slice("Action".length))).toBeGreaterThanOrEqual(30)
  if (strategy !== "swarm" && strategy !== "events") expect(coverage.neverEnabled).toHaveLength(10)
})

describe("runs that judge nothing do not pass", () => {
  const stuck = { ...twoPhase(3), actions: [] }

  test("where no step is taken", () => {
    const report = explore(stuck, [consistent], { runs: 5 })
    expect(report).toMatchObject({ verdict: "unreached", steps: 0 })
    expect(report.properties).toEqual([{ name: "consistent", kind: "always", verdict: "not-judged", runs: 0 }])
    expect(explore(twoPhase(3), [consistent], { runs: 5, depth: 1 }).verdict).toBe("unreached")
    expect(explore(twoPhase(3), [consistent], { runs: 5, depth: 2 }).verdict).toBe("passed")
  })

  test("where there is nothing to check, or no run comes to it", () => {
    expect(explore(twoPhase(3), [], { runs: 5 }).verdict).toBe("unreached")
    const healed = (healEvery: number) => explore(ring(3), [everyoneServed], { runs: 2, seed: 3, healEvery })
    expect(healed(1).verdict).toBe("passed")
    expect(healed(1_000_000)).toMatchObject({ verdict: "unreached", properties: [{ verdict: "not-judged", runs: 0 }] })
  })

  test("and a violation in the initial state is one", () => {
    expect(explore(stuck, [neverEmpty], { runs: 5 }).verdict).toBe("violated")
  })
})

test.each([
  [{ runs: -5 }, "option runs: expected a whole number, 1 or more, found -5"],
  [{ runs: 2.5 }, "found 2.5"],
  [{ runs: Number.NaN }, "found NaN"],
  [{ depth: 0 }, "option depth: expected a whole number, 1 or more, found 0"],
  [{ depth: "9" as never }, "option depth"],
  [{ seed: 1.5 }, "option seed: expected a whole number from"],
  [{ seed: Number.POSITIVE_INFINITY }, "option seed"],
  [{ seed: 2 ** 31 }, "option seed: expected a whole number from -2147483648 to 2147483647, found 2147483648"],
  [{ path: "first" }, "option path: expected the path of a violation, such as 12:0:0, found first"],
  [{ healEvery: 0 }, "option healEvery"],
  [
    { strategy: "random" as never },
    "option strategy: expected swarm, uniform, priorities, actionPriorities, events, races, found random",
  ],
])("options that make no sense are refused: %j", (options, message) => {
  const refused = expect.objectContaining({ code: "USAGE", message: expect.stringContaining(message) })
  expect(() => explore(ring(3), [oneToken], options)).toThrow(refused)
})

test("whoever watches can stop it, and the report says so", () => {
  let asked = 0
  const seen: number[] = []
  const report = explore(twoPhase(3), [consistent], {
    runs: 100_000,
    shouldStop: () => ++asked > 20,
    onProgress: ({ steps }) => seen.push(steps),
  })
  expect(report).toMatchObject({ verdict: "passed", bounds: [{ bound: "stopped" }] })
  expect(report.runs).toBeLessThan(1_000)
  expect(seen).toHaveLength(21)
  expect(explore(twoPhase(3), [], { shouldStop: () => true }).verdict).toBe("undecided")
})

describe("a caller can stop the shrinking too, and gets the best trace so far", () => {
  /** Runs until it has asked so often whether to stop, and counts the effects that run after that. */
  function stopAfter(asks: number) {
    let asked = 0
    let effectsAfter = 0
    const model = twoPhase(5, "broken")
    const actions = model.actions.map((definition): typeof definition => ({
      ...definition,
      effect: (draft, choice) => {
        if (asked > asks) effectsAfter += 1
        definition.effect(draft, choice)
      },
    }))
    const { violation, bounds } = explore({ ...model, actions }, [consistent], { shouldStop: () => ++asked > asks })
    return { violation, bounds, asked, effectsAfter }
  }

  const whole = stopAfter(Number.POSITIVE_INFINITY)

  test("and without a stop nothing is said of it", () => {
    expect(whole.violation).toMatchObject({ length: 13 })
    expect(whole.violation?.shrinkingStopped).toBeUndefined()
    expect(whole.bounds).toEqual([])
  })

  test.each([0.02, 0.1, 0.6, 0.3, 0.9])("after %d of the questions", (part) => {
    const { violation, bounds, asked, effectsAfter } = stopAfter(Math.floor(whole.asked * part))
    expect(violation).toMatchObject({ property: "consistent", shrinkingStopped: true })
    expect(bounds).toEqual([{ bound: "stopped" }])
    const steps = violation?.steps ?? []
    expect(judgeSteps(steps)).toBe("broken by the last")
    expect(steps.length).toBeLessThan(100)
    expect(asked).toBe(Math.floor(whole.asked * part) + 1)
    expect(effectsAfter).toBeLessThan(500)
  })

  function judgeSteps(steps: readonly Step[]): string {
    const { kind, states } = replay(twoPhase(5, "broken"), steps)
    const broken = states.map((state) => consistent.kind === "always" && consistent.broken(state) !== null)
    return kind === "replayed" && broken.indexOf(true) === steps.length
      ? "broken by the last"
      : "not broken by the last"
  }
})

test("the count of states is bounded, and the report says so", () => {
  const report = explore(twoPhase(5), [], { runs: 100, statesSeenMax: 50 })
  expect(report).toMatchObject({ states: { distinct: 50 }, bounds: [{ bound: "statesSeen", limit: 50 }] })
})

test("a model that is wrong from the start needs no steps", () => {
  const { violation } = explore(ring(3), [{ ...neverEmpty }], {})
  expect(violation).toMatchObject({ property: "never-empty", length: 0, shortest: true })
})

const neverEmpty = {
  kind: "always",
  name: "never-empty",
  says: "",
  broken: () => ({ why: "it is" }),
} as const
