import { describe, expect, test } from "vitest"
import { parse } from "yaml"
import { systems } from "../../../properties/systems.ts"
import { isTest, projectFiles } from "../../../test/helpers/project-files.ts"
import { narrowTerminal, quorate, rowsOf, toyDemonstration, toyRoot } from "../../../test/helpers/toy-io.ts"
import { findStep } from "../../engine/walk.ts"
import { listScenarioNames } from "../../formats/spec/find-scenario.ts"
import { applyOverrides, parseOverride } from "../../formats/spec/overrides.ts"
import type { System } from "../../formats/spec/system.ts"
import { groupBy } from "../../support/collections.ts"
import { packageRoot } from "../../support/package-root.ts"
import { describeModel, type ListedModel } from "./model.ts"
import { featureSettings } from "./variants.ts"

const root = toyRoot()
const list = (...words: readonly string[]): string =>
  quorate(root, ["list", ...words], { width: 200 }, toyDemonstration, systems).out

test("a model without budgets and levels has only the sections that it needs", () => {
  expect(quorate(root, ["list", "lamp"]).out).toBe(`Model lamp
  A lamp that can break.

Properties (1): checked by default
  it-shines-again  afterHealing (liveness)
      Once nothing breaks any more, the lamp shines

Actions of kind fault (1): the environment breaks something
  Break
      null

Actions of kind healing (1): the environment repairs something
  Mend
      null

A step of a trace names an action, and one value for each of its fields:
  - { action: Break, choice: null }`)
})

test("list fits one screen, and names every scenario, then every model, then the next commands", () => {
  const { out } = quorate(packageRoot, ["list"], narrowTerminal, toyDemonstration, systems)
  expect(rowsOf(out)).toBeLessThanOrEqual(24)
  const [scenarios, models, next] = out
    .replaceAll(/(\S+){([^}]*)}/g, (_, folder: string, names: string) => names.replaceAll(/[\w-]+/g, `${folder}$&`))
    .split("\n\n")
    .map((part) => part.split(/[\s,]+/))
  expect(scenarios).toEqual(expect.arrayContaining([...listScenarioNames(packageRoot)]))
  expect(models).toEqual(expect.arrayContaining(systems.map(({ name }) => name)))
  expect(next).toContain("--verbose")
})

describe("list kraft", () => {
  const text = list("kraft")

  test.each([
    /Properties \(\d+\).*\n {2}answered-is-committed {2}always \(invariant\)\n/,
    /\n {2}removed-leaders-leave {2}afterHealing \(liveness\) · with kraft.grain=voters\n/,
    /Properties with a condition[\s\S]*\n {2}writes-go-on {2}whileFaultsStay \(liveness\)\n[\s\S]*\nGoals/,
    /\nGoals[\s\S]*\n {2}another-controller-leads {2}with kraft.grain=raft\|voters\n[\s\S]*\nAllowed outcomes/,
    /\n {2}brokerCrashes {2}2 by default · spent by CrashBroker\n {6}A broker crashes\n/,
    /\n {2}Produce {2}spends records\n {6}{ client: 1, partition: orders-0\|\S+, acks: all\|"1"\|"0" }\n/,
    /\n {2}ChangeController {2}.*its choices depend on the state · with kraft.grain=log\n {6}{ keeps: 0 }\n/,
    /\n {2}RetryProduce {2}with kafka.producer=retries\n/,
    /\n {2}RequestTimesOut\n.*partition\?: orders-0/,
  ])("shows %s", (pattern) => expect(text).toMatch(pattern))

  test("ends with a step that a trace can have", () => {
    expect(parse(text.split("\n").at(-1) ?? "")).toEqual([{ action: "AddBroker", choice: { broker: 1 } }])
  })
})

test("the fields of choices that only later states have come from a run", () => {
  const { actions }: ListedModel = JSON.parse(list("kraft/published/kip-966", "--json"))
  const request = actions.find(({ name }) => name === "ReceiveBrokerRegRequest")
  expect(request).toMatchObject({ dependsOnState: true, needs: ["noDataLossShutdownLimit=1"] })
  expect(request?.fields.map(({ name }) => name)).toEqual(["broker", "nth", "elected"])
})

describe("the models of the package", () => {
  const models = systems.map(describeModel)
  const listed = models.flatMap(({ actions, properties }) => [...actions, ...properties])

  test("list every action and property that the sources define; if not, add to featureSettings", () => {
    const defined = projectFiles()
      .filter((file) => /^(src\/model|tools\/serve\/model|properties)\//.test(file.path) && !isTest(file))
      // A situation is no property that a user can name.
      .filter(({ path }) => path !== "properties/situations.ts")
      .flatMap(({ text }) => [...text.matchAll(/\baction<.*>\(\s*"(\w+)"|\bname: "([\w-]+)",\s+says:/g)])
      .map(([, action, property]) => action ?? property)
    expect(defined.length).toBeGreaterThan(250)
    // These belong to no model: the first to the comparison of ensemble sizes, and the second to drivers with a clock.
    expect(defined.filter((one) => !listed.some(({ name }) => name === one))).toEqual([
      "rests-committing",
      "RemoveLaggingFollowers",
    ])
  })

  test("need each of featureSettings", () => {
    const needed = listed.flatMap(({ needs }) => needs)
    expect(featureSettings.flat().filter((one) => !needed.includes(one))).toEqual([])
  })

  test("have the example of each action among its choices, with the settings that the list names", () => {
    const wrong = models.flatMap(({ actions }, index) => {
      const system = systems[index] as System
      const fixed = actions.filter(({ dependsOnState }) => !dependsOnState)
      return [...groupBy(fixed, ({ needs }) => needs.join()).values()].flatMap((same) => {
        const overrides = same[0].needs.map((text) => parseOverride(text.replace(/=.*\|/, "=")))
        const model = system.model(applyOverrides(system, system.config.parse({}), overrides))
        return same.filter(({ name, example }) => !findStep(model, model.initial, { action: name, choice: example }))
      })
    })
    expect(wrong).toEqual([])
  })
})
