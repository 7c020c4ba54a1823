import { partAt } from "../../support/validate.ts"
import { type RuleChoice, ruleChoices } from "../spec/choices.ts"
import { applyOverrides } from "../spec/overrides.ts"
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

/** A complete configuration that an earlier version wrote, with the choices that were added since. */
export function upgradeConfiguration(system: System, written: unknown): unknown {
  const missing = listLaterChoices(system).filter(({ path }) => partAt(written, path) === undefined)
  const former = missing.map(({ id, path, before }) => ({ text: `${id}=${before}`, path, value: before }))
  return applyOverrides(system, written, former)
}
