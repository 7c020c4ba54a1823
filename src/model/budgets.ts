import { z } from "zod"
import { invariant } from "../errors.ts"

/** How much is left of each kind of fault and request. A kind that is not listed has nothing left. */
export type Budgets = Readonly<Record<string, number>>

/** A budget in a configuration, with its default. */
export const most = (standard: number, about: string) => z.int().min(0).max(100).default(standard).describe(about)

/**
 * The budgets of an initial state. A kind without a default is listed only where a scenario names it, so that searches that were
 * saved before it existed can go on.
 */
export const listed = (given: Readonly<Record<string, number | undefined>>): Budgets =>
  Object.fromEntries(Object.entries(given).filter((entry): entry is [string, number] => entry[1] !== undefined))

/** Whether a budget has anything left. */
export const affords = (state: { readonly budgets: Budgets }, name: string): boolean => (state.budgets[name] ?? 0) > 0

export function spend(draft: { budgets: Record<string, number> }, name: string): void {
  const left = draft.budgets[name] ?? 0
  invariant(left > 0, `nothing is left of ${name}`)
  draft.budgets[name] = left - 1
}

/**
 * What a budget allows at all, of what only few scenarios allow. The others must not have these actions, because random runs
 * draw a weight for each action: one more would give every seed other runs.
 */
export const allowedBy = <T>(budgets: Budgets, rare: readonly (readonly [budget: string, T])[]): T[] =>
  rare.filter(([budget]) => (budgets[budget] ?? 0) > 0).map(([, one]) => one)
