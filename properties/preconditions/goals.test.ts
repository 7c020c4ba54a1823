import { expect, test } from "vitest"
import { configsByGrain } from "../../src/formats/spec/grains.ts"
import { propertiesByName } from "../../src/formats/spec/system.ts"
import { smallConfigs } from "../../test/helpers/model/small-configs.ts"
import { searchGoals } from "../../test/helpers/properties/searched-goals.ts"
import { systems } from "../systems.ts"

test.each(systems.filter(({ name }) => name in smallConfigs))("every goal of $name has a need", (system) => {
  const all = configsByGrain(system).flatMap((config) => propertiesByName(system, config))
  const goals = all.filter(({ kind }) => kind === "sometimes").map(({ name }) => name)
  expect(goals.length).toBeGreaterThan(5)
  expect(goals.filter((name) => system.needOf?.(name) === undefined)).toEqual([])
})

test.each([{ serverCrashes: 1 }, { serverCrashes: 2 }, { cuts: 1 }, { cuts: 2 }])(
  "three servers with %j are asked for exactly the goals that a search reaches",
  (budgets) => {
    const goals = searchGoals("zookeeper", { clients: 0, budgets })
    expect(goals.length).toBeGreaterThan(0)
    expect(goals.filter(({ isAsked, isReached }) => isAsked !== isReached)).toEqual([])
  },
)
