import { describe, expect, test, vi } from "vitest"
import { newMemoryCheckpoint } from "../../test/helpers/memory-checkpoint.ts"
import { type Action, action, always, enabledSteps, exhaustive, explore, type Model } from "./index.ts"

interface State {
  readonly count: number
  readonly budgets: Readonly<Record<string, number>>
}

const step = (name: string, by: number, more: Partial<Action<State>> = {}): Action<State> =>
  action<State>(name, {
    kind: "workload",
    guard: () => true,
    effect: (draft) => {
      draft.count = (draft.count * 3 + by) % 101
    },
    ...more,
  })

const add = step("Add", 1, { spends: "adds" })
const double = step("Double", 2)
const modelOf = (...actions: Action<State>[]): Model<State> => ({
  name: "counter",
  initial: { count: 0, budgets: { adds: 2, fires: 0 } },
  actions,
})
const small = always<State>({ name: "small", says: "It is small", broken: ({ count }) => (count > 100 ? {} : null) })

describe.each([
  ["explore", (model: Model<State>) => explore(model, [small], { runs: 20 })],
  ["exhaustive", (model: Model<State>) => exhaustive(model, [small])],
])("%s", (_, check) => {
  test("never looks at an action without a budget, and reports it as never possible", () => {
    const choices = vi.fn(() => [1])
    const { coverage } = check(
      modelOf(step("Burn", 3, { spends: "fires", choices }), add, step("Flood", 4, { spends: "floods" })),
    )
    expect(choices).not.toHaveBeenCalled()
    expect(Object.keys(coverage.actions)).toEqual(["Burn", "Add", "Flood"])
    expect(coverage).toMatchObject({ neverEnabled: ["Burn", "Flood"], withoutBudget: ["Burn", "Flood"] })
    expect(coverage.actions.Add).toBeGreaterThan(1)
  })

  test("fails where a step raises such a budget, because it would miss states", () => {
    const raise = step("Raise", 0, { effect: (draft) => Object.assign(draft.budgets, { fires: 1 }) })
    expect(() => check(modelOf(raise, step("Burn", 3, { spends: "fires" })))).toThrow("a step raised budgets.fires")
  })

  test("fails where the state has no budgets", () => {
    const model = { ...modelOf(add), initial: { count: 0 } as State }
    expect(() => check(model)).toThrow("action Add spends a budget, so the state needs budgets: { adds: 1 }")
  })
})

test("the choices of an action are not listed once its budget is used up", () => {
  const choices = vi.fn(() => [1])
  const model = modelOf(step("Add", 1, { spends: "adds", choices }))
  expect(enabledSteps(model, { count: 0, budgets: { adds: 0 } })).toEqual([])
  expect(choices).not.toHaveBeenCalled()
  expect(enabledSteps(model, model.initial)).toHaveLength(1)
})

describe.each([0, Number.POSITIVE_INFINITY])("a saved search, with %d bytes for the kernel,", (kernelBytes) => {
  const never = step("Never", 5, { guard: ({ count }) => count > 100 })
  const burn = step("Burn", 3, { spends: "fires" })
  const rare = always<State>({ name: "rare", says: "It is not 77", broken: ({ count }) => (count === 77 ? {} : null) })

  function resumed(before: Model<State>, after: Model<State>) {
    const place = newMemoryCheckpoint()
    exhaustive(before, [small, rare], { all: true, kernelBytes, depth: 4, checkpoint: place.checkpoint() })
    return exhaustive(after, [small, rare], { all: true, kernelBytes, checkpoint: place.checkpoint() })
  }

  test.each([
    ["are in another order", modelOf(add, double), modelOf(double, add)],
    ["that never happen have come", modelOf(add, double), modelOf(never, double, burn, add)],
    ["that never happen have gone", modelOf(burn, never, add, double), modelOf(double, add)],
  ])("goes on where actions %s", (_, before, after) => {
    const { states, depth, coverage } = exhaustive(after, [small, rare], { all: true })
    const { violations } = exhaustive(before, [small, rare], { all: true })
    expect(violations[0]?.length).toBeGreaterThanOrEqual(4)
    expect(resumed(before, after)).toMatchObject({ states, depth, coverage, violations })
  })

  test("is rejected where a new action is possible in a state that it has expanded", () => {
    const once = step("Once", 0, { guard: ({ count }) => count === 8, effect: () => {} })
    expect(() => resumed(modelOf(add, double), modelOf(add, double, once))).toThrow("it belongs to another search")
  })
})
