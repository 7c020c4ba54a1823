import { bitsOf, sample, type Violation } from "../../../engine/index.ts"
import type { RunPath } from "../../../engine/random/path.ts"
import type { KnownDefect } from "../../../formats/spec/known-defects.ts"
import { invariant } from "../../../support/errors.ts"
import { blame, type Judging } from "./blame.ts"
import { listChangedRules } from "./changed-rules.ts"
import { type DifferingRun, RuleComparison } from "./compare-rules.ts"
import type { FittedTrace } from "./corpus.ts"
import { drawDirectedRuns } from "./directed-runs.ts"
import { allotRuns, type Guidance } from "./guidance.ts"
import { type Jobs, newJobs } from "./jobs.ts"
import { type Runs, seededChance } from "./parts.ts"
import type { Plan } from "./plan.ts"
import { allows, replayStored, suspectsFor } from "./replay-stored.ts"
import { searchCell } from "./search-cell.ts"
import type { Subject } from "./subjects.ts"
import type { Cell } from "./sweep.ts"
import { nothing, type SearchTally, sum, tallyOfRuns } from "./tally.ts"

/** A job to do, and the known bugs that are fixed in it from the start. */
export interface JobOrder {
  readonly number: number
  readonly corrected: readonly string[]
  /** Without it, the job makes no directed runs. */
  readonly guidance?: Guidance | undefined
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
  readonly suspects?: readonly KnownDefect[] | undefined
}

/** Returns a function that does a job. When it hits a known bug, it fixes that one and continues. */
export function newWorker(
  plan: Plan,
  judging: Judging,
  tasksOf: Jobs = newJobs(plan, judging.subjects),
): (order: JobOrder) => JobResult {
  const { subjects, shouldStop } = judging

  function subjectOf(job: Runs | Cell): Subject {
    const subject = subjects(job.variation, "runs" in job)
    invariant(subject, "a job has settings that fit together")
    return subject
  }

  function makeRuns(job: Runs, from: number, comparison?: RuleComparison): Attempt {
    const { variation, strategy, depth, seed, runs: to, focus = {} } = job
    const subject = subjectOf(job)
    const isFrequent = plan.variations.length === 0 && variation.budgets === undefined
    const isDirected = focus.prefix !== undefined
    const onRun = comparison && !isDirected ? (path: RunPath<object>) => comparison.addRun(variation, path) : undefined
    const options = { strategy, depth, seed, from, to, shouldStop, isFrequent, focus, onRun }
    const { tally, violation } = sample(subject.model, subject.properties, options)
    const counts = tallyOfRuns(subject, variation, tally)
    if (isDirected) {
      // Their repeated prefixes would distort the coverage.
      const homes = violation === undefined ? {} : { [violation.property]: variation }
      return { tally: { ...nothing, homes, spent: counts.spent, directedRuns: counts.runs }, violation }
    }
    const salt = saltOf(variation.drawn)
    const states = tally.states?.map((hash) => hash ^ salt)
    return { tally: counts, states, violation }
  }

  function sweepCell(cell: Cell, comparison?: RuleComparison): Attempt {
    const { searched, violation } = searchCell(subjectOf(cell), cell, shouldStop)
    if (violation !== undefined) comparison?.addTrace(cell.variation, violation.steps)
    return { tally: { ...nothing, cells: searched === undefined ? [] : [searched] }, violation }
  }

  function replay({ trace, variation }: FittedTrace, comparison?: RuleComparison): Attempt {
    if (shouldStop()) return { tally: nothing }
    const subject = subjects(variation)
    if (subject === undefined || !allows(subject, trace)) return skip(trace.name)
    comparison?.addTrace(variation, trace.steps)
    const violation = replayStored(subject, trace)
    const homes = violation === undefined ? {} : { [violation.property]: variation }
    const tally: SearchTally = { ...nothing, homes, traces: { [trace.name]: "replayed" } }
    return { tally, violation, suspects: violation && suspectsFor(plan, trace, subject.config) }
  }

  function attempt(task: Runs | Cell | FittedTrace, runsMade: number, comparison?: RuleComparison): Attempt {
    if ("trace" in task) return replay(task, comparison)
    if ("runs" in task) return makeRuns(task, runsMade, comparison)
    return sweepCell(task, comparison)
  }

  return ({ number, corrected, guidance }) => {
    const comparison = listChangedRules(plan).length > 0 ? new RuleComparison(plan, subjects) : undefined
    let tally = nothing
    const states: BigUint64Array[] = []

    function finish(task: Runs | Cell | FittedTrace, runsMade = 0): void {
      const { variation } = task
      const { violation, suspects: knownDefects = judging.knownDefects, ...made } = attempt(task, runsMade, comparison)
      tally = sum(tally, made.tally)
      if (made.states !== undefined) states.push(made.states)
      if (violation === undefined) return
      const { defect, ...finding } = blame({ ...judging, knownDefects }, { variation, violation })
      const found = { ...finding, job: number, ...("trace" in task && { trace: task.trace.name }) }
      tally = sum(tally, { ...nothing, ...(defect === undefined ? { broken: found } : { met: { [defect]: found } }) })
      if (defect !== undefined)
        finish(
          { ...task, variation: { ...variation, corrected: [...variation.corrected, defect] } },
          runsMade + (made.tally.directedRuns ?? made.tally.runs),
        )
    }

    for (const task of tasksOf(number, corrected)) {
      if ("skipped" in task) tally = sum(tally, skip(task.skipped).tally)
      else finish(task)
      if (tally.broken !== null) break
    }
    if (comparison === undefined) return { number, tally, states }
    const kept = comparison.keptRuns()
    const chance = seededChance(bitsOf(bitsOf(plan.seed, 4), number))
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

const skip = (name: string): Attempt => ({ tally: { ...nothing, traces: { [name]: "skipped" } } })

/** The hashes of a walk begin at 0 in every model. This keeps those of different clusters apart. */
const saltOf = (drawn: readonly number[]): bigint =>
  drawn.reduce((salt, index) => BigInt.asUintN(64, (salt + BigInt(index + 1)) * 0x9e3779b97f4a7c15n), 0n)
