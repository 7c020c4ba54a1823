import { expect, test } from "vitest"
import { exhaustive, isNotice } from "../../src/engine/index.ts"
import { configsByGrain } from "../../src/formats/spec/grains.ts"
import { propertiesByName } from "../../src/formats/spec/system.ts"
import { scenarioWith, smallConfigs } from "../../test/small-configs.ts"
import { systems } from "../systems.ts"

test.each(systems.filter(({ name }) => name in smallConfigs))("every goal of $name has a need", (system) => {
  const all = configsByGrain(system).flatMap((config) => propertiesByName(system, config))
  const goals = all.filter(({ kind }) => kind === "sometimes").map(({ name }) => name)
  expect(goals.length).toBeGreaterThan(5)
  expect(goals.filter((name) => system.needOf?.(name) === undefined)).toEqual([])
})

/** For each goal: whether the scenario asks for it, and whether a search reaches it. Empty if the search does not end. */
function searched(model: string, config: object) {
  const scenario = scenarioWith(model, config)
  const goals = scenario.allProperties.filter((one) => one.kind === "sometimes" && !isNotice(one))
  const { bounds, properties } = exhaustive(scenario.model, goals, { maxStates: 1_000 })
  return (bounds.length > 0 ? [] : properties).map(({ name, verdict }) => ({
    name,
    config,
    isAsked: scenario.properties.some((one) => one.name === name),
    isReached: verdict === "reached",
  }))
}

test.each([{ serverCrashes: 1 }, { serverCrashes: 2 }, { cuts: 1 }, { cuts: 2 }])(
  "three servers with %j are asked for exactly the goals that a search reaches",
  (budgets) => {
    const goals = searched("zookeeper", { clients: 0, budgets })
    expect(goals.length).toBeGreaterThan(0)
    expect(goals.filter(({ isAsked, isReached }) => isAsked !== isReached)).toEqual([])
  },
)
