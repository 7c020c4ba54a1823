import { expect, test } from "vitest"
import { isCounted, needsAnItem } from "../src/engine/index.ts"
import { configsByGrain } from "../src/formats/spec/grains.ts"
import { propertiesByName } from "../src/formats/spec/system.ts"
import { isSafety } from "../src/search/plan.ts"
import { systems } from "./systems.ts"

const bySystem = systems.map((system) => {
  const configs = configsByGrain(system)
  const key = system.optionalPart?.key
  const withPart = key === undefined ? [] : [system.config.parse({ [key]: {} })]
  const properties = [...configs, ...withPart].flatMap((config) => [
    ...propertiesByName(system, config),
    ...(system.conditional?.(config) ?? []),
  ])
  return { name: system.name, properties }
})

test.each(bySystem)("each safety property of $name says what exercises it", ({ properties }) => {
  const safety = properties.filter(isSafety)
  expect(safety).not.toEqual([])
  expect(safety.filter((one) => one.exercisedBy === undefined || needsAnItem(one)).map(({ name }) => name)).toEqual([])
})

test.each(bySystem)("in $name, no situation has the name of a property or a goal", ({ properties }) => {
  const situations = properties.flatMap(({ exercisedBy }) => exercisedBy?.name ?? [])
  expect(properties.filter(({ name }) => situations.includes(name))).toEqual([])
})

test("a check that names no property counts only the situations of the main guarantees and of a few requests", () => {
  const counted = bySystem.flatMap(({ properties }) => properties.filter((one) => isCounted(one) && !one.title))
  expect([...new Set(counted.map(({ name }) => name))].sort()).toEqual([
    "acknowledged-writes-are-durable",
    "committed-metadata-stays",
    "consumers-skip-nothing",
    "deletions-complete",
    "one-client-holds-the-lock",
    "reassignments-complete",
  ])
})
