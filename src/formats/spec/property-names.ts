// Selects properties by a list of names, as `properties` of a scenario and `--property` give it. `all` stands for the properties that the
// configuration guarantees, and `except NAME` leaves one out. A property that is named is checked in every run.
import { isNotice, type Property, propertiesNamed } from "../../engine/index.ts"
import { type KnownBug, listGuaranteedProperties } from "./known-bugs.ts"
import { propertiesByName, type System } from "./system.ts"

/** The property in an entry `except NAME`. Unlike a list of names, `all` with exceptions also covers properties that `--set` adds. */
export const exceptionIn = (entry: string): string | undefined => /^except\s+(?!all$)(.+)/.exec(entry)?.[1]

/** The properties that a list names after `except`. */
export const listExceptions = (names: readonly string[] | null): readonly string[] =>
  names?.flatMap((one) => exceptionIn(one) ?? []) ?? []

/** Whether a list starts from all properties. So does one that has only exceptions. */
export const startsFromAll = (names: readonly string[] | null): boolean =>
  names === null || names.includes("all") || (names.length > 0 && listExceptions(names).length === names.length)

/** The properties that a list of names selects. Null selects all that the configuration guarantees. */
export function selectByNames(
  system: System,
  config: unknown,
  knownBugs: readonly KnownBug[],
  names: readonly string[] | null,
): readonly Property<object>[] {
  const all = startsFromAll(names) ? listGuaranteedProperties(knownBugs, system, config) : []
  if (names === null) return all
  const named = propertiesNamed(propertiesByName(system, config), names)
  const selected = [...all.filter(({ name }) => named.every((one) => one.name !== name)), ...named]
  const excepted = propertiesNamed(selected, listExceptions(names))
  return selected.filter((one) => !excepted.includes(one))
}

/** The names of the conditional properties. Another thread or configuration needs them to build the same forms. */
export const listConditional = (properties: readonly Property<object>[]): readonly string[] =>
  properties.filter(({ isConditional }) => isConditional).map(({ name }) => name)

/** Like `propertiesByName`, but these properties have their conditional form, if the configuration does not guarantee them in full. */
export function withConditionalForms(
  system: System,
  config: unknown,
  conditional: readonly string[],
): readonly Property<object>[] {
  const all = propertiesByName(system, config)
  if (conditional.length === 0) return all
  const forms = [...system.properties(config), ...(system.conditional?.(config) ?? [])]
  return all.flatMap((one) => (conditional.includes(one.name) ? forms.filter(({ name }) => name === one.name) : one))
}

/** A scenario file lists only the model's properties, so its list does not exclude the user's. */
export function withOwnNames(names: readonly string[], { extension }: System): readonly string[] {
  const own = startsFromAll(names) ? [] : (extension?.properties.map(({ name }) => name) ?? [])
  return [...new Set([...names, ...own])]
}

/** Every check also looks out for the allowed outcomes, whichever properties are named. */
export function withNotices(names: readonly string[], system: System, config: unknown): readonly string[] {
  if (startsFromAll(names)) return names
  return [...names, ...system.properties(config).flatMap((one) => (isNotice(one) ? one.name : []))]
}
