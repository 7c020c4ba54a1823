// Collects the statistics of random runs for the report: steps, distinct states, actions taken, goals reached, and how
// many runs really checked each property. Its counts can be exported as a tally and added to another counter, which is
// how threads and shards are merged.

import { reportActionCoverage } from "../../budgets.ts"
import type { EnabledStep, Model } from "../../model.ts"
import { listCountedSituations, type Property } from "../../property.ts"
import { isExemptIn } from "../../property-checker.ts"
import type { Coverage, Progress, RunRange, RunTally, Watch } from "../../report.ts"
import type { RunObserver } from "../run-context.ts"
import { newDistinctStates } from "../walk/distinct-states.ts"
import type { ModelWalk } from "../walk/walk.ts"

/** Totals over all runs so far. */
export interface RunCounts {
  readonly runs: number
  readonly steps: number
  /** States on the longest run. */
  readonly depth: number
  readonly distinct: number
  readonly isStopped: boolean
  /** Whether the limit on distinct states was reached, so that `distinct` may be too low. */
  readonly isFull: boolean
  /** By goal, and by situation that exercises a property: the runs that reached it. */
  readonly reached: ReadonlyMap<string, number>
  /** By property that is no goal: the runs that checked it. */
  readonly checked: ReadonlyMap<string, number>
  readonly coverage: Coverage
}

export interface RunCounter<S extends object> extends RunObserver<S> {
  counts(): RunCounts
  progress(): Progress
  /** The counts so far as the tally of a range. `broken` names the property that the last run violated. */
  tally(range: RunRange, broken?: string): RunTally
  /** Counts runs that were made elsewhere. */
  add(tally: RunTally): void
  /** Reports the progress now, and returns whether to stop. */
  watch(): boolean
  isStopped(): boolean
}

/** Steps between two calls of `shouldStop` and `onProgress`. */
const watchEvery = 64

/** How many of some runs checked a property that is no goal. */
export function countCheckingRuns(
  { name, kind }: Pick<Property<never>, "name" | "kind">,
  { runs, healed, unchecked = {} }: Pick<RunTally, "runs" | "healed" | "unchecked">,
): number {
  if (kind === "leadsTo") return 0
  return (kind === "afterHealing" ? healed.runs : runs) - (Object.hasOwn(unchecked, name) ? (unchecked[name] ?? 0) : 0)
}

/** Counts what happens in runs, in bounded memory, and stops them when the caller says so. */
export function newRunCounter<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  { shouldStop, onProgress, statesSeenMax }: Watch & { readonly statesSeenMax: number },
): RunCounter<S> {
  const states = newDistinctStates(statesSeenMax)
  const goals = properties.filter(({ kind }) => kind === "sometimes")
  const situations = listCountedSituations(properties)
  const liveness = properties.filter(({ kind }) => kind === "afterHealing")
  const skippable = properties.filter(
    ({ kind, isSkipped }) => isSkipped && (kind === "always" || kind === "alwaysNext"),
  )
  /** By property: the runs that did not check it, because it was exempt. */
  const unchecked = new Map<string, number>()
  const countUnchecked = (name: string, more = 1): unknown => unchecked.set(name, (unchecked.get(name) ?? 0) + more)
  const taken = new Map(model.actions.map(({ name }) => [name, { times: 0 }]))
  /**
   * The actions that a run tried, and those that were enabled then. An action that was tried but never possible is
   * reported as never enabled.
   */
  const tried = new Set<string>()
  const possible = new Set<string>()
  const reached = new Map<string, number>()
  const reachedInRun = new Set<string>()
  let runs = 0
  let steps = 0
  let depth = 0
  let stepsOfRun = 0
  let calls = 0
  let healedRuns = 0
  let healedSteps = 0
  let isStopped = false

  function onRun(walk: ModelWalk<S>): void {
    runs += 1
    stepsOfRun = 0
    depth = Math.max(depth, 1)
    reachedInRun.clear()
    states.add(walk.low, walk.high)
  }

  function onStep({ action }: EnabledStep<S>, walk: ModelWalk<S>): void {
    steps += 1
    stepsOfRun += 1
    // A safety property is checked up to its exemption, so a run counts unless that comes with the first step.
    if (stepsOfRun === 1) for (const one of skippable) if (isExemptIn(one, walk.state())) countUnchecked(one.name)
    if (stepsOfRun >= depth) depth = stepsOfRun + 1
    const ofAction = taken.get(action)
    if (ofAction !== undefined) ofAction.times += 1
    states.add(walk.low, walk.high)
    for (const goal of walk.reached) {
      if (reachedInRun.has(goal)) continue
      reachedInRun.add(goal)
      reached.set(goal, (reached.get(goal) ?? 0) + 1)
    }
  }

  function onHealed(count: number, checked: readonly string[]): void {
    healedRuns += 1
    healedSteps += count
    for (const { name } of liveness) if (!checked.includes(name)) countUnchecked(name)
  }

  function tally({ from, to }: RunRange, broken?: string): RunTally {
    return {
      from,
      to,
      runs,
      steps,
      depth,
      healed: { runs: healedRuns, steps: healedSteps },
      taken: Array.from(taken.values(), ({ times }) => times),
      tried: [...tried].sort(),
      possible: [...possible].sort(),
      reached: goals.map(({ name }) => reached.get(name) ?? 0),
      ...(unchecked.size > 0 && { unchecked: Object.fromEntries(unchecked) }),
      ...(situations.length > 0 && {
        situations: Object.fromEntries(situations.map(({ name }) => [name, reached.get(name) ?? 0])),
      }),
      states: states.hashes(),
      broken: broken === undefined ? null : { property: broken, steps: stepsOfRun },
    }
  }

  function add(other: RunTally): void {
    runs += other.runs
    steps += other.steps
    depth = Math.max(depth, other.depth)
    stepsOfRun = other.broken?.steps ?? 0
    healedRuns += other.healed.runs
    healedSteps += other.healed.steps
    for (const [index, ofAction] of [...taken.values()].entries()) ofAction.times += other.taken[index] ?? 0
    for (const name of other.tried) tried.add(name)
    for (const name of other.possible) possible.add(name)
    const ofGoals = goals.map(({ name }, index) => [name, other.reached[index] ?? 0] as const)
    for (const [name, more] of [...ofGoals, ...Object.entries(other.situations ?? {})])
      if (more > 0) reached.set(name, (reached.get(name) ?? 0) + more)
    for (const [name, more] of Object.entries(other.unchecked ?? {})) countUnchecked(name, more)
    states.addAll(other.states)
  }

  function watch(): boolean {
    if (isStopped) return true
    onProgress(progress())
    isStopped = shouldStop()
    return isStopped
  }

  function shouldStopNow(): boolean {
    if (calls % watchEvery === 0) watch()
    calls += 1
    return isStopped
  }

  function progress(): Progress {
    return { runs, steps, distinct: states.count(), generated: runs + steps, depth, frontier: 0 }
  }

  function counts(): RunCounts {
    const coverage: Coverage = {
      ...reportActionCoverage(
        model,
        (name) => taken.get(name)?.times ?? 0,
        (name) => tried.has(name) && !possible.has(name),
      ),
      goals: Object.fromEntries(goals.map(({ name }) => [name, reached.get(name) ?? 0])),
      healed: { runs: healedRuns, steps: healedSteps },
    }
    const made = { runs, healed: coverage.healed, unchecked: Object.fromEntries(unchecked) }
    const checked = new Map(properties.map((one) => [one.name, countCheckingRuns(one, made)]))
    const distinct = states.count()
    return { runs, steps, depth, distinct, isStopped, isFull: states.isFull(), reached, checked, coverage }
  }

  return {
    onRun,
    onStep,
    onHealed,
    onTried({ name }, isPossible) {
      tried.add(name)
      if (isPossible) possible.add(name)
    },
    shouldStop: shouldStopNow,
    isStopped: () => isStopped,
    counts,
    progress,
    tally,
    add,
    watch,
  }
}

/** Counts nothing and never stops. */
export const noObserver: RunObserver<object> = {
  onRun: () => {},
  onTried: () => {},
  onStep: () => {},
  onHealed: () => {},
  shouldStop: () => false,
}
