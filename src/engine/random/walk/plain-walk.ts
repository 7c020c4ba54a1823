import { sameData } from "../../data.ts"
import { derivedMax } from "../../incremental/derived-values.ts"
import { readerCount, TrackedSteps } from "../../incremental/enabled-steps.ts"
import { ReadTracker } from "../../incremental/readers.ts"
import { newTrackedStepChecker, type TrackedStepChecker } from "../../incremental/step-checker.ts"
import { TrackedState } from "../../incremental/tracked-state.ts"
import { newStepNumbers, type StepNumbers } from "../../memo/step-numbers.ts"
import type { Action, EnabledStep, Model } from "../../model.ts"
import type { Always, Property } from "../../property.ts"
import { locateViolation } from "../../property-checker.ts"
import { initialState, take } from "../../walk.ts"
import type { ModelWalk } from "./walk.ts"

/**
 * A walk over plain states, which runs the model's own code. It is for models with states so rich that most of what a run
 * meets is new, and remembering does not pay. It only keeps the last answer of each guard and each invariant, which is good
 * until a component that it read changes. Steps, hashes and verdicts are the same as those of a `RowWalk`.
 */
export class PlainWalk<S extends object> implements ModelWalk<S> {
  isBroken = false
  readonly #model: Model<S>
  readonly #initial: S
  readonly #readers: ReadTracker
  readonly #tracked: TrackedState<S>
  readonly #numbers: StepNumbers<S>
  readonly #steps: TrackedSteps<S>
  readonly #invariants: readonly Always<S>[]
  readonly #stepChecker: TrackedStepChecker<S>
  /** By invariant: whether it was violated when it last ran. */
  readonly #wasBroken: boolean[] = []
  #state: S
  /** The last state that was computed (`to`), and the step that leads to it (`by`), which is -1 at first. */
  #ahead: { readonly from: S; readonly by: number; readonly to: S }

  constructor(model: Model<S>, properties: readonly Property<S>[]) {
    this.#model = model
    this.#initial = initialState(model)
    this.#state = this.#initial
    this.#ahead = { from: this.#initial, by: -1, to: this.#initial }
    this.#numbers = newStepNumbers(model.actions)
    this.#invariants = properties.filter((property) => property.kind === "always")
    const ofSteps = properties.filter((property) => property.kind === "alwaysNext" || property.kind === "sometimes")
    // Readers are numbered in this order: derived values, invariants, step properties, and from `first` on the guards.
    const first = derivedMax + this.#invariants.length + ofSteps.length
    this.#readers = new ReadTracker(model.actions.reduce((count, action) => count + readerCount(action), first))
    this.#tracked = new TrackedState(model, this.#readers)
    this.#stepChecker = newTrackedStepChecker(ofSteps, this.#tracked, this.#readers, first - ofSteps.length)
    this.#steps = new TrackedSteps(model, this.#tracked, first)
  }

  /** The listener receives the hashes of each value that a component takes. Null removes it. */
  watchValues(listener: TrackedState<S>["onValue"]): void {
    this.#tracked.onValue = listener
  }

  get low(): number {
    return this.#tracked.low
  }

  get high(): number {
    return this.#tracked.high
  }

  /** The goals that the last step has reached for the first time in this run. */
  get reached(): readonly string[] {
    return this.#stepChecker.met
  }

  begin(): void {
    this.jumpTo(this.#initial)
  }

  mark(): () => void {
    const state = this.#state
    return () => this.jumpTo(state)
  }

  /** Goes to a state that some run has reached. */
  jumpTo(state: S): void {
    this.#state = state
    this.#tracked.moveTo(this.#state)
    this.#stepChecker.begin()
    this.isBroken = this.#isStateBroken()
  }

  many(action: number): number {
    return this.#steps.count(action)
  }

  one(action: number, index: number): number {
    return this.#numbers.numberOf(this.#steps.list(action)[index] as EnabledStep<S>)
  }

  *all(isWanted: (definition: Action<S>) => boolean): Iterable<number> {
    const { actions } = this.#model
    for (let action = 0; action < actions.length; action += 1)
      if (isWanted(actions[action] as Action<S>) && this.many(action) > 0)
        for (const step of this.#steps.list(action)) yield this.#numbers.numberOf(step)
  }

  stepOf(number: number): EnabledStep<S> {
    return this.#numbers.list[number] as EnabledStep<S>
  }

  changes(step: number): boolean {
    return !sameData(this.#after(step), this.#state)
  }

  take(step: number): void {
    this.#state = this.#after(step)
    this.#tracked.moveTo(this.#state)
    const isStepBroken = this.#stepChecker.isBroken(this.stepOf(step))
    this.isBroken = this.#isStateBroken() || isStepBroken
  }

  state(): S {
    return this.#state
  }

  /** The state after a step. `changes` and then `take` compute it once. */
  #after(step: number): S {
    const { from, by, to } = this.#ahead
    if (from === this.#state && by === step) return to
    const after = take(this.#state, this.stepOf(step))
    this.#ahead = { from: this.#state, by: step, to: after }
    return after
  }

  /** Whether an invariant is violated. Only those run again that have read something which has changed. */
  #isStateBroken(): boolean {
    const readers = this.#readers
    const { lender, view } = this.#tracked
    const end = derivedMax + this.#invariants.length
    for (let reader = readers.startNext(derivedMax, end); reader !== -1; reader = readers.startNext(reader + 1, end)) {
      const property = this.#invariants[reader - derivedMax] as Always<S>
      this.#wasBroken[reader - derivedMax] =
        lender.call(() => locateViolation(property, () => property.broken(view()))) !== null
    }
    return this.#wasBroken.includes(true)
  }
}
