import { describe, expect, test } from "vitest"
import { consistent, twoPhase } from "../../../../test/helpers/toys/two-phase.ts"
import { type Action, type ActionKind, action, explore, type Model, type RunTally, strategies } from "../../index.ts"
import { newRowModel } from "../../memo/row-model.ts"
import { noObserver } from "../count/run-counter.ts"
import { generateRun } from "../draw-run.ts"
import { newRunSeeds } from "../run-seeds.ts"
import { newRunSetup } from "../run-setup.ts"
import { PlainWalk } from "../walk/plain-walk.ts"
import { RowWalk } from "../walk/row-walk.ts"
import { swarm } from "./swarm.ts"

const kinds: readonly ActionKind[] = ["protocol", "workload", "fault", "healing"]

const never = <S>(name: string, kind: ActionKind): Action<S> =>
  action<S>(name, { kind, guard: () => false, effect: () => {} })

/** A model with its actions in another order, and with an action of each kind that is never possible. */
function rearranged<S extends object>(model: Model<S>): Model<S> {
  const [first, ...others] = kinds.map((kind, index) => never<S>(`${"ARSZ"[index]}Never`, kind))
  return { ...model, actions: [first as Action<S>, ...model.actions.toReversed(), ...others] }
}

const protocolOnly = twoPhase(3)
const mixed = {
  ...protocolOnly,
  actions: protocolOnly.actions.map((one, index) => ({ ...one, kind: kinds[index % kinds.length] as ActionKind })),
}
type Toy = typeof protocolOnly

describe.each(strategies)("with the strategy %s, other orders of actions and impossible actions", (strategy) => {
  function runsOf(model: Toy, isPlain: boolean) {
    const walk = isPlain ? new PlainWalk(model, []) : new RowWalk(newRowModel(model, []))
    const setup = { ...newRunSetup(model, [], { strategy }), walks: { next: () => walk } }
    const seeds = newRunSeeds(7)
    return Array.from({ length: 60 }, (_, number) =>
      generateRun({ ...setup, depth: 20 }, seeds(number), noObserver as never)
        .steps.map(({ action, choice }) => `${action} ${JSON.stringify(choice)}`)
        .join(),
    )
  }

  test.each([
    ["of all kinds", mixed],
    ["of the protocol only", protocolOnly],
  ])("change no run of a model with actions %s, on rows and on plain states", (_, model) => {
    const runs = runsOf(model, false)
    expect(new Set(runs).size).toBeGreaterThan(15)
    expect(runsOf(rearranged(model), false)).toEqual(runs)
    expect(runsOf(rearranged(model), true)).toEqual(runs)
  })

  test("change no shrunk trace", () => {
    const model = twoPhase(3, "broken")
    const { violation, steps, states } = explore(model, [consistent], { strategy })
    expect(violation).toBeDefined()
    expect(explore(rearranged(model), [consistent], { strategy })).toMatchObject({ violation, steps, states })
  })

  test("change nothing that shards add up to", () => {
    const options = { strategy, runs: 40, depth: 20 }
    const other = rearranged(mixed)
    const tallies = [1, 2].map((index) => explore(other, [], { ...options, shard: { index, count: 2 } }).tally)
    const { steps, states, coverage } = explore(mixed, [], options)
    const merged = explore(other, [], { ...options, tallies: tallies as RunTally[] })
    expect(merged).toMatchObject({ steps, states, coverage: { actions: coverage.actions } })
  })
})

test("swarm draws actions in proportion to their speeds, which differ from run to run", () => {
  const actions = ["A", "B"].map((name) => never(name, "protocol"))
  const seeds = newRunSeeds(1)
  const shares = Array.from({ length: 60 }, (_, number) => {
    const pick = swarm(actions, seeds(number), () => {})
    const picked = Array.from({ length: 2_000 }, () => pick({ many: () => 1, one: (index) => index }))
    return picked.filter((index) => index === 0).length / picked.length
  })
  const expected = [1 / 10, 1 / 4, 1 / 2, 3 / 4, 9 / 10]
  const nearest = shares.map((share) => expected.find((one) => Math.abs(one - share) < 0.04))
  expect(new Set(nearest)).toEqual(new Set(expected))
})
