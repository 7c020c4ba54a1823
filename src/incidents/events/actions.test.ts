import { describe, expect, test } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { buildVariants } from "../../cli/list/variants.ts"
import { nameOfWord } from "../language/vocabulary.ts"
import { hasKey } from "../resolve/grain.ts"
import { vocabularies } from "./vocabularies.ts"

/** The faults, requests and repairs that have no event, each with the reason. */
const withoutEvent: Record<string, string> = {
  DelayChannel: "It only undoes `prompt`. An event delays any message with a race",
  ChangeTransactionVersion: "An incident keeps its features. A scenario searches the upgrades and downgrades",
  ElectPeriodically: "It is a timeout, so it happens whenever the cluster settles",
}

describe.each([...vocabularies])("%s", (model, { words, eventNeeds }) => {
  const system = systems.find(({ name }) => name === model) as (typeof systems)[number]
  const actions = buildVariants(system)
    .flatMap((variant) => variant.model.actions)
    .filter(({ kind }) => kind !== "protocol")
    // The ZooKeeper of a cluster has no budget for some faults of an ensemble, so they never happen there.
    .filter(({ spends }) => spends === undefined || spends === "late" || hasKey(system, ["budgets", spends]))

  test("each fault, request and repair has an event or a reason", () => {
    const covered = [...words.flatMap((word) => word.actions), ...Object.keys(withoutEvent)]
    expect([...new Set(actions.map(({ name }) => name))].filter((name) => !covered.includes(name))).toEqual([])
  })

  test("each event has the budgets that its actions spend", () => {
    // A write creates a topic only if the file asks for that.
    const spent = actions.filter(({ spends }) => spends !== undefined && spends !== "missingTopicsCreated")
    const lacking = words.filter((word) =>
      spent.some(({ name, spends = "" }) => word.actions.includes(name) && !word.spends.includes(spends)),
    )
    expect(lacking.map(nameOfWord)).toEqual([])
  })

  test("each event has one entry in the table of needs", () => {
    expect(Object.keys(eventNeeds).toSorted()).toEqual(words.map(nameOfWord).toSorted())
  })
})
