import * as fc from "fast-check"
import type { FaultPlanJob } from "../core/finished-run.ts"
import { faultPlans } from "../plans.ts"
import type { KafkaRunSetup } from "../run/context.ts"
import type { FinishedKafkaRun } from "../run/run-plan.ts"
import type { FaultKind, FaultPlan } from "../types.ts"
import {
  type ApplicationUsage,
  coveringPlans,
  explainInapplicable,
  planReliableFault,
  recoveryPlans,
} from "./coverage.ts"

const defaultRuns = 40
/** A given plan runs several times, because its failure may depend on timing. */
const replays = 8
/** The default time limit in seconds. It grows with the start time, because each run starts the application again. */
const timeLimit = { min: 60, max: 300, perStartSecond: 40 }

/** After so many seconds, a default check begins no more random runs. */
export const defaultSeconds = (startSeconds: number): number =>
  Math.min(timeLimit.max, Math.max(timeLimit.min, timeLimit.perStartSecond * startSeconds))

/** Decides which plans a check runs: each applicable fault once, then random ones, and then again those that did not take effect. */
export class KafkaSchedule {
  readonly applicable: readonly FaultKind[]
  readonly #setup: KafkaRunSetup
  readonly #usage: ApplicationUsage
  readonly #fixed: readonly FaultPlan[]
  /** So many plans run however long they take. A busy machine should make a default check longer, and not much weaker. */
  readonly #plansMin: number
  readonly #random: fc.Arbitrary<FaultPlan>
  readonly #runs: number
  readonly #seconds: number
  readonly #extra: FaultPlanJob<KafkaRunSetup, FinishedKafkaRun>[] = []
  readonly #retried: FaultKind[] = []
  readonly #known: FaultPlan[] = []
  #generated = 0
  #added = 0

  constructor(setup: KafkaRunSetup, usage: ApplicationUsage, startSeconds: number) {
    const { kinds, plan, seed = 1, runs, budget, parallel = 1 } = setup
    this.applicable = kinds.filter((kind) => explainInapplicable(kind, usage) === undefined)
    this.#setup = setup
    this.#usage = usage
    const covering = plan ? [plan, plan] : coveringPlans(this.applicable, usage, seed)
    this.#fixed = plan ? covering : [...covering, ...recoveryPlans(this.applicable, usage)]
    this.#plansMin = budget ? parallel : Math.max(covering.length, 3 * parallel)
    this.#random = plan
      ? fc.constant(plan)
      : fc.noBias(faultPlans({ faults: this.applicable, requests: usage.triggers }))
    if (covering.length === 0) this.#runs = 0
    else if (runs !== undefined) this.#runs = runs
    else if (plan) this.#runs = replays
    else this.#runs = budget ? Number.POSITIVE_INFINITY : defaultRuns
    this.#seconds = budget ?? (runs ? Number.POSITIVE_INFINITY : defaultSeconds(startSeconds))
  }

  /** Such as "run 7 of 40". */
  get progress(): string {
    const { runs, budget } = this.#setup
    const total = Number.isFinite(this.#runs)
      ? `${runs ? "" : "at most "}${this.#runs + this.#added + this.#extra.length}`
      : `as many as fit into ${budget} s`
    return `run ${this.#generated + this.#added} of ${total}`
  }

  get notes(): readonly string[] {
    const { runs, budget } = this.#setup
    return runs || budget || this.#generated === this.#runs
      ? []
      : [
          `The time of a default check allowed ${this.#generated} of ${this.#runs} plans. For all of them, pass --runs ${this.#runs}`,
        ]
  }

  next(seconds: number): FaultPlanJob<KafkaRunSetup, FinishedKafkaRun> | undefined {
    const { seed = 1 } = this.#setup
    const extra = this.#extra.shift()
    if (extra) {
      this.#added += 1
      return { ...extra, plan: this.#withoutKnown(extra.plan) }
    }
    if (this.#generated >= this.#runs || (seconds >= this.#seconds && this.#generated >= this.#plansMin))
      return undefined
    const fixed = this.#fixed[this.#generated]
    const [plan = []] = fixed
      ? [fixed]
      : fc.sample(this.#random, { seed, path: `${this.#generated - this.#fixed.length}`, numRuns: 1 })
    this.#generated += 1
    return { plan: this.#withoutKnown(plan) }
  }

  add(job: FaultPlanJob<KafkaRunSetup, FinishedKafkaRun>): void {
    this.#extra.push(job.isRetry ? { ...job, changes: { waits: "long" } } : job)
  }

  /** Gives each of these kinds one run of its own, and returns whether there is a new one. A limit of the user holds for all but the named kinds. */
  retry(unfired: readonly FaultKind[]): boolean {
    const { plan, runs, budget, requested } = this.#setup
    const due = unfired.filter(
      (kind) =>
        !plan &&
        !budget &&
        this.applicable.includes(kind) &&
        !this.#retried.includes(kind) &&
        (!runs || requested.includes(kind)),
    )
    this.#retried.push(...due)
    for (const kind of due) this.add({ plan: [planReliableFault(kind, this.#usage, 1)] })
    return due.length > 0
  }

  /** Later plans will not have all faults of this failure, which would hide other failures. */
  avoid(plan: FaultPlan): void {
    this.#known.push(plan)
  }

  #withoutKnown(plan: FaultPlan): FaultPlan {
    let rest = plan
    for (const known of this.#known) {
      const hasAllFaults = known.every(({ kind }) => rest.some((one) => one.kind === kind))
      if (hasAllFaults) rest = rest.filter(({ kind }) => kind !== known.at(-1)?.kind)
    }
    return rest
  }
}
