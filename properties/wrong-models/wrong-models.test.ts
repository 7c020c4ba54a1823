import { describe, expect, test } from "vitest"
import { exhaustive, explore } from "../../src/engine/index.ts"
import { configsByGrain } from "../../src/spec/grains.ts"
import { isThorough, some } from "../../test/thorough.ts"
import { systems } from "../systems.ts"
import { judged, wrongModelOf, wrongModels } from "./index.ts"

/** Enough runs to find each violation with this seed. Traces are shrunk in the slow suite. */
const find = { runs: 20_000, depth: 80, seed: 1, extraRuns: 0, shrinkStatesMax: 1_000, healEvery: 1 }

/** The slow suite shrinks the violations of all wrong models. */
const third = wrongModels.filter(({ isRare }, at) => !isRare && at % 3 === 0)

describe.skipIf(isThorough).each(third)("$property, where $wrong", (wrongModel) => {
  test("is broken", () => {
    const { model, property } = judged(wrongModel, "wrong")
    const { verdict, violation } = explore(model, [property], find)
    expect([verdict, violation?.property]).toEqual(["violated", wrongModel.property])
  })
})

/** All except LeaderInIsr, which is false from the start in every published model. */
const withRightModel = wrongModels.filter(({ rightSystem }) => rightSystem !== null)

test.each(some(withRightModel))("$property holds without the mistake that $wrong", (wrongModel) => {
  const { model, property } = judged(wrongModel, "right")
  const { verdict, steps } = explore(model, [property], { ...find, runs: 100 })
  // Some mistakes show in the initial state already, so their scenarios need no step: a search judges those.
  expect(steps > 0 ? verdict : exhaustive(model, [property]).verdict).toBe(steps > 0 ? "passed" : "holds")
})

test.each(systems)("every promise of $name has a wrong model", (system) => {
  const promises = configsByGrain(system)
    .flatMap(system.properties)
    .filter(({ kind }) => kind !== "sometimes")
  const distinct = [...new Map(promises.map((promise) => [promise.name + promise.says, promise])).values()]
  expect(distinct.filter((promise) => wrongModelOf(promise) === undefined).map(({ name }) => name)).toEqual([])
})
