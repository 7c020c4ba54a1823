import fc from "fast-check"
import { expect, test } from "vitest"
import { exhaustive, isNotice } from "../../src/engine/index.ts"
import { scenarioWith, smallConfigs } from "../../test/small-configs.ts"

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

test.each(Object.entries(smallConfigs))(
  "%s asks only for goals that a search reaches, and for most of those",
  (model, configs) => {
    const numRuns = model === "zookeeper" ? 120 : 40
    const goals = fc.sample(configs, { seed: 7, numRuns, unbiased: true }).flatMap((one) => searched(model, one))
    expect(goals.filter(({ isAsked, isReached }) => isAsked && !isReached)).toEqual([])
    const reached = goals.filter(({ isReached }) => isReached)
    expect(reached.length).toBeGreaterThan(30)
    expect(reached.filter(({ isAsked }) => isAsked).length / reached.length).toBeGreaterThan(0.5)
  },
)
