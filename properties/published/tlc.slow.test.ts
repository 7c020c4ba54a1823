import { expect, test } from "vitest"
import { publishedConfig } from "../../src/model/published/kafka/config.ts"
import { publishedSpecs } from "../../src/model/published/kafka/specs.ts"
import { createSearch, invariants, rows } from "./compare-with-tlc.ts"
import { publishedProperties } from "./index.ts"
import { tlcFigures } from "./tlc.ts"

test("there are figures for every module", () => {
  expect(Object.keys(tlcFigures)).toEqual([...publishedSpecs.map(({ module }) => module), "AsyncIsr"])
  expect(rows.length).toBeGreaterThan(80)
})

// `test/engines/published.ts` compares the numbers of states.
const breaking = rows.flatMap((row) =>
  invariants.flatMap((name) =>
    typeof row.figures[name] === "number" ? [{ ...row, name, states: row.figures[name] }] : [],
  ),
)

test.each(breaking)(
  "$module within $figures.bounds breaks $name in a trace of $states states",
  ({ search, name, states }) => {
    const { verdict, violation } = search([name])
    expect([verdict, violation && violation.length + 1]).toEqual(["violated", states])
  },
)

test.each(publishedSpecs)("$module breaks LeaderInIsr from the start, as TLC says", ({ model }) => {
  const { violation } = createSearch(model(publishedConfig.parse({})), publishedProperties)(["LeaderInIsr"])
  expect(violation).toMatchObject({ length: 0, where: { leader: null } })
})
