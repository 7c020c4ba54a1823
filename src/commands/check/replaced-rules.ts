// A user's module can replace rules of the model with its own functions. This file finds out what that has changed:
// whether a replaced rule had any effect, whether a violation needs it, and whether it causes new losses.

import { exhaustive, isNotice, retrace, type Violation } from "../../engine/index.ts"
import { withAllowedLosses } from "../../formats/spec/allowed-losses.ts"
import { replacedRules, withoutRules } from "../../formats/spec/extension.ts"
import { listConditional, withConditionalForms } from "../../formats/spec/property-names.ts"
import { propertiesByName, type System } from "../../formats/spec/system.ts"
import { toOverrides, tryOverrides } from "../../formats/spec/variations.ts"
import { negateGoal } from "./goal.ts"
import type { EngineResult } from "./outcome.ts"

/**
 * The replaced rules that have returned another result than the original, in any thread. The threads share
 * `differenceFlags`, which has one byte for each rule.
 */
export const rulesThatDiffered = (system: System): readonly string[] =>
  replacedRules(system).filter((_, index) => system.extension?.differenceFlags[index] === 1)

/** The replaced rules that changed no outcome in a check, which therefore says nothing about them. */
export function findIdleRules(
  { scenario, searched }: EngineResult,
  differedInShards: readonly string[] = [],
): readonly string[] {
  const { system } = scenario
  const effective = searched
    ? (searched.report.changedRules ?? []).filter(({ hasEffect }) => hasEffect).map(({ rule }) => rule)
    : [...rulesThatDiffered(system), ...differedInShards]
  return replacedRules(system).filter((name) => !effective.includes(name))
}

/**
 * Whether the steps of a violation are harmless under the original rules. Some properties run a model, so they are
 * built again too.
 */
export function needsReplacedRules({ scenario, properties }: EngineResult, violation: Violation): boolean {
  const { config, allowedLosses } = scenario
  const original = withoutRules(scenario.system)
  const model = original.model(config)
  const rebuilt = withConditionalForms(original, config, listConditional(properties))
  return retrace(model, withAllowedLosses(original, model, rebuilt, allowedLosses), violation) === undefined
}

/**
 * The losses by design that a complete search has reached, and that the original rules do not reach in the same
 * scenario. The changed rules cause them, so no exemption applies.
 */
export function findNewLosses(
  { scenario, properties, report }: EngineResult,
  shouldStop: () => boolean,
): readonly string[] {
  const { system, chosen } = scenario
  const undone = Object.fromEntries((chosen?.rules ?? []).map(({ id, usual }) => [id, usual]))
  const isChanged = replacedRules(system).length + Object.keys(undone).length > 0
  if (!isChanged || report.engine !== "exhaustive" || report.verdict !== "holds") return []
  const own = system.extension?.properties.map(({ name }) => name) ?? []
  const seen = properties
    .filter(isNotice)
    .map(({ name }) => name)
    .filter((name) => !own.includes(name) && report.properties.some((one) => one.name === name))
  const original = withoutRules(system)
  const config = seen.length === 0 ? undefined : tryOverrides(original, scenario.config, toOverrides(undone))
  if (config === undefined) return []
  return seen.filter((name) => {
    const needsWatching = original.watchedNotices?.includes(name) ?? true
    const tracked = needsWatching ? (original.watched?.(config) ?? config) : config
    const goal = negateGoal({ system: original, allProperties: propertiesByName(original, tracked) }, name)
    return exhaustive(original.model(tracked), [goal], { shouldStop }).violation === undefined
  })
}
