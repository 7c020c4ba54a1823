/**
 * Finds what a user has deliberately set in a scenario: rules that differ from those of the release, budgets for
 * faults, and other values. A check uses this to report a setting that its runs never exercised.
 */
import { canSpend, type Model } from "../../engine/index.ts"
import type { DataPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import { ruleChoices } from "./choices.ts"
import { findUnmetCondition } from "./conditions.ts"
import type { ResolvedConfiguration } from "./configuration.ts"
import type { System } from "./system.ts"
import { hasEffectElsewhere, type Variations } from "./variations.ts"
import { isBundledScenario, listWrittenValues, type WrittenValue } from "./written-values.ts"

/** A rule that differs from that of the release. */
export interface ChangedRule {
  readonly id: string
  readonly value: string
  readonly usual: string
  /** Set if no release has this value, and it fixes no bug. No known bug can need it. */
  readonly isWrong?: true
}

/** The rules that a user has changed, the budgets that the user has named, and the other values that the user has written. */
export interface UserChoices {
  readonly rules: readonly ChangedRule[]
  readonly budgets: readonly string[]
  readonly values?: readonly WrittenValue[]
}

/**
 * Collects the user's choices. Rules and budgets that can have no effect are left out, because the notes of
 * `notesOnNoEffect` already name them.
 */
export function findUserChoices(
  system: System,
  {
    config,
    isChosen,
    profile,
    given = [],
    set = [],
    source,
  }: Pick<ResolvedConfiguration, "config" | "isChosen"> & Partial<ResolvedConfiguration>,
  model: Model<object>,
  variations: Variations,
): UserChoices {
  // Whether the user has chosen a value that can have an effect, in this configuration or with some alternative of
  // `vary`.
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
  const isBundled = source !== undefined && isBundledScenario(source.file, source.root)
  const values = listWrittenValues(system, config, { given, set }).filter(({ isOverride }) => isOverride || !isBundled)
  return { rules, budgets, values }
}

/** Filters the `values` of some choices, and keeps their rules and budgets. */
export function keepValues(
  { rules, budgets, values = [] }: UserChoices = { rules: [], budgets: [] },
  keeps: (value: WrittenValue) => boolean | undefined,
): UserChoices {
  return { rules, budgets, values: values.filter(keeps) }
}
