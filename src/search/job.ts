import { mixHash, sampleRuns, type Violation } from "../engine/index.ts"
import type { RunPath } from "../engine/random/path.ts"
import type { KnownBug } from "../formats/spec/known-bugs.ts"
import { invariant } from "../support/errors.ts"
import { listChangedRules } from "./changed-rules.ts"
import type { BuiltCluster } from "./clusters/build.ts"
import { type DifferingRun, RuleComparison } from "./compare-rules.ts"
import { drawDirectedRuns } from "./directed-runs.ts"
import { runBoundedSearch } from "./exhaustive/bounded-search.ts"
import type { BoundedSearch } from "./exhaustive/sweep.ts"
import { allotRuns, type JobGuidance } from "./guidance.ts"
import { type JobTasks, newJobs } from "./jobs.ts"
import { type BlameContext, blame } from "./known-bugs/blame.ts"
import { newSeededChance, type RunBatch } from "./parts.ts"
import type { SearchPlan } from "./plan.ts"
import { addTallies, emptyTally, type SearchTally, tallyRuns } from "./tally.ts"
import type { FittedTrace } from "./traces/fit.ts"
import { allowsTrace, findSuspects, replayStored } from "./traces/replay.ts"

/** A job to do, and the known bugs that are fixed in it from the start. */
export interface JobOrder {
  readonly number: number
  readonly fixedBugs: readonly string[]
  /** Without it, the job makes no directed runs. */
  readonly guidance?: JobGuidance | undefined
}

export interface JobResult {
  readonly number: number
  readonly tally: SearchTally
  /** Hashes of the states that its runs reached. Null stands for too many. */
  readonly states: readonly (BigUint64Array | null)[]
  /** Runs in which a changed rule made a difference, for later jobs to continue. */
  readonly kept?: readonly DifferingRun[]
}

/** A job, or its part up to a violation. */
interface Attempt {
  readonly tally: SearchTally
  readonly states?: BigUint64Array | undefined
  readonly violation?: Violation | undefined
  /** The known bugs that may explain the violation. All if it is absent. */
  readonly suspects?: readonly KnownBug[] | undefined
}

/** Returns a function that does a job. When it hits a known bug, it fixes that one and continues. */
export function newWorker(
  plan: SearchPlan,
  blameContext: BlameContext,
  tasksOf: JobTasks = newJobs(plan, blameContext.build),
): (order: JobOrder) => JobResult {
  const { build, shouldStop } = blameContext

  function clusterOf(job: RunBatch | BoundedSearch): BuiltCluster {
    const cluster = build(job.spec, "runs" in job)
    invariant(cluster, "a job has settings that fit together")
    return cluster
  }

  function makeRuns(job: RunBatch, from: number, comparison?: RuleComparison): Attempt {
    const { spec, strategy, depth, seed, runs: to, focus = {} } = job
    const cluster = clusterOf(job)
    const isFrequent = plan.variations.length === 0 && spec.budgets === undefined
    const isDirected = focus.prefix !== undefined
    const onRun = comparison && !isDirected ? (path: RunPath<object>) => comparison.addRun(spec, path) : undefined
    const options = { strategy, depth, seed, from, to, shouldStop, isFrequent, focus, onRun }
    const { tally, violation } = sampleRuns(cluster.model, cluster.properties, options)
    const counts = tallyRuns(cluster, spec, tally)
    if (isDirected) {
      // Their repeated prefixes would distort the coverage.
      const specByProperty = violation === undefined ? {} : { [violation.property]: spec }
      return { tally: { ...emptyTally, specByProperty, spent: counts.spent, directedRuns: counts.runs }, violation }
    }
    const salt = saltOf(spec.picks)
    const states = tally.states?.map((hash) => hash ^ salt)
    return { tally: counts, states, violation }
  }

  function sweepCell(bounded: BoundedSearch, comparison?: RuleComparison): Attempt {
    const { searched, violation } = runBoundedSearch(clusterOf(bounded), bounded, shouldStop)
    if (violation !== undefined) comparison?.addTrace(bounded.spec, violation.steps)
    return { tally: { ...emptyTally, boundedSearches: searched === undefined ? [] : [searched] }, violation }
  }

  function replay({ trace, spec }: FittedTrace, comparison?: RuleComparison): Attempt {
    if (shouldStop()) return { tally: emptyTally }
    const cluster = build(spec)
    if (cluster === undefined || !allowsTrace(cluster, trace)) return skip(trace.name)
    comparison?.addTrace(spec, trace.steps)
    const violation = replayStored(cluster, trace)
    const specByProperty = violation === undefined ? {} : { [violation.property]: spec }
    const tally: SearchTally = { ...emptyTally, specByProperty, traces: { [trace.name]: "replayed" } }
    return { tally, violation, suspects: violation && findSuspects(plan, trace, cluster.config) }
  }

  function attempt(
    task: RunBatch | BoundedSearch | FittedTrace,
    runsMade: number,
    comparison?: RuleComparison,
  ): Attempt {
    if ("trace" in task) return replay(task, comparison)
    if ("runs" in task) return makeRuns(task, runsMade, comparison)
    return sweepCell(task, comparison)
  }

  return ({ number, fixedBugs, guidance }) => {
    const comparison = listChangedRules(plan).length > 0 ? new RuleComparison(plan, build) : undefined
    let tally = emptyTally
    const states: BigUint64Array[] = []

    function finish(task: RunBatch | BoundedSearch | FittedTrace, runsMade = 0): void {
      const { spec } = task
      const {
        violation,
        suspects: knownDefects = blameContext.knownDefects,
        ...made
      } = attempt(task, runsMade, comparison)
      tally = addTallies(tally, made.tally)
      if (made.states !== undefined) states.push(made.states)
      if (violation === undefined) return
      const { knownBug, ...finding } = blame({ ...blameContext, knownDefects }, { spec, violation })
      const found = { ...finding, job: number, ...("trace" in task && { trace: task.trace.name }) }
      const isOwn = plan.system.extension?.properties.some(({ name }) => name === violation.property)
      tally = addTallies(tally, {
        ...emptyTally,
        ...(isOwn && knownBug !== undefined && { ownViolations: { [violation.property]: knownBug } }),
        ...(knownBug === undefined ? { broken: found } : { met: { [knownBug]: found } }),
      })
      if (knownBug !== undefined)
        finish(
          { ...task, spec: { ...spec, fixedBugs: [...spec.fixedBugs, knownBug] } },
          runsMade + (made.tally.directedRuns ?? made.tally.runs),
        )
    }

    for (const task of tasksOf(number, fixedBugs)) {
      if ("skipped" in task) tally = addTallies(tally, skip(task.skipped).tally)
      else finish(task)
      if (tally.broken !== null) break
    }
    if (comparison === undefined) return { number, tally, states }
    const kept = comparison.keptRuns()
    const chance = newSeededChance(mixHash(mixHash(plan.seed, 4), number))
    const allotments = guidance === undefined || tally.broken !== null ? [] : allotRuns(guidance, kept, tally.runs)
    for (const allotment of allotments)
      for (const task of drawDirectedRuns(plan, build, allotment, [...fixedBugs, ...Object.keys(tally.met)], chance)) {
        if (tally.broken !== null || shouldStop()) break
        finish(task)
      }
    return { number, tally: { ...tally, differingRuns: comparison.countRuns() }, states, kept }
  }
}

const skip = (name: string): Attempt => ({ tally: { ...emptyTally, traces: { [name]: "skipped" } } })

/** The hashes of a walk begin at 0 in every model. This keeps those of different clusters apart. */
const saltOf = (picks: readonly number[]): bigint =>
  picks.reduce((salt, index) => BigInt.asUintN(64, (salt + BigInt(index + 1)) * 0x9e3779b97f4a7c15n), 0n)
