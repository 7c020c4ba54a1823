import { isNotice, type Property, propertiesNamed } from "../../engine/index.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { QuorateError } from "../../support/errors.ts"
import { suggestion } from "../../support/nearest.ts"

/** Whether the user asked for runs that judge nothing. */
export const isNone = (names: readonly string[] | undefined): boolean => names?.length === 1 && names[0] === "none"

/** The properties that `--property` names, or those of the scenario, with the notices. */
export function propertiesFor(
  { allProperties, properties, system, config }: Scenario,
  names: readonly string[] | undefined,
): readonly Property<object>[] {
  const possible = system.properties(config).map(({ name }) => name)
  const notices = allProperties.filter((one) => isNotice(one) && possible.includes(one.name))
  if (names === undefined) return [...properties, ...notices.filter((one) => !properties.includes(one))]
  if (isNone(names)) return []
  const valid = allProperties.map(({ name }) => name)
  const unknown = names.find((name) => !valid.includes(name))
  if (unknown === undefined) return propertiesNamed(allProperties, [...names, ...notices.map(({ name }) => name)])
  const near = suggestion(unknown, [...valid, "none"])
  throw new QuorateError("UNKNOWN_PROPERTY", `--property: expected a property of the model, found ${unknown}${near}`)
}
