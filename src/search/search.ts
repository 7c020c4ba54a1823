import { checkOptions } from "../engine/check-options.ts"
import type { Property, Shard, Violation, Watch } from "../engine/index.ts"
import { withOwnNames } from "../formats/spec/property-names.ts"
import type { Scenario } from "../formats/spec/scenario.ts"
import { invariant } from "../support/errors.ts"
import { reportChangedRules } from "./changed-rules.ts"
import { newClusterBuilder } from "./clusters/build.ts"
import { ResultCollector } from "./collect.ts"
import { newSweep } from "./exhaustive/sweep.ts"
import { type JobResult, newWorker } from "./job.ts"
import { createJobList } from "./job-list.ts"
import type { BlameContext } from "./known-bugs/blame.ts"
import type { SearchPlan } from "./plan.ts"
import {
  buildCounterexample,
  collectProperties,
  reportKnownBugHit,
  reportRandomRuns,
  reportStoredTraces,
  type SearchReport,
} from "./report.ts"
import { type JobPool, runJobs } from "./schedule.ts"
import { shrinkFinding } from "./shrink/shrink.ts"
import type { SearchTally } from "./tally.ts"

/** Options of `search`. `runs`, `seed` and `depth` default to the values under `run` in the scenario. */
export interface SearchOptions extends Partial<Watch> {
  readonly runs?: number | undefined
  readonly seed?: number | undefined
  readonly depth?: number | undefined
  /** Your own properties, checked in addition to the scenario's. */
  readonly properties?: readonly Property<never>[]
  /** Continues after `runs`, with more runs and a deeper sweep, until `shouldStop` returns true. */
  readonly isEndless?: boolean
}

/** What only the command line needs. */
export interface SearchSharing {
  readonly crew?: JobPool | undefined
  readonly shard?: Shard | undefined
  /** The results of all shards. They take the place of the jobs. */
  readonly results?: Iterable<JobResult> | undefined
  /** Receives the first violation before it is shrunk. */
  readonly onViolation?: (property: string, tally: SearchTally) => void
  /** Asked before that. Shrinking a stall can take minutes, which is wasted if the caller reports another violation. */
  readonly isSuperseded?: ((violation: Violation) => boolean) | undefined
}

/** A report, and what a shard hands to `merge`. */
export interface MixedSearchResult {
  readonly report: SearchReport
  readonly properties: readonly Property<object>[]
  readonly tally: SearchTally
  readonly states: BigUint64Array | null
}

const usualRuns = 1_000

export function createPlan(scenario: Scenario, options: Omit<SearchOptions, "properties">): SearchPlan {
  const {
    system,
    config,
    variations,
    knownDefects,
    unexcusedDefects = [],
    allowedLosses,
    tracesMaySet = [],
    run,
  } = scenario
  const { runs = run.runs ?? usualRuns, seed = run.seed ?? 1, depth = run.depth, isEndless = false } = options
  checkOptions({ runs, seed, depth })
  const propertyNames = scenario.propertyNames && withOwnNames(scenario.propertyNames, system)
  const insistsOnGoals = options.runs === undefined && !isEndless
  // A user who asks for fewer runs than usual wants a quick answer.
  const withoutTraces = runs < (run.runs ?? usualRuns) ? "all" : []
  return {
    system,
    config,
    variations,
    knownDefects,
    unexcusedDefects,
    allowedLosses,
    propertyNames,
    runs,
    seed,
    depth,
    isEndless,
    insistsOnGoals,
    tracesMaySet,
    withoutTraces,
    chosenRules: scenario.chosen?.rules ?? [],
  }
}

export function runSearchPlan(
  plan: SearchPlan,
  watch: Partial<Watch>,
  { crew, shard, results, onViolation, isSuperseded }: SearchSharing = {},
): MixedSearchResult {
  let isStopped = false
  const shouldStop = (): boolean => {
    isStopped ||= watch.shouldStop?.() === true
    return isStopped
  }
  const build = newClusterBuilder(plan)
  const blameContext: BlameContext = { build, knownDefects: plan.knownDefects, shouldStop }
  const own = build({ picks: [], fixedBugs: [] }, true)
  invariant(own, "a scenario has a valid configuration")
  const work = newWorker(plan, blameContext)
  const collected = new ResultCollector(plan, watch)
  collected.add(results ?? runJobs(work, createJobList(plan, shard), shouldStop, crew))
  if (plan.insistsOnGoals && shard === undefined) collected.reachGoals(own, work, shouldStop)
  const { tally, states } = collected
  const reported = tally.broken !== null && isSuperseded?.(tally.broken.violation) ? null : tally.broken
  if (reported !== null) onViolation?.(reported.violation.property, tally)
  const shrunk = reported ? shrinkFinding(plan, blameContext, reported) : tally.broken
  const cut = isStopped && shrunk?.violation.shortest !== true ? { shrinkingStopped: true } : {}
  const counterexample =
    shrunk && buildCounterexample(plan, build, { ...shrunk, violation: { ...shrunk.violation, ...cut } })
  const properties = collectProperties(tally, own, build)
  const knownDefects = plan.knownDefects.flatMap((bug) => {
    const found = tally.met[bug.id]
    return found === undefined ? [] : [reportKnownBugHit(plan, build, bug, found)]
  })
  const sweepOf = (of: "faults" | "quorum") =>
    tally.boundedSearches.some((bounded) => bounded.of === of)
      ? newSweep(plan, build, of).reportOn(tally.boundedSearches)
      : null
  const whole = tally.boundedSearches.find(({ of }) => of === "scenario")
  const report = {
    ...reportRandomRuns(plan, own, collected, { properties, isStopped, violation: counterexample?.violation }),
    clusters: Object.keys(tally.clusters).length,
    sweep: sweepOf("faults"),
    quorumSweep: sweepOf("quorum"),
    shortSearch: whole ? { states: whole.states, steps: whole.steps, isComplete: whole.isComplete } : null,
    changedRules: reportChangedRules(plan, build, tally, () => shard !== undefined || shouldStop()),
    directedRuns: tally.directedRuns ?? 0,
    storedTraces: reportStoredTraces(plan, tally),
    knownDefects,
    ...(counterexample && { counterexample }),
  }
  return { report, properties, tally, states: shard === undefined ? null : states.hashes() }
}
