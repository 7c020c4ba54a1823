import { dataText, sameData } from "./data.ts"
import type { Action, ActionKind, EnabledStep, Model } from "./model.ts"
import type { AfterHealing } from "./property.ts"
import { enabledOf, take } from "./walk.ts"

/** The result of healing: the last state, and the steps that led there. */
export interface Healed<S> {
  readonly state: S
  readonly steps: readonly EnabledStep<S>[]
  /** False where the limit on steps ended it early. */
  readonly settled: boolean
}

/**
 * Runs the system without faults and workload, until no step changes it, or for `stepsMax` steps. The schedule is fixed and
 * fair: of the enabled steps, the one that last ran longest ago runs next. Steps that never ran come first, in the order of
 * actions. So every step that stays enabled, or is enabled again and again, runs in the end. Other fair schedules exist, and
 * a system that heals under this one may not heal under them.
 */
export function heal<S extends object>(
  model: Model<S>,
  from: S,
  stepsMax: number,
  ending: Ending = withHealing,
): Healed<S> {
  return runFairly(model.actions.filter(isFairIn(ending)), from, stepsMax)
}

/** Limits for a fair run: the steps that may happen, and when to stop. */
export interface FairRunLimits<S> {
  readonly mayRun?: (step: EnabledStep<S>) => boolean
  readonly until?: (state: S) => boolean
}

/** The same with these actions only, and within limits. */
export function runFairly<S extends object>(
  actions: readonly Action<S>[],
  from: S,
  stepsMax: number,
  { mayRun, until }: FairRunLimits<S> = {},
): Healed<S> {
  const takenAt = new Map<unknown, number>()
  const steps: EnabledStep<S>[] = []
  let state = from
  let idle = 0
  for (let now = 1; steps.length < stepsMax; now += 1) {
    if (until?.(state) === true) return { state, steps, settled: false }
    const enabled = enabledUntilNew(actions, state, takenAt, idle, mayRun)
    if (idle >= enabled.length) return { state, steps, settled: true }
    const step = longestAgo(enabled, (one) => takenAt.get(identity(one)) ?? 0)
    takenAt.set(identity(step), now)
    const after = take(state, step)
    idle = sameData(after, state) ? idle + 1 : 0
    if (idle === 0) steps.push(step)
    state = after
  }
  return { state, steps, settled: enabledOf(actions, state).length === 0 }
}

/**
 * The enabled steps, or only the first of them where these hold one that was never taken, which is the next one whatever
 * comes after it, and are more than the idle steps. Most steps of a large system that starts are new.
 */
function enabledUntilNew<S>(
  actions: readonly Action<S>[],
  state: S,
  takenAt: ReadonlyMap<unknown, number>,
  idle: number,
  mayRun: FairRunLimits<S>["mayRun"],
): readonly EnabledStep<S>[] {
  const enabled: EnabledStep<S>[] = []
  let hasNew = false
  for (const action of actions) {
    const all = enabledOf([action], state)
    const some = mayRun === undefined ? all : all.filter(mayRun)
    enabled.push(...some)
    hasNew ||= some.some((step) => !takenAt.has(identity(step)))
    if (hasNew && enabled.length > idle) break
  }
  return enabled
}

/** What happens once no more faults come: by default everything heals. The opposite is that the faults stay. */
export type Ending = Pick<AfterHealing<never>, "faultsStay">

const withHealing: Ending = {}

/** Selects the actions that still run after faults and workload have stopped. */
export const isFairIn =
  ({ faultsStay }: Ending) =>
  ({ kind }: { readonly kind: ActionKind }): boolean =>
    kind === "protocol" || (kind === "healing" && faultsStay !== true)

/** The step that last ran longest ago, and the first one of several. `takenAt` returns 0 for steps that never ran. */
export function longestAgo<T>(enabled: ArrayLike<T>, takenAt: (one: T) => number): T {
  let oldest = enabled[0] as T
  let oldestAt = Number.POSITIVE_INFINITY
  for (let index = 0; index < enabled.length; index += 1) {
    const one = enabled[index] as T
    const at = takenAt(one)
    if (at === 0) return one
    if (at < oldestAt) [oldest, oldestAt] = [one, at]
  }
  return oldest
}

/** Choices that depend on the state are new objects in each state, so their steps are compared by text. */
function identity<S>(step: EnabledStep<S>): unknown {
  return typeof step.definition.choices === "function" ? `${step.action} ${dataText(step.choice)}` : step
}
