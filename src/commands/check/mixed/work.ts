import { mixHash, sampleRuns, type Violation } from "../../../engine/index.ts"
import type { RunPath } from "../../../engine/random/path.ts"
import type { KnownBug } from "../../../formats/spec/known-bugs.ts"
import { invariant } from "../../../support/errors.ts"
import { type BlameContext, blame } from "./blame.ts"
import { listChangedRules } from "./changed-rules.ts"
import { type DifferingRun, RuleComparison } from "./compare-rules.ts"
import type { FittedTrace } from "./corpus.ts"
import { drawDirectedRuns } from "./directed-runs.ts"
import { allotRuns, type JobGuidance } from "./guidance.ts"
import { type JobTasks, newJobs } from "./jobs.ts"
import { newSeededChance, type RunBatch } from "./parts.ts"
import type { SearchPlan } from "./plan.ts"
import { allowsTrace, findSuspects, replayStored } from "./replay-stored.ts"
import { searchCell } from "./search-cell.ts"
import type { SearchSubject } from "./subjects.ts"
import type { SweepCell } from "./sweep.ts"
import { addTallies, emptyTally, type SearchTally, tallyRuns } from "./tally.ts"

/** A job to do, and the known bugs that are fixed in it from the start. */
export interface JobOrder {
  readonly number: number
  readonly corrected: readonly string[]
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
  tasksOf: JobTasks = newJobs(plan, blameContext.subjects),
): (order: JobOrder) => JobResult {
  const { subjects, shouldStop } = blameContext

  function subjectOf(job: RunBatch | SweepCell): SearchSubject {
    const subject = subjects(job.variation, "runs" in job)
    invariant(subject, "a job has settings that fit together")
    return subject
  }

  function makeRuns(job: RunBatch, from: number, comparison?: RuleComparison): Attempt {
    const { variation, strategy, depth, seed, runs: to, focus = {} } = job
    const subject = subjectOf(job)
    const isFrequent = plan.variations.length === 0 && variation.budgets === undefined
    const isDirected = focus.prefix !== undefined
    const onRun = comparison && !isDirected ? (path: RunPath<object>) => comparison.addRun(variation, path) : undefined
    const options = { strategy, depth, seed, from, to, shouldStop, isFrequent, focus, onRun }
    const { tally, violation } = sampleRuns(subject.model, subject.properties, options)
    const counts = tallyRuns(subject, variation, tally)
    if (isDirected) {
      // Their repeated prefixes would distort the coverage.
      const homes = violation === undefined ? {} : { [violation.property]: variation }
      return { tally: { ...emptyTally, homes, spent: counts.spent, directedRuns: counts.runs }, violation }
    }
    const salt = saltOf(variation.drawn)
    const states = tally.states?.map((hash) => hash ^ salt)
    return { tally: counts, states, violation }
  }

  function sweepCell(cell: SweepCell, comparison?: RuleComparison): Attempt {
    const { searched, violation } = searchCell(subjectOf(cell), cell, shouldStop)
    if (violation !== undefined) comparison?.addTrace(cell.variation, violation.steps)
    return { tally: { ...emptyTally, cells: searched === undefined ? [] : [searched] }, violation }
  }

  function replay({ trace, variation }: FittedTrace, comparison?: RuleComparison): Attempt {
    if (shouldStop()) return { tally: emptyTally }
    const subject = subjects(variation)
    if (subject === undefined || !allowsTrace(subject, trace)) return skip(trace.name)
    comparison?.addTrace(variation, trace.steps)
    const violation = replayStored(subject, trace)
    const homes = violation === undefined ? {} : { [violation.property]: variation }
    const tally: SearchTally = { ...emptyTally, homes, traces: { [trace.name]: "replayed" } }
    return { tally, violation, suspects: violation && findSuspects(plan, trace, subject.config) }
  }

  function attempt(task: RunBatch | SweepCell | FittedTrace, runsMade: number, comparison?: RuleComparison): Attempt {
    if ("trace" in task) return replay(task, comparison)
    if ("runs" in task) return makeRuns(task, runsMade, comparison)
    return sweepCell(task, comparison)
  }

  return ({ number, corrected, guidance }) => {
    const comparison = listChangedRules(plan).length > 0 ? new RuleComparison(plan, subjects) : undefined
    let tally = emptyTally
    const states: BigUint64Array[] = []

    function finish(task: RunBatch | SweepCell | FittedTrace, runsMade = 0): void {
      const { variation } = task
      const {
        violation,
        suspects: knownDefects = blameContext.knownDefects,
        ...made
      } = attempt(task, runsMade, comparison)
      tally = addTallies(tally, made.tally)
      if (made.states !== undefined) states.push(made.states)
      if (violation === undefined) return
      const { knownBug, ...finding } = blame({ ...blameContext, knownDefects }, { variation, violation })
      const found = { ...finding, job: number, ...("trace" in task && { trace: task.trace.name }) }
      const isOwn = plan.system.extension?.properties.some(({ name }) => name === violation.property)
      tally = addTallies(tally, {
        ...emptyTally,
        ...(isOwn && knownBug !== undefined && { ownViolations: { [violation.property]: knownBug } }),
        ...(knownBug === undefined ? { broken: found } : { met: { [knownBug]: found } }),
      })
      if (knownBug !== undefined)
        finish(
          { ...task, variation: { ...variation, corrected: [...variation.corrected, knownBug] } },
          runsMade + (made.tally.directedRuns ?? made.tally.runs),
        )
    }

    for (const task of tasksOf(number, corrected)) {
      if ("skipped" in task) tally = addTallies(tally, skip(task.skipped).tally)
      else finish(task)
      if (tally.broken !== null) break
    }
    if (comparison === undefined) return { number, tally, states }
    const kept = comparison.keptRuns()
    const chance = newSeededChance(mixHash(mixHash(plan.seed, 4), number))
    const allotments = guidance === undefined || tally.broken !== null ? [] : allotRuns(guidance, kept, tally.runs)
    for (const allotment of allotments)
      for (const task of drawDirectedRuns(
        plan,
        subjects,
        allotment,
        [...corrected, ...Object.keys(tally.met)],
        chance,
      )) {
        if (tally.broken !== null || shouldStop()) break
        finish(task)
      }
    return { number, tally: { ...tally, differingRuns: comparison.countRuns() }, states, kept }
  }
}

const skip = (name: string): Attempt => ({ tally: { ...emptyTally, traces: { [name]: "skipped" } } })

/** The hashes of a walk begin at 0 in every model. This keeps those of different clusters apart. */
const saltOf = (drawn: readonly number[]): bigint =>
  drawn.reduce((salt, index) => BigInt.asUintN(64, (salt + BigInt(index + 1)) * 0x9e3779b97f4a7c15n), 0n)
