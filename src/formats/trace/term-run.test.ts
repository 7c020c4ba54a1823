import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../support/package-root.ts"
import { readRules } from "../spec/rules.ts"
import { readTerms } from "../spec/terms.ts"
import { runTermExample } from "./term-run.ts"

const terms = readTerms(join(packageRoot, "spec/terms"))
const rules = readRules(join(packageRoot, "spec/rules")).map(({ id }) => id)

describe.each(terms)("$term", (term) => {
  test("has a run in which every event is possible", () => {
    expect(runTermExample(term, systems).steps.length).toBeGreaterThan(term.events.length)
  })

  test("names rules that exist, and has two sentences", () => {
    expect(term.rules.filter((id) => !rules.includes(id))).toEqual([])
    expect(term.says.match(/\.(?= [A-Z]|$)/g)).toHaveLength(2)
  })
})

test("an event that is not possible is named with its line", () => {
  const [term] = terms
  const wrong = { ...term, events: [{ action: "CrashBroker", choice: { broker: 99 } }] } as (typeof terms)[number]
  expect(() => runTermExample(wrong, systems)).toThrow(/:\d+:\d+: events: CrashBroker is not possible there/)
})
