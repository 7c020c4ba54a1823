import { exhaustive, isNotice } from "../../../src/engine/index.ts"
import { scenarioWith } from "../model/small-configs.ts"

/** For each goal: whether the scenario asks for it, and whether a search reaches it. Empty if the search does not end. */
export function searchGoals(model: string, config: object) {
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
