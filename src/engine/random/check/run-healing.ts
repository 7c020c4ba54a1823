import { withoutUnbudgetedActions } from "../../budgets.ts"
import type { EnabledStep } from "../../model.ts"
import type { AfterHealing } from "../../property.ts"
import { type HealingCheck, isExemptIn, locateViolation } from "../../property-checker.ts"
import type { Chance } from "../generate/chance.ts"
import type { GeneratedRun, RandomRunContext } from "../run-context.ts"
import type { ModelWalk } from "../walk/walk.ts"
import { confirmRun } from "./confirm-run.ts"
import { healWalk } from "./heal-walk.ts"
import { beginHealingAtRandom } from "./random-healing.ts"

/** A state of a run from which the system settles. */
interface HealingStart<S> {
  /** The steps of the run that lead to it. */
  readonly length: number
  /** Returns the walk to this state. */
  readonly goBack: () => void
  /** The healing modes to check from there, each with its properties. */
  readonly endings: readonly HealingCheck<S>[]
}

/** What the healing of one run found. */
export interface HealedRun<S> {
  readonly run: GeneratedRun<S>
  readonly healingSteps: number
  /** The liveness properties that were checked at the end of the run, because they were not exempt there. */
  readonly checked: readonly string[]
}

/**
 * Checks the liveness properties of one run: at its end, and before each event that exempts one of them. Otherwise a later fault
 * would hide an earlier stall.
 */
export class RunHealing<S extends object> {
  readonly #context: RandomRunContext<S>
  readonly #walk: ModelWalk<S>
  /** Without it, healing follows the fixed schedule alone. */
  readonly #chance: Chance | undefined
  readonly #earlierStarts: HealingStart<S>[] = []
  /** The properties that can become exempt, and are not yet. */
  #exemptable: readonly AfterHealing<S>[]
  #healingSteps = 0
  /** The steps before the first event. */
  #calmSteps = 0

  constructor(context: RandomRunContext<S>, walk: ModelWalk<S>, chance: Chance | undefined) {
    this.#context = context
    this.#walk = walk
    this.#chance = chance
    this.#exemptable = context.checker.endings
      .flatMap(({ properties }) => properties)
      .filter((one) => (one.isExempt ?? one.isSkipped) !== undefined && !isExemptIn(one, walk.state()))
  }

  /**
   * Takes the step that follows `length` others. If it is an event that exempts a liveness property, the state before
   * it is saved, and `finish` heals from there too. To save time, that happens only if there was an earlier event (the
   * run is no longer calm), and the property does not hold in that state yet.
   */
  take(step: number, length: number): void {
    const walk = this.#walk
    const isEvent = walk.stepOf(step).definition.kind !== "protocol"
    const isCalm = this.#calmSteps === length
    if (isCalm && !isEvent) this.#calmSteps += 1
    const isWatched = isEvent && this.#exemptable.length > 0
    const before = isWatched ? { state: walk.state(), goBack: walk.mark() } : undefined
    walk.take(step)
    if (before === undefined) return
    const after = walk.state()
    const exempted = this.#exemptable.filter((one) => isExemptIn(one, after))
    this.#exemptable = this.#exemptable.filter((one) => !exempted.includes(one))
    if (isCalm) return
    const isOpen = (one: AfterHealing<S>): boolean =>
      exempted.includes(one) && locateViolation(one, () => one.broken(before.state)) !== null
    const endings = this.#context.checker.endings.filter(({ properties }) => properties.some(isOpen))
    if (endings.length > 0) this.#earlierStarts.push({ length, goBack: before.goBack, endings })
  }

  /** Settles the system in each way that is checked. `record` receives the steps of the full healing at the end of the run. */
  finish(steps: readonly EnabledStep<S>[], record: (step: number) => void): HealedRun<S> {
    const walk = this.#walk
    const { endings } = this.#context.checker
    const checked: string[] = []
    const end = { length: steps.length, goBack: walk.mark(), endings }
    let isMoved = false
    for (const start of [end, ...this.#earlierStarts])
      for (const ending of start.endings) {
        const isRecorded = start === end && !ending.faultsStay
        if (isMoved || start !== end) start.goBack()
        // A healing is skipped if all its properties are exempt, unless the caller needs its steps.
        if (!isRecorded && ending.isNeedless(walk.state())) continue
        isMoved = true
        const run = this.#settle(steps.slice(0, start.length), ending, isRecorded ? record : undefined)
        if (start === end && !walk.isBroken) checked.push(...ending.listChecked(walk.state()))
        if (run === undefined) continue
        const { property } = run.violation
        return { run, healingSteps: this.#healingSteps, checked: [...new Set([...checked, property])] }
      }
    return { run: { steps }, healingSteps: this.#healingSteps, checked }
  }

  /**
   * Returns the run if it violates a property. The steps in a random order count among its steps, so the fixed schedule, which
   * replays and shrinking use, leads to the same stall.
   */
  #settle(
    given: readonly EnabledStep<S>[],
    ending: HealingCheck<S>,
    record?: (step: number) => void,
  ): Required<GeneratedRun<S>> | undefined {
    const context = this.#context
    const walk = this.#walk
    const { actions } = withoutUnbudgetedActions(context.model)
    const begun = this.#chance && beginHealingAtRandom(walk, actions, ending, this.#chance, record)
    const steps = [...given, ...(begun?.steps ?? [])]
    const healed = begun?.isSettled
      ? { state: walk.state(), steps: [], settled: true }
      : healWalk(walk, context.healingStepsMax, ending, record)
    this.#healingSteps += steps.length - given.length + healed.steps.length
    if (walk.isBroken) {
      const all = [...steps, ...healed.steps]
      return { steps: all, violation: confirmRun(context, all, { shortest: null }) }
    }
    const broken = ending.ofSettled(healed.state)
    if (broken === null) return undefined
    return { steps, violation: confirmRun(context, steps, { shortest: null, healed }, broken.property) }
  }
}
