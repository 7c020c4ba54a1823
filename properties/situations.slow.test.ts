// A situation that a counterexample lacks is not what its property needs. One that no correct model reaches would make each pass undecided.

import { readdirSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { type Property, SituationWatch } from "../src/engine/index.ts"
import { isCounted } from "../src/engine/property.ts"
import { readTrace } from "../src/formats/trace/read.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { createMutantCheck, propertyMutants } from "./mutants/index.ts"
import { systems } from "./systems.ts"

const folder = join(packageRoot, "traces")
const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".yaml"))

/** The situation of a main guarantee is the usual way to violate it, and a bug can violate it before that. */
const isNecessary = (property: Property<object>): boolean => property.exercisedBy !== undefined && !isCounted(property)

test("each stored counterexample has the situation of its property", () => {
  const traces = files.map((file) => readTrace(join(folder, file), systems))
  const situated = traces.filter(({ property, data }) => isNecessary(property) && data.steps.length > 0)
  const unexercised = situated.filter(({ model, property, data: { steps, healing = [] } }) =>
    new SituationWatch([property])
      .follow(model, [...steps, ...healing])
      .listUnexercised()
      .includes(property.name),
  )
  expect(situated.length).toBeGreaterThan(150)
  expect(unexercised.map(({ file, property }) => `${file}: ${property.exercisedBy?.says}`)).toEqual([])
})

test("without its bug, a mutant still reaches the situation of its property", () => {
  const checks = propertyMutants
    .filter(({ rightSystem }) => rightSystem !== null)
    .map((one) => createMutantCheck(one, "right"))
  const reached = new Set<string>()
  const keyOf = ({ says, exercisedBy }: Property<object>): string => `${says}: ${exercisedBy?.says}`
  for (const { model, property } of checks.filter(({ property }) => isNecessary(property))) {
    if (reached.has(keyOf(property))) continue
    const watch = new SituationWatch([property])
      .probe(model, { runs: 300 })
      .probe(model, { runs: 100, strategy: "events" })
    if (watch.listUnexercised().length === 0) reached.add(keyOf(property))
  }
  const missed = checks.filter(({ property }) => isNecessary(property) && !reached.has(keyOf(property)))
  expect(missed.map(({ property }) => `${property.name}: ${property.exercisedBy?.says}`)).toEqual([])
})
