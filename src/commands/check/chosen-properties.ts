// Resolves `--property` and a scenario's own list into the properties to check. "Notices" are included: outcomes that
// Kafka allows but that a report mentions, such as the loss of a record with acks=1. An "exception" is an entry
// `except NAME`, which leaves that property out.

import { isNotice, type Property } from "../../engine/index.ts"
import {
  exceptionIn,
  listExceptions,
  selectByNames,
  startsFromAll,
  withNotices,
} from "../../formats/spec/property-names.ts"
import type { RunSettings, Scenario } from "../../formats/spec/scenario.ts"
import { propertiesByName } from "../../formats/spec/system.ts"
import { applyEachAlternative } from "../../formats/spec/variations.ts"
import { needsHistory, withLossProperties } from "../../search/leniency.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatSuggestion } from "../../support/nearest.ts"
import { type CheckOptions, isNone } from "./options.ts"

/** The properties that `--property` names, or those of the scenario, with the notices and the loss properties. */
export function selectProperties(
  scenario: Scenario,
  names: readonly string[] | undefined,
): readonly Property<object>[] {
  const excepted = listExceptions([...(scenario.propertyNames ?? []), ...(names ?? [])])
  return withLossProperties(scenario, scenario.config, selectNamed(scenario, names), excepted)
}

function selectNamed(scenario: Scenario, names: readonly string[] | undefined): readonly Property<object>[] {
  // `failingBugs` are listed known bugs that still fail the check, for example with `--strict`.
  const { allProperties, properties, system, config, knownBugs, failingBugs = [] } = scenario
  if (names === undefined) {
    const possible = system.properties(config).map(({ name }) => name)
    const notices = allProperties.filter((one) => isNotice(one) && possible.includes(one.name))
    // The module's properties were built for the default settings of a user's model, so each gives way to its namesake
    // in this configuration.
    const own = system.extension?.properties.map((one) => allProperties.find(({ name }) => name === one.name) ?? one)
    const implied = [...new Set([...notices, ...(own ?? [])])]
    const present = [...properties.map(({ name }) => name), ...listExceptions(scenario.propertyNames)]
    return [...properties, ...implied.filter(({ name }) => !present.includes(name))]
  }
  if (isNone(names)) return []
  const entries = withNotices(resolvePropertyNames(scenario, names), system, config)
  return selectByNames(system, config, [...knownBugs, ...failingBugs], entries)
}

/**
 * The names that the user has asked for. A pass must have reached the situations of these properties. The property of a
 * trace is not among them, because its fix may rule out its situation.
 */
export const listNamedProperties = (
  scenario: Scenario,
  { properties, trace }: Pick<CheckOptions, "properties" | "trace">,
): readonly string[] => properties ?? (trace === undefined ? scenario.propertyNames : null) ?? []

/**
 * The entries of `--property`, which must name properties of the model. Exceptions alone apply to the scenario's own
 * list.
 */
export function resolvePropertyNames(scenario: Scenario, entries: readonly string[]): readonly string[] {
  const { allProperties, propertyNames, system, config, variations } = scenario
  const names = entries.map((one) => exceptionIn(one) ?? one).filter((name) => name !== "all")
  const hasAll = (properties: readonly Property<object>[]): boolean =>
    names.every((name) => properties.some((one) => one.name === name))
  // An exception may name a property that only some generated clusters have.
  const others =
    hasAll(allProperties) || !startsFromAll(entries) ? [] : applyEachAlternative(system, config, variations)
  const valid = [
    ...new Set([...allProperties, ...others.flatMap((one) => propertiesByName(system, one))].map(({ name }) => name)),
  ]
  const unknown = names.find((name) => !valid.includes(name))
  if (unknown !== undefined) {
    const near = formatSuggestion(unknown, [...valid, "none"])
    throw new QuorateError("UNKNOWN_PROPERTY", `--property: expected a property of the model, found ${unknown}${near}`)
  }
  const hasOnlyExceptions = listExceptions(entries).length === entries.length
  return hasOnlyExceptions && propertyNames !== null ? [...propertyNames, ...entries] : entries
}

/**
 * A scenario whose model also records the history that notices read. The configuration changes only if a notice is the
 * goal or a property reads that history, because only then a trace needs it to replay.
 */
export function withNoticeTracking(
  scenario: Scenario,
  { engine }: RunSettings,
  { goal, known, properties }: Pick<CheckOptions, "goal" | "known" | "properties">,
): Scenario {
  const { system, config, allProperties } = scenario
  const isWanted =
    goal === undefined
      ? needsHistory(system, selectProperties(scenario, properties))
      : allProperties.some((property) => property.name === goal && isNotice(property))
  // Random runs can afford the history, so they always record it. The exception is `--known`, which compares their
  // states with those of a saved search.
  const mayRemember = engine !== "exhaustive" && goal === undefined && known === undefined
  if (system.watched === undefined || !(isWanted || mayRemember)) return scenario
  const watched = system.watched(config)
  if (watched === config) return scenario
  const model = system.model(watched)
  return isWanted ? { ...scenario, model, config: watched } : { ...scenario, model }
}
