// Applies the four rules to one partition:
// 1. Without a failure, all requirements must hold.
// 2. With one failure, those under `require` must hold.
// 3. The others only give a note.
// 4. So does what the same type of failure does to a partition or to the quorum without the plan.

import { cached } from "../../support/collections.ts"
import type { Breach, SliceRuns, Trial } from "../runs/slice-runs.ts"
import type { Placement } from "../slices/placements.ts"
import { type Projection, projectPlan, toCanonical } from "../slices/slice.ts"
import type { ChangePlan } from "../steps/expand.ts"
import { type Failure, listFailures, type Outage } from "../steps/failures.ts"
import { CostTable } from "./costs.ts"
import { type Case, type Harm, Harms } from "./harm.ts"
import type { SliceCache } from "./slice-cache.ts"

/** A partition with its runs. `renumber` gives a failure the ids that those runs have. */
export interface JudgedPartition extends Projection {
  readonly placement: Placement
  readonly runs: SliceRuns
  renumber(outage: Outage): Outage
}

/** It returns the harms under rules 1 and 2, and keeps all else that it sees. */
export class PartitionJudge {
  readonly failures: readonly Failure[]
  readonly notRequired = new Harms()
  readonly withoutPlan = new Harms()
  readonly costs = new CostTable()
  /** By kind of partition: the results of its runs with a failure. */
  readonly tried = new Map<SliceRuns, Set<unknown>>()
  /** The first step that is refused without a failure. */
  refused: { readonly step: number; readonly reason: string } | undefined
  readonly #plan: ChangePlan
  readonly #cache: SliceCache
  /** By moment: the step in which a failure happens. Until a wait has ended, that is still the step before it. */
  readonly #stepAt: readonly number[]

  constructor(plan: ChangePlan, cache: SliceCache) {
    this.#plan = plan
    this.#cache = cache
    this.failures = listFailures(plan)
    const { halves } = plan
    this.#stepAt = [
      0,
      ...halves.map(({ step, waitsFor }, at) => step - Number(waitsFor !== undefined && halves[at + 1]?.step === step)),
    ]
  }

  /** Without `hasRealIds`, all partitions that end alike get the same runs. */
  prepare(placement: Placement, hasRealIds = false): JudgedPartition {
    const projection = projectPlan(this.#plan, this.failures, placement, placement.settings)
    const { slice, renumber } = hasRealIds ? { ...projection, renumber: (one: Outage) => one } : toCanonical(projection)
    return { ...projection, placement, renumber, runs: this.#cache.runsOf(this.#plan, projection.failures, slice) }
  }

  judgePlanned({ placement, runs, stepAt }: JudgedPartition): readonly Harm[] {
    cached(this.tried, runs, () => new Set())
    // A step that is refused without any failure is no harm, but an impossible plan. It is noted in `refused`.
    return runs.planned.flatMap(({ requirement, moment, cause, isOfMetadata, run }) => {
      const step = stepAt[moment] as number
      if (requirement !== "ends" || run.stuck?.refusal === undefined)
        return { placement, requirement, cause, isOfMetadata, step, count: placement.count }
      // The reason names brokers, so it is taken from the runs with their real ids.
      if (step < (this.refused?.step ?? Number.POSITIVE_INFINITY)) {
        const { refusal = run.stuck.refusal } = this.prepare(placement, true).runs.moments.at(-1)?.written.stuck ?? {}
        this.refused = { step, reason: `${refusal.reason}` }
      }
      return []
    })
  }

  /** Tries each failure after each half step. For each failure, requirement and cause, it returns the earliest harm. */
  judgeFailures(partition: JudgedPartition): readonly Harm[] {
    const { placement, runs, spans, failures, renumber } = partition
    const tried = cached(this.tried, runs, () => new Set())
    const anyway = listAnyway(partition)
    const stepAt = (moment: number): number => this.#stepAt[moment] as number
    return failures.flatMap((failure) => {
      const outage = renumber(failure.outage)
      const harms = new Map<string, Harm>()
      for (const { first, last, moment, waits } of spans) {
        const breaches = runs.withFailure({ outage, moment, waits })
        if (breaches === undefined) continue
        tried.add(breaches)
        const trial = { outage: failure.outage, moment, waits }
        const caseAt = (step: number): Required<Case> => ({ placement, failure: { ...failure, step, trial } })
        // A failure costs what it breaks at once, and all that is lost later.
        const costs = breaches.filter((one) => one.isImmediate || one.requirement === "no-loss")
        // One partition is enough to give each step a run in which a failure costs nothing.
        const lastStep = costs.length > 0 || this.costs.lacks(stepAt(last)) ? stepAt(last) : stepAt(first)
        if (placement.count > 0 || costs.length > 0)
          for (let step = stepAt(first); step <= lastStep; step += 1) this.costs.add(caseAt(step), costs)
        // A span can cover several steps. The failure is put at the first of them if the breach shows at the same moment, and otherwise at
        // the last, which is nearest to the breach.
        for (const breach of breaches) {
          const harm = this.#classify(
            partition,
            breach,
            caseAt(stepAt(breach.moment === moment ? first : last)),
            anyway,
          )
          const key = JSON.stringify([harm?.requirement, harm?.cause])
          if (harm !== undefined && harm.step <= (harms.get(key) ?? harm).step) harms.set(key, harm)
        }
      }
      return [...harms.values()]
    })
  }

  /** For a partition with its real ids. Undefined if the failure cannot happen then. */
  judgeRace(partition: JudgedPartition, failure: Failure, trial: Trial): readonly Harm[] | undefined {
    const { placement, runs, stepAt } = partition
    const one = { placement, failure: { ...failure, trial, step: stepAt[trial.moment] as number } }
    return runs
      .withFailure(trial)
      ?.flatMap((breach) => this.#classify(partition, breach, one, listAnyway(partition)) ?? [])
  }

  /** Returns the harm if rule 2 applies to it, and otherwise keeps it for a note. */
  #classify(
    { runs, stepAt }: JudgedPartition,
    { requirement, moment, cause, isOfMetadata }: Breach,
    one: Required<Case>,
    anyway: ReadonlySet<string>,
  ): Harm | undefined {
    const isPlanned = (own: Breach): boolean =>
      own.requirement === requirement && own.moment <= moment && JSON.stringify(own.cause) === JSON.stringify(cause)
    if (runs.planned.some(isPlanned)) return undefined
    const harm = {
      ...one,
      requirement,
      cause,
      isOfMetadata,
      step: Math.max(one.failure.step, stepAt[moment] as number),
      count: 0,
    }
    if (anyway.has(`${one.failure.fault} ${requirement}`)) this.withoutPlan.add(harm)
    else if (requirement === "ends" || this.#plan.cluster.file.require.includes(requirement))
      return { ...harm, count: one.placement.count }
    else this.notRequired.add(harm)
    return undefined
  }
}

/** Each type of failure with each requirement that it breaks without the plan. */
const listAnyway = ({ runs, failures, renumber }: JudgedPartition): ReadonlySet<string> =>
  new Set(
    failures.flatMap(({ fault, outage }) =>
      runs.withoutPlan(renumber(outage)).map(({ requirement }) => `${fault} ${requirement}`),
    ),
  )
