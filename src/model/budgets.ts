import * as z from "zod"
import { type Action, budgetLeft } from "../engine/model.ts"
import { invariant } from "../support/errors.ts"
import { describeKey, type EffectConditions, type KeyDescription } from "./key-description.ts"

/** How much is left of each kind of fault and request. A kind that is not listed has nothing left. */
export type Budgets = Readonly<Record<string, number>>

/** More than the longest incident spends. A search needs far less, because each unit of a budget multiplies the states. */
export const budgetMax = 100_000

/** A budget in a configuration, with its default. */
export const budgetSchema = (defaultValue: number, description: string, conditions?: EffectConditions) =>
  z.int().min(0).max(budgetMax).default(defaultValue).meta(describeKey(description, conditions))

/** A budget that is 0 unless a scenario names it. Only then is it part of the states. */
export const optionalBudget = (description: KeyDescription, conditions?: EffectConditions) =>
  z.int().min(0).max(budgetMax).optional().meta(describeKey(description, conditions))

/** The budgets of an initial state. A kind without a default is listed only where a scenario names it. */
export const toBudgets = (given: Readonly<Record<string, number | undefined>>): Budgets =>
  Object.fromEntries(Object.entries(given).filter((entry): entry is [string, number] => entry[1] !== undefined))

/** Whether a budget has anything left. */
export const hasBudget = (state: { readonly budgets: Budgets }, name: string): boolean => budgetLeft(state, name) > 0

/** For an action whose budget depends on its choice. Every other action declares `spends`. */
export function spend(draft: { budgets: Record<string, number> }, name: string): void {
  const left = budgetLeft(draft, name)
  invariant(left > 0, `nothing is left of ${name}`)
  draft.budgets[name] = left - 1
}

/**
 * Takes faults together with the actions that can only follow from them, which spend no budget. If none of the faults has a
 * budget, it leaves those other actions out, so that their guards are never called.
 */
export const withFollowUpSteps = <S>(budgets: Budgets, actions: readonly Action<S>[]): readonly Action<S>[] => {
  const faults = actions.filter(({ spends }) => spends !== undefined)
  return faults.some(({ spends = "" }) => hasBudget({ budgets }, spends)) ? actions : faults
}
