import * as fc from "fast-check"
import { formatCount } from "../../../../support/text.ts"
import type { FaultPlanJob } from "../../core/finished-run.ts"
import type { PlanSchedule } from "../../core/search.ts"
import { lockFaults } from "../catalogue.ts"
import type { LockEvents } from "../judge/events.ts"
import type { LockRun } from "../run/run-plan.ts"
import { explainInapplicable, type LockSetup } from "../setup.ts"
import type { LockFaultKind, LockTrigger } from "../types.ts"
import {
  discoveryPlans,
  findRecipeSteps,
  type LockPlan,
  leaderPlans,
  planLostMessages,
  planRaces,
  randomPlans,
  waiterPlans,
} from "./plans.ts"

type LockJob = FaultPlanJob<LockSetup, LockRun>

const replays = 4
const defaultRandomRuns = 8
/** After so many seconds, a default check begins no more runs. */
const defaultBudgetSeconds = 600

const keyOf = (plan: LockPlan): string => JSON.stringify(plan)

/** Each fault on each role, a lost message at each step of the recipe, and then random plans. */
export class LockSchedule implements PlanSchedule<LockSetup, LockRun> {
  readonly #setup: LockSetup
  readonly #kinds: readonly LockFaultKind[]
  readonly #steps: readonly LockTrigger[]
  readonly #queue: LockJob[] = []
  /** Runs that were interrupted, or get a second chance. */
  readonly #again: LockJob[] = []
  readonly #seen = new Set([keyOf([])])
  readonly #known: LockPlan[] = []
  #begun = 0
  #random = 0
  #isSpent = false

  constructor(setup: LockSetup, first: LockEvents) {
    const { plan, kinds, runs = replays } = setup
    this.#setup = setup
    this.#kinds = kinds.filter((kind) => !explainInapplicable(kind, setup))
    this.#steps = findRecipeSteps(first)
    if (plan) this.#queue = Array<LockJob>(runs).fill({ plan })
    else
      this.#enqueue([
        ...leaderPlans.slice(0, 4),
        ...this.#sweep([], first, 2),
        ...discoveryPlans,
        ...leaderPlans,
        ...waiterPlans,
        ...this.#sweep([], first, 1),
      ])
  }

  get progress(): string {
    return `run ${this.#begun}, ${this.#queue.length} more planned`
  }

  get notes(): readonly string[] {
    const { length } = this.#queue
    return length > 0
      ? [`The sweep is incomplete: ${formatCount(length, "plan")} did not run. Raise --runs or --budget`]
      : []
  }

  next(seconds: number): LockJob | undefined {
    const { runs, budget = runs ? Number.POSITIVE_INFINITY : defaultBudgetSeconds, parallel = 1 } = this.#setup
    this.#isSpent = this.#begun === runs || (seconds >= budget && this.#begun >= parallel)
    const again = this.#again.shift()
    const job = again ?? (this.#isSpent ? undefined : (this.#queue.shift() ?? this.#generate()))
    if (job && this.#isKnown(job.plan)) return this.next(seconds)
    if (job && !again) this.#begun += 1
    return job
  }

  add(job: LockJob): void {
    this.#again.push(job)
  }

  /** Extends the sweep by the requests that a scout has shown. */
  learn({ plan, fired, events }: Pick<LockRun, "plan" | "fired" | "events">): void {
    if (!this.#setup.plan && fired.length > 0 && discoveryPlans.map(keyOf).includes(keyOf(plan)))
      this.#enqueue([2, 1].flatMap((from) => this.#sweep(plan, events, from)))
  }

  retry(unfired: readonly LockFaultKind[]): boolean {
    if (this.#isSpent || this.#setup.plan) return false
    const at = this.#steps.find(({ api }) => api === "create") ?? this.#steps[0]
    this.#enqueue(unfired.map((kind) => [lockFaults[kind].hits === "message" ? { kind, at } : { kind }]))
    return this.#queue.length > 0
  }

  avoid(plan: LockPlan): void {
    this.#known.push(plan)
  }

  #isKnown(plan: LockPlan): boolean {
    return this.#known.some((known) => known.every(({ kind }) => plan.some((one) => one.kind === kind)))
  }

  #sweep(before: LockPlan, events: LockEvents, from: number): readonly LockPlan[] {
    const takesTurns = Boolean(this.#setup.limits?.turn)
    // Instances that take turns have shown all their roles already. Only a reconnect is new.
    const isNew = ({ api }: LockTrigger): boolean =>
      before.length === 0 || !takesTurns || api === "connect" || !this.#steps.some((one) => one.api === api)
    const steps = findRecipeSteps(events).filter((step) => step.from === from && isNew(step))
    return [
      ...steps.flatMap((step) => planLostMessages(before, step, takesTurns)),
      ...steps.flatMap((step) => planRaces(before, step)),
    ]
  }

  #enabledIn(plan: LockPlan): LockPlan {
    return plan.filter(({ kind }) => this.#kinds.includes(kind))
  }

  #enqueue(plans: readonly LockPlan[]): void {
    for (const plan of plans.map((one) => this.#enabledIn(one))) {
      if (!this.#seen.has(keyOf(plan))) this.#queue.push({ plan })
      this.#seen.add(keyOf(plan))
    }
  }

  #generate(): LockJob | undefined {
    const { plan: fixed, runs, budget, seed = 1 } = this.#setup
    const kinds = this.#kinds.filter((kind) => !this.#known.some(([first]) => first?.kind === kind))
    if (fixed || kinds.length === 0 || (!runs && !budget && this.#random >= defaultRandomRuns)) return undefined
    const [plan = []] = fc.sample(fc.noBias(randomPlans(kinds, this.#steps)), {
      seed,
      path: `${this.#random++}`,
      numRuns: 1,
    })
    return { plan: plan.filter(({ kind }) => kinds.includes(kind)) }
  }
}
