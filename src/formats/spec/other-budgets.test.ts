import { expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { parseText } from "../../support/yaml/document.ts"
import { parseOverride } from "./overrides.ts"
import { buildScenario } from "./scenario.ts"

function allowed(model: string, more: string, ...sets: string[]) {
  const text = `model: ${model}\nabout: Cuts.\nconfig: { budgets: { cuts: 3 } }\n${more}`
  const { initial } = buildScenario(parseText(text, "s.yaml"), systems, sets.map(parseOverride)).model
  return Object.fromEntries(Object.entries((initial as { budgets: object }).budgets).filter(([, left]) => left > 0))
}

test.each(["cluster", "kraft", "zookeeper"])("otherBudgets: 0 leaves a %s only the budgets that it names", (model) => {
  expect(Object.keys(allowed(model, "")).length).toBeGreaterThan(1)
  expect(allowed(model, "otherBudgets: 0")).toEqual({ cuts: 3 })
})

test("--set can switch one on again", () => {
  expect(allowed("cluster", "otherBudgets: 0", "budgets.records=2")).toEqual({ cuts: 3, records: 2 })
})

test("another number allows each of the others so often, as far as the release has it", () => {
  expect(allowed("cluster", "otherBudgets: 2")).toMatchObject({
    cuts: 3,
    records: 2,
    lostDisks: 2,
    uncleanElections: 2,
  })
  expect(allowed("cluster", "otherBudgets: 2", "kafka.profile=2.0")).not.toHaveProperty("uncleanElections")
})

test("a negative number is refused at its line", () => {
  expect(() => allowed("cluster", "otherBudgets: -1")).toThrow(/s.yaml:4:.*otherBudgets: expected .*, found -1/)
})
