import { canSpend, type Model } from "../../engine/index.ts"
import type { Path } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import { ruleChoices } from "./choices.ts"
import { unmetCondition } from "./conditions.ts"
import type { Configuration } from "./configuration.ts"
import type { System } from "./system.ts"
import { hasEffectElsewhere, type Variations } from "./variations.ts"

/** A rule that differs from that of the release. */
export interface ChangedRule {
  readonly id: string
  readonly value: string
  readonly usual: string
}

/** The rules that a user has changed, and the budgets that the user has named. */
export interface Chosen {
  readonly rules: readonly ChangedRule[]
  readonly budgets: readonly string[]
}

/** Leaves out the keys that `notesOnNoEffect` names already. */
export function chosenIn(
  system: System,
  { config, isChosen, profile }: Configuration,
  model: Model<object>,
  variations: Variations,
): Chosen {
  const mayMatter = (path: Path, isPossible = true): boolean =>
    isChosen(path) &&
    ((isPossible && unmetCondition(system, config, path) === undefined) ||
      hasEffectElsewhere(system, config, variations, path))
  const rules = ruleChoices(system).flatMap(({ id, path, values, labels }) => {
    const value = String(partAt(config, path))
    const usual = String(profile?.choices[id]?.is ?? values[0])
    return value !== usual && labels?.[value] !== "setting" && mayMatter(path) ? [{ id, value, usual }] : []
  })
  const budgets = Object.entries(partAt(config, ["budgets"]) ?? {})
    .filter(([name, times]) => Number(times) > 0 && mayMatter(["budgets", name], canSpend(model, name)))
    .map(([name]) => name)
  return { rules, budgets }
}
