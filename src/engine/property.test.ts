import { describe, expect, test } from "vitest"
import { action, alwaysForEach, exhaustive, explore, type Model } from "./index.ts"

interface Bank {
  readonly balances: number[]
}

const noOverdraft = alwaysForEach<Bank, number>({
  name: "no-overdraft",
  says: "No balance is negative",
  each: ({ balances }) => balances,
  broken: (_state, balance) => (balance < 0 ? { balance } : null),
})

/** A bank whose balances go through these lists. */
function bank(balances: number[], ...later: number[][]): Model<Bank> {
  const all = [balances, ...later]
  const next = action<Bank, number>("Next", {
    kind: "workload",
    choices: [...later.keys()],
    guard: (state, at) => state.balances.join() === all[at]?.join(),
    effect: (_draft, at) => ({ balances: later[at] }),
  })
  return { name: "bank", initial: { balances }, actions: [next] }
}

describe.each([exhaustive, explore])("alwaysForEach in $name", (check) => {
  test.each([
    ["an item that changes", bank([1, 1], [-1, 1])],
    ["an item that is added", bank([1, 1], [1, 1, 1, -1])],
    ["a list that is empty at first", bank([], [1], [1, -1])],
  ])("checks %s", (_, model) => {
    expect(check(model, [noOverdraft]).violation?.where).toEqual({ balance: -1 })
  })

  test("accepts a list that shrinks", () => {
    expect(check(bank([1, 2, 3], [1], []), [noOverdraft]).verdict).toMatch(/holds|passed/)
  })
})
