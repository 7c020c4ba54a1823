import { canSpend, type Model } from "../../engine/index.ts"
import type { DataPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import { ruleChoices } from "./choices.ts"
import { findUnmetCondition } from "./conditions.ts"
import type { ResolvedConfiguration } from "./configuration.ts"
import type { System } from "./system.ts"
import { hasEffectElsewhere, type Variations } from "./variations.ts"

/** A rule that differs from that of the release. */
export interface ChangedRule {
  readonly id: string
  readonly value: string
  readonly usual: string
  /** Set if no release has this value, and it fixes no bug. No known bug can need it. */
  readonly isWrong?: true
}

/** The rules that a user has changed, and the budgets that the user has named. */
export interface UserChoices {
  readonly rules: readonly ChangedRule[]
  readonly budgets: readonly string[]
}

/** Leaves out the keys that `notesOnNoEffect` names already. */
export function findUserChoices(
  system: System,
  { config, isChosen, profile }: Pick<ResolvedConfiguration, "config" | "isChosen" | "profile">,
  model: Model<object>,
  variations: Variations,
): UserChoices {
  const mayMatter = (path: DataPath, isPossible = true): boolean =>
    isChosen(path) &&
    ((isPossible && findUnmetCondition(system, config, path) === undefined) ||
      hasEffectElsewhere(system, config, variations, path))
  const rules = ruleChoices(system).flatMap(({ id, path, values, labels }) => {
    const value = String(partAt(config, path))
    const usual = String(profile?.choices[id]?.is ?? values[0])
    if (value === usual || labels?.[value] === "setting" || !mayMatter(path)) return []
    return [{ id, value, usual, ...(labels?.[value] === "wrong" && { isWrong: true as const }) }]
  })
  const budgets = Object.entries(partAt(config, ["budgets"]) ?? {})
    .filter(([name, times]) => Number(times) > 0 && mayMatter(["budgets", name], canSpend(model, name)))
    .map(([name]) => name)
  return { rules, budgets }
}
