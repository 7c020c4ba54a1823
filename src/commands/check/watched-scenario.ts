import { isNotice } from "../../engine/index.ts"
import type { RunSettings, Scenario } from "../../formats/spec/scenario.ts"
import type { CheckOptions } from "./options.ts"

/**
 * A scenario whose model remembers what notices need. A trace of a notice needs the same configuration to replay. Other traces
 * do not, so the configuration stays as it was written.
 */
export function watchedScenario(
  scenario: Scenario,
  { engine }: RunSettings,
  { goal, known }: Pick<CheckOptions, "goal" | "known">,
): Scenario {
  const { system, config, allProperties } = scenario
  const isWanted = allProperties.some((property) => property.name === goal && isNotice(property))
  const mayRemember = engine !== "exhaustive" && goal === undefined && known === undefined
  if (system.watched === undefined || !(isWanted || mayRemember)) return scenario
  const watched = system.watched(config)
  if (watched === config) return scenario
  const model = system.model(watched)
  return isWanted ? { ...scenario, model, config: watched } : { ...scenario, model }
}
