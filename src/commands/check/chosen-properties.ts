import { isNotice, type Property, propertiesNamed } from "../../engine/index.ts"
import type { RunSettings, Scenario } from "../../formats/spec/scenario.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import type { CheckOptions } from "./options.ts"
import { isNone } from "./options.ts"

/** The properties that `--property` names, or those of the scenario, with the notices. */
export function selectProperties(
  { allProperties, properties, system, config }: Scenario,
  names: readonly string[] | undefined,
): readonly Property<object>[] {
  const possible = system.properties(config).map(({ name }) => name)
  const notices = allProperties.filter((one) => isNotice(one) && possible.includes(one.name))
  if (names === undefined) {
    const implied = [...new Set([...notices, ...(system.extension?.properties ?? [])])]
    return [...properties, ...implied.filter((one) => properties.every(({ name }) => name !== one.name))]
  }
  if (isNone(names)) return []
  const valid = allProperties.map(({ name }) => name)
  const unknown = names.find((name) => !valid.includes(name))
  if (unknown === undefined) return propertiesNamed(allProperties, [...names, ...notices.map(({ name }) => name)])
  const near = formatSuggestion(unknown, [...valid, "none"])
  throw new QuorateError("UNKNOWN_PROPERTY", `--property: expected a property of the model, found ${unknown}${near}`)
}

/**
 * A scenario whose model remembers what notices need. A trace of a notice needs the same configuration to replay. Other traces
 * do not, so the configuration stays as it was written.
 */
export function withNoticeTracking(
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
