import { describe, expect, test } from "vitest"
import { exhaustive, explore } from "../../src/engine/index.ts"
import { configsByGrain } from "../../src/formats/spec/grains.ts"
import { isThorough } from "../../test/thorough.ts"
import { systems } from "../systems.ts"
import { createMutantCheck, findMutant, propertyMutants } from "./index.ts"

/** Enough runs to find each violation with this seed. Traces are shrunk in the slow suite. */
const find = { runs: 20_000, depth: 80, seed: 1, extraRuns: 0, shrinkStatesMax: 1_000, healEvery: 1 }

/** The properties whose mutants `npm test` searches: one or two of each system, which random runs break quickly. */
const quick = [
  "no-split-brain-in-zookeeper",
  "epochs-never-fall",
  "consumers-read-what-stays",
  "StrongIsr",
  "ShouldNotBeTriggered",
  "NoIllegalState",
  "leaders-wait-for-eligible-replicas",
  "roles-change-as-allowed",
  "MetadataLogMatchingProperty",
]
const chosen = propertyMutants.filter(({ property, isRare }) => quick.includes(property) && !isRare)

test("each of the chosen properties has a mutant", () => {
  expect(new Set(chosen.map(({ property }) => property))).toEqual(new Set(quick))
})

// The slow suite finds and shrinks the violations of all mutants, in `shrinking.slow.ts`.
describe.skipIf(isThorough).each(chosen)("$property, where $wrong", (mutant) => {
  test("is broken", () => {
    const { model, property } = createMutantCheck(mutant, "wrong")
    const { verdict, violation } = explore(model, [property], find)
    expect([verdict, violation?.property]).toEqual(["violated", mutant.property])
  })
})

/** All except LeaderInIsr, which is false from the start in every published model. */
const withRightModel = (isThorough ? propertyMutants : chosen).filter(({ rightSystem }) => rightSystem !== null)

test.each(withRightModel)("$property holds without the bug that $wrong", (mutant) => {
  const { model, property } = createMutantCheck(mutant, "right")
  const { verdict, steps } = explore(model, [property], { ...find, runs: 100 })
  // Some bugs show in the initial state already, so their scenarios need no step: a search checks those.
  expect(steps > 0 ? verdict : exhaustive(model, [property]).verdict).toBe(steps > 0 ? "passed" : "holds")
})

/** Properties that an entry of `spec/bugs` or `spec/reports` breaks, in place of a mutant. */
const brokenByReports = [
  "partitions-come-back",
  "leaders-know-their-isr",
  "clients-recover",
  "clients-do-not-fail",
  "majorities-have-a-leader",
]

test.each(systems)("every property of $name has a mutant", (system) => {
  const properties = configsByGrain(system)
    .flatMap(system.properties)
    .filter(({ kind, name }) => kind !== "sometimes" && !brokenByReports.includes(name))
  const distinct = [...new Map(properties.map((property) => [property.name + property.says, property])).values()]
  expect(distinct.filter((property) => findMutant(property) === undefined).map(({ name }) => name)).toEqual([])
})
