import { expect, test } from "vitest"
import { configsByGrain } from "../../src/formats/spec/grains.ts"
import { expectFixed } from "../../test/helpers/control.ts"
import { systems } from "../systems.ts"
import { createMutantCheck, findMutant, propertyMutants } from "./index.ts"

/** For each model, properties whose mutants random runs find quickly. The other tiers search for all mutants. */
const quick: Readonly<Record<string, readonly string[]>> = {
  cluster: ["epochs-never-fall", "consumers-read-what-stays"],
  kraft: ["leaders-wait-for-eligible-replicas", "roles-change-as-allowed"],
  zookeeper: ["no-split-brain-in-zookeeper"],
  transactions: ["commits-survive"],
  "consumer-groups": ["one-holder"],
  "exactly-once": ["every-input-gets-an-output"],
  compaction: ["markers-outlive-their-records"],
  "kafka/published/kafka-truncate-to-high-watermark": ["StrongIsr"],
  "kafka/published/kip-101": ["StrongIsr"],
  "kafka/published/kip-279": ["StrongIsr"],
  "kafka/published/kip-320-first-try": ["StrongIsr"],
  "kafka/published/async-isr": ["ValidHighWatermark"],
  "zookeeper/published": ["ShouldNotBeTriggered"],
  "kraft/published/quorum": ["NoIllegalState"],
  "kraft/published/kip-966": ["LeaderCandidateCompletenessProperty"],
  "kafka/published/transactions": ["TCsHaveDifferentEpochs"],
}

const chosen = propertyMutants.filter(({ system, property, isRare }) => quick[system]?.includes(property) && !isRare)

test("each model has a short search", () => {
  const searched = chosen.flatMap(({ system, rightSystem }) => [system, rightSystem ?? system])
  expect(new Set(searched)).toEqual(new Set(systems.map(({ name }) => name)))
})

test.each(chosen)("$system violates $property where $wrong, and not without that bug", (mutant) => {
  const check = (side: "wrong" | "right") => {
    const { model, property } = createMutantCheck(mutant, side)
    return { model, properties: [property] }
  }
  expect(expectFixed(check("wrong"), check("right"), { depth: 80, healEvery: 1 }).property).toBe(mutant.property)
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
