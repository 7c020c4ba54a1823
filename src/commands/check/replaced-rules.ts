import { retrace, type Violation } from "../../engine/index.ts"
import { replacedRules, withoutRules } from "../../formats/spec/extension.ts"
import type { System } from "../../formats/spec/system.ts"
import type { EngineResult } from "./outcome.ts"

/** The replaced rules that have returned another result than the original, in any thread. */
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

/** Whether the steps of a violation are harmless under the original rules. */
export function needsReplacedRules({ scenario, properties }: EngineResult, violation: Violation): boolean {
  const { system, config } = scenario
  return retrace(withoutRules(system).model(config), properties, violation) === undefined
}
