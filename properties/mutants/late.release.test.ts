import { expect, test } from "vitest"
import { exhaustive } from "../../src/engine/index.ts"
import { createMutantCheck, type PropertyMutant, propertyMutants } from "./index.ts"

/** As in the scenario `smallest`. */
const prompt = ["clients", "zookeeper", "control", "checkpoints"]

/** The properties whose mutants need a late message. */
const missed = [
  "one-controller-acts",
  "stopping-brokers-stay-out-of-isrs",
  "cluster-heals",
  "replicas-catch-up",
  "deletions-complete",
  "records-keep-their-order",
  "leaders-know-min-insync-replicas",
]

const ofCluster = propertyMutants.filter(({ system }) => system === "cluster")

function verdictOf(one: PropertyMutant, side: "wrong" | "right", late: number): string {
  const { model, property } = createMutantCheck({ ...one, config: { ...one.config, prompt, late } }, side)
  return exhaustive(model, [property]).verdict
}

test("without a late channel, a search misses these mutants and no others", () => {
  const unnoticed = ofCluster.filter((one) => verdictOf(one, "wrong", 0) !== "violated")
  expect(unnoticed.map(({ property }) => property)).toEqual(missed)
})

test.each(ofCluster.filter(({ property }) => missed.includes(property)))(
  "with one late channel, $property fails on its mutant and holds on the right one",
  (one) => {
    expect(verdictOf(one, "wrong", 1)).toBe("violated")
    expect(verdictOf(one, "right", 1)).toBe("holds")
  },
)
