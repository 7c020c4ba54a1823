import { affordable } from "../budgets.ts"
import { checkProperties } from "../check-model.ts"
import { checkOptions } from "../check-options.ts"
import { heal } from "../healing.ts"
import { newJudge } from "../judge.ts"
import type { Model } from "../model.ts"
import type { ExploreOptions } from "../options.ts"
import type { Property } from "../property.ts"
import { initialState } from "../walk.ts"
import { sortedByName } from "./by-name.ts"
import { walkChooserOf } from "./choose-walk.ts"
import type { RunContext } from "./draw-run.ts"
import { newSuccessors, type Successors } from "./successors.ts"

/** Options that concern a single run, and not how many there are. */
export type RunOptions = Pick<
  ExploreOptions,
  "depth" | "strategy" | "healEvery" | "healingStepsMax" | "shrinkStatesMax" | "certifyStatesMax"
>

/** What drawing and shrinking runs needs. */
export interface RunSetup<S extends object> extends RunContext<S> {
  /** The model with its actions in the order of their names, so that their order does not decide between equal traces. */
  readonly sortedModel: Model<S>
  readonly shrinkStatesMax: number
  readonly certifyStatesMax: number
  /** Shared by all traces that are shrunk, so that each successor is computed once. */
  readonly successors: Successors<S>
}

const defaults = {
  depth: 100,
  strategy: "swarm",
  healingStepsMax: 5_000,
  shrinkStatesMax: 60_000,
  certifyStatesMax: 60_000,
} as const satisfies RunOptions

/** Healing after a run takes longer than from the initial state, from which we estimate: more is broken by then. */
const healEveryMin = 8

/** Checks the options and fills in their defaults. */
export function newRunSetup<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  options: RunOptions,
): RunSetup<S> {
  checkOptions(options)
  checkProperties(properties)
  const resolved = { ...defaults, ...options }
  const judge = newJudge(properties)
  const walks = walkChooserOf(affordable(model), properties)
  const sortedModel = { ...model, actions: sortedByName(model.actions) }
  const healEvery = options.healEvery ?? (judge.endings.length === 0 ? 1 : usualHealEvery(sortedModel, resolved))
  return {
    ...resolved,
    model,
    properties,
    judge,
    walks,
    sortedModel,
    lastRun: { steps: 0 },
    healEvery,
    successors: newSuccessors(sortedModel),
  }
}

/** Heals so seldom that it takes less than a fifth of all steps, if it always took as long as from the initial state. */
function usualHealEvery<S extends object>(
  model: Model<S>,
  { depth, healingStepsMax }: { readonly depth: number; readonly healingStepsMax: number },
): number {
  const { steps } = heal(model, initialState(model), healingStepsMax)
  return Math.max(healEveryMin, Math.ceil((5 * steps.length) / depth))
}
