// Prepares a model for random runs: resolves the options, and builds the property checker and the caches that all runs
// and their shrinking share.

import { withoutUnbudgetedActions } from "../budgets.ts"
import { checkProperties } from "../check-model.ts"
import { checkOptions } from "../check-options.ts"
import { exemptOutside, stopOutside } from "../constraint.ts"
import { heal } from "../healing.ts"
import { type Model, sortByName } from "../model.ts"
import { listCountedSituations, type Property } from "../property.ts"
import { newPropertyChecker } from "../property-checker.ts"
import { hasEvents, type Strategy } from "../strategies.ts"
import { initialState } from "../walk.ts"
import type { RandomRunContext } from "./run-context.ts"
import { type WalkChooser, walkChooserOf } from "./walk/choose-walk.ts"
import { newSuccessors, type SuccessorCache } from "./walk/successors.ts"

/** Options that concern a single run, and not how many there are. */
export interface RunOptions {
  /** The maximum states per run, including the initial one. 100 by default. */
  readonly depth?: number
  /**
   * How runs pick their next step. `swarm`, the default, has bursts of faults, and switches off some actions in each run.
   * `priorities` delays some steps for long, `actionPriorities` all steps of some actions. With `uniform`, every possible step
   * is equally likely. `events` lets the protocol settle between a few faults and requests, and holds back some steps. `races`
   * randomises the order of all steps, and repeatedly interrupts the protocol.
   */
  readonly strategy?: Strategy
  /** Check `afterHealing` at the end of one run in this many. By default, healing takes less than a fifth of the steps, and `events` and `races` heal every run. */
  readonly healEvery?: number
  /** Steps after which healing ends, even if more could happen, and the state is checked as it is. 5,000 by default. */
  readonly healingStepsMax?: number
  /** How many states the shrinking of one violation may generate. 60,000 by default. */
  readonly shrinkStatesMax?: number
  /** How many states may be visited to prove that no trace is shorter than the shrunk one. 60,000 by default. */
  readonly certifyStatesMax?: number
}

/** What generating and shrinking runs needs. */
export interface RunSetup<S extends object> extends RandomRunContext<S> {
  /** The model with its actions in the order of their names, so that their order does not decide between equal traces. */
  readonly sortedModel: Model<S>
  readonly shrinkStatesMax: number
  readonly certifyStatesMax: number
  /** Shared by all traces that are shrunk, so that each successor is computed once. */
  readonly successors: SuccessorCache<S>
}

export const defaults = {
  depth: 100,
  strategy: "swarm",
  healingStepsMax: 5_000,
  shrinkStatesMax: 60_000,
  certifyStatesMax: 60_000,
} as const satisfies RunOptions

/**
 * By default, at most one run in so many heals. `usualHealEvery` measures healing from the initial state, but after a run it takes
 * longer, because there is more to repair.
 */
export const healEveryMin = 8

/**
 * For a model that never settles, and so uses all healing steps each time. If healing were limited to a fifth of all steps, even a
 * hundred runs might not check a liveness property.
 */
const healEveryUnsettled = 16

/** Checks the options and fills in their defaults. */
export function newRunSetup<S extends object>(
  given: Model<S>,
  givenProperties: readonly Property<S>[],
  options: RunOptions,
  walksOf: (model: Model<S>, properties: readonly Property<S>[]) => WalkChooser<S> = walkChooserOf,
): RunSetup<S> {
  checkOptions(options)
  checkProperties(givenProperties)
  // If the model has a `constraint`, a run stops in a state outside it, and that is no deadlock or stall.
  const properties = exemptOutside(given, givenProperties)
  const model = stopOutside(given)
  const resolved = { ...defaults, ...options }
  const checker = newPropertyChecker(properties)
  const walks = walksOf(withoutUnbudgetedActions(model), [...properties, ...listCountedSituations(properties)])
  const sortedModel = { ...model, actions: sortByName(model.actions) }
  // `events` and `races` heal every run. Without a liveness property nothing heals, so no estimate is needed either.
  const isCheap = checker.endings.length === 0 || hasEvents(resolved.strategy)
  const healEvery = options.healEvery ?? (isCheap ? 1 : usualHealEvery(sortedModel, resolved))
  return {
    ...resolved,
    model,
    properties,
    checker,
    walks,
    sortedModel,
    lastRun: { steps: 0 },
    healEvery,
    successors: newSuccessors(sortedModel, checker),
  }
}

/** Heals so seldom that it takes less than a fifth of all steps, if it always took as long as from the initial state. */
function usualHealEvery<S extends object>(
  model: Model<S>,
  { depth, healingStepsMax }: { readonly depth: number; readonly healingStepsMax: number },
): number {
  const { steps, settled } = heal(model, initialState(model), healingStepsMax)
  if (!settled) return healEveryUnsettled
  return Math.max(healEveryMin, Math.ceil((5 * steps.length) / depth))
}
