import { type RuleChoice, ruleChoices } from "../spec/choices.ts"
import type { System } from "../spec/system.ts"
import { addedKeys, readBaseline } from "./baseline.ts"

/** A choice that the first version did not have, with what the model did before. */
export interface LaterChoice extends RuleChoice {
  readonly before: unknown
}

/** The choices that a trace or a saved search of an earlier version may lack. */
export function listLaterChoices(system: System): readonly LaterChoice[] {
  const added = addedKeys(readBaseline(system.name))
  return ruleChoices(system).flatMap((rule) => (rule.id in added ? [{ ...rule, before: added[rule.id] }] : []))
}
