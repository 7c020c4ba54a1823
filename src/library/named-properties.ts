import { needsAnItem, type Property } from "../engine/index.ts"
import { originOf } from "../formats/spec/model-origin.ts"
import { propertiesByName } from "../formats/spec/system.ts"
import { isSafety } from "../search/plan.ts"

/**
 * Selects the properties that a passing check must have exercised, which means that some run has reached the situation
 * in their `exercisedBy`. That is required of properties that the caller has picked one by one. A list that has a goal
 * or all the model's safety properties counts as the model's whole list, whose built-in properties are mostly exempt.
 */
export function selectNamed<S extends object>(
  model: object,
  properties: readonly Property<S>[],
): readonly Property<S>[] {
  const situated = properties.filter(({ exercisedBy }) => exercisedBy !== undefined)
  if (situated.length === 0) return []
  const origin = originOf(model)
  const system = origin?.system.extension?.base ?? origin?.system
  const isListed = ({ name }: { readonly name: string }): boolean => properties.some((one) => one.name === name)
  const safety = system?.properties(origin?.config).filter(isSafety) ?? []
  // Whether the caller has passed the model's whole list, instead of picking properties.
  const isWhole = properties.some(({ kind }) => kind === "sometimes") || (safety.length > 0 && safety.every(isListed))
  if (!isWhole) return situated
  const builtIn = system === undefined ? [] : propertiesByName(system, origin?.config).map(({ name }) => name)
  // Even in a whole list, an `alwaysForEach` must have had an item to check (`needsAnItem`). The user's own properties must be
  // exercised too, unless their situation is evaluated only where the property is named (`isOnDemand`).
  return situated.filter((one) => needsAnItem(one) || !(builtIn.includes(one.name) || one.exercisedBy?.isOnDemand))
}
