import { createHash } from "node:crypto"
import { readdirSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import * as z from "zod"
import { systems } from "../../../properties/systems.ts"
import { jugs } from "../../../test/helpers/toys/toy-systems.ts"
import { budgetSchema, optionalBudget } from "../../model/budgets.ts"
import { packageRoot } from "../../support/package-root.ts"
import { keysAt, shapeOf } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import { createDocument, readDocument } from "../../support/yaml/document.ts"
import { coveredBudgetsOf } from "./covered-budgets.ts"
import { hasOptionalPart, isOptional } from "./optional-part.ts"
import { otherBudgets } from "./other-budgets.ts"
import type { System } from "./system.ts"

const budgetsOf = ({ config }: System) => keysAt(shapeOf(config), ["budgets"])
const laterBudgetsOf = (system: System) =>
  budgetsOf(system).filter((name) => !coveredBudgetsOf(system.name)?.includes(name))
const withBudgets = systems.filter((system) => budgetsOf(system).length > 0)

/** What `otherBudgets: 2` sets in a model of that name, which has `cuts` and three new budgets. */
function setIn(name: string): readonly string[] {
  const budgets = z.object({
    cuts: budgetSchema(0, ""),
    floods: optionalBudget(""),
    fires: budgetSchema(0, ""),
    storms: budgetSchema(1, ""),
  })
  const system = { ...jugs, name, config: z.object({ budgets }) }
  return otherBudgets(createDocument({}, "s.yaml"), system, 2).map(({ text }) => text)
}

test("otherBudgets keeps a new budget of a bundled model at 0", () => {
  expect(setIn("kraft")).toEqual(["budgets.cuts=2", "budgets.storms=0"])
})

test("otherBudgets covers all budgets of a user's system", () => {
  expect(setIn("weather")).toEqual(["budgets.cuts=2", "budgets.floods=2", "budgets.fires=2", "budgets.storms=2"])
})

test("the covered budgets never change", () => {
  const digest = (names: readonly string[]) => createHash("sha256").update(names.join()).digest("hex").slice(0, 8)
  const digests = withBudgets.map(({ name }) => [name, digest(coveredBudgetsOf(name) ?? [])])
  const advice = "Users' scenarios rest on covered-budgets.ts. Only a new model adds a list there, and a digest here"
  expect(Object.fromEntries(digests), advice).toEqual({
    cluster: "6f68f43c",
    kraft: "191aecf2",
    zookeeper: "01fcf806",
    transactions: "5b5f2bd3",
    "consumer-groups": "bf83031e",
    "exactly-once": "58bec4f4",
    compaction: "f419fcb8",
  })
})

test.each(withBudgets)("a later budget of $name is 0 unless a scenario names it", (system) => {
  const config = system.config.parse(system.optionalPart ? { [system.optionalPart.key]: {} } : {})
  const positive = laterBudgetsOf(system).filter((name) => Number(partAt(config, ["budgets", name])) > 0)
  expect(positive, "These would join users' scenarios unasked. Declare them with optionalBudget").toEqual([])
})

test("the general scenarios name every later budget", () => {
  const folder = join(packageRoot, "spec/scenarios")
  const files = readdirSync(folder).filter((file) => file.endsWith(".yaml"))
  const missing = files.flatMap((file) => {
    const { data } = readDocument(join(folder, file))
    const system = withBudgets.find(({ name }) => name === partAt(data, ["model"]))
    if (system === undefined) return []
    const config = partAt(data, ["config"])
    const isGeneralFor = (name: string): boolean =>
      isOptional(system, ["budgets", name])
        ? hasOptionalPart(system, config)
        : Number(partAt(data, ["otherBudgets"])) > 0
    return laterBudgetsOf(system)
      .filter((name) => isGeneralFor(name) && partAt(config, ["budgets", name]) === undefined)
      .map((name) => `spec/scenarios/${file}: config.budgets.${name}`)
  })
  expect(
    missing,
    "otherBudgets does not cover new budgets. Set these to 2, or to 0 with a comment that says why",
  ).toEqual([])
})
