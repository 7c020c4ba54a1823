// Checks properties along a run, step by step, without keeping its states.

import { heal } from "../../engine/healing.ts"
import { trackerIfLarge } from "../../engine/incremental/step-tracker.ts"
import { isNotice, type Property, type Sometimes, type Step, type Violation } from "../../engine/index.ts"
import {
  isExemptIn,
  isViolatedOrReached,
  locateViolation,
  newPropertyChecker,
  type PropertyChecker,
  type ViolatedProperty,
} from "../../engine/property-checker.ts"
import { createViolation } from "../../engine/violation.ts"
import { healingStepsMax } from "../../formats/trace/judge.ts"
import { estimateSettlingSteps } from "../language/event-draft.ts"
import type { Simulation, SimulationSetup } from "../language/simulation.ts"
import { skipBacklog } from "./backlog.ts"
import { type Exemption, voterDiskExemptions, withExemptions } from "./exemptions.ts"
import { aboutLosses } from "./losses/loss-properties.ts"
import type { Loss } from "./losses/losses.ts"

/** What the properties have said about a run. `findings/` later gives each violation its cause. */
export interface Findings {
  /** The first violation of each property, in their order. */
  readonly violations: readonly Violation[]
  /** The properties that were checked to the end of the run. */
  readonly checked: readonly string[]
  /** Those that the run has exempted, so that they say nothing about it. */
  readonly exempt: readonly string[]
  /**
   * The exempt properties that are about a kind of loss that the run had. They held only because they allow its cause.
   */
  readonly exemptFromLoss: readonly string[]
  /**
   * The exemptions without which the run would have violated a property. Their properties are among the `exempt` ones.
   */
  readonly exemptions: readonly Exemption[]
  /** The allowed outcomes that have occurred. */
  readonly notices: readonly Property<object>[]
  /** The steps after which liveness properties were checked. */
  readonly healingSteps: number
}

type RunEnd = Pick<Simulation, "state" | "count"> & { readonly setup: Pick<SimulationSetup, "model"> }

/**
 * Call `see` for each step of a run, and `finish` at its end. Safety properties are checked at each step: `always` on
 * the state, and `alwaysNext` on the step. Liveness properties have the kind `afterHealing`.
 */
export class RunJudge {
  readonly #properties: readonly Property<object>[]
  readonly #violated: (ViolatedProperty & { readonly length: number })[] = []
  readonly #notices: Property<object>[] = []
  readonly #used = new Set<Exemption>()
  #unseen: readonly Sometimes<object>[]
  #checker: PropertyChecker<object>
  #length: number

  /** `stepsBefore` is the number of steps that have led to the `first` state. */
  constructor(
    properties: readonly Property<object>[],
    first: object,
    stepsBefore = 0,
    exemptions = voterDiskExemptions,
  ) {
    this.#length = stepsBefore
    this.#properties = properties.map((one) => withExemptions(one, exemptions, (used) => this.#used.add(used)))
    this.#unseen = properties.filter((one): one is Sometimes<object> => isNotice(one))
    this.#checker = newPropertyChecker(this.#properties)
    this.#check(() => this.#checker.ofState(first))
  }

  see(before: object, after: object, step: Step): void {
    this.#length += 1
    this.#check(() => this.#checker.ofStep(before, after, step))
    const reached = this.#unseen.filter((notice) => isViolatedOrReached(notice, before, after, step))
    if (reached.length === 0) return
    this.#notices.push(...reached)
    this.#unseen = this.#unseen.filter((notice) => !reached.includes(notice))
  }

  /**
   * Liveness properties are checked only after the last event, as if all faults were repaired then, and only if no
   * other is violated.
   */
  finish(end: RunEnd, steps: readonly Step[], lost: readonly Loss[], isComplete: boolean): Findings {
    const ofSafety = this.#violated.map(({ length, ...violated }) =>
      createViolation(violated, steps.slice(0, length), { shortest: null }),
    )
    const checksLiveness = isComplete && ofSafety.length === 0
    const judged = this.#properties.filter(
      ({ kind }) => kind === "always" || kind === "alwaysNext" || (kind === "afterHealing" && checksLiveness),
    )
    const { stalls = [], healingSteps = 0 } = checksLiveness ? this.#heal(end, steps) : {}
    const violations = [...ofSafety, ...stalls]
    const held = judged.filter(({ name }) => violations.every(({ property }) => property !== name))
    const ofLosses = new Set(lost.flatMap(({ was }) => aboutLosses[was]))
    const exemptFromLoss = [...ofLosses].filter((name) => held.some((one) => one.name === name))
    const exemptions = [...this.#used]
    const exemptNames = new Set([...ofLosses, ...exemptions.map(({ property }) => property)])
    const exempt = held.filter((one) => exemptNames.has(one.name) || isExemptIn(one, end.state)).map(({ name }) => name)
    const checked = judged.map(({ name }) => name).filter((name) => !exempt.includes(name))
    return { violations, checked, exempt, exemptFromLoss, exemptions, notices: this.#notices, healingSteps }
  }

  /**
   * A checker reports only its first violation. So it is rebuilt without that property and asked again, until it finds
   * no more. Each property is thus reported once.
   */
  #check(findViolated: () => ViolatedProperty | null): void {
    for (let violated = findViolated(); violated !== null; violated = findViolated()) {
      this.#violated.push({ ...violated, length: this.#length })
      this.#checker = newPropertyChecker(
        this.#properties.filter(({ name }) => this.#violated.every((one) => one.property !== name)),
      )
    }
  }

  /**
   * Lets the model run on from the end without new faults, and checks the liveness properties where it stops. An
   * `ending` is one way to do that, with the faults repaired or left in place, and has its own properties.
   */
  #heal(end: RunEnd, steps: readonly Step[]): { readonly stalls: readonly Violation[]; readonly healingSteps: number } {
    const { model } = end.setup
    const tracked = { ...model, tracker: trackerIfLarge(model) }
    const shortened = skipBacklog(end.state)
    const stalls: Violation[] = []
    let healingSteps = 0
    for (const ending of this.#checker.endings) {
      const open = ending.properties.filter((property) => !isExemptIn(property, end.state))
      if (open.length === 0) continue
      const healFrom = (state: object) => {
        const healed = heal(
          tracked,
          state as typeof end.state,
          Math.max(healingStepsMax, estimateSettlingSteps(end)),
          ending,
        )
        const found = open.flatMap((property) => {
          const where = locateViolation(property, () => property.broken(healed.state))
          return where === null
            ? []
            : createViolation({ property: property.name, where }, steps, { shortest: null, healed })
        })
        return { healed, found }
      }
      const first = healFrom(shortened)
      // Skipping the backlog is no step of the model, so it cannot be part of a counterexample. A stall is therefore
      // looked for again from the real last state.
      const { healed, found } = first.found.length > 0 && shortened !== end.state ? healFrom(end.state) : first
      healingSteps += healed.steps.length
      stalls.push(...found)
    }
    return { stalls, healingSteps }
  }
}
