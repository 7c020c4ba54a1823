import type { EnabledStep, Model, Step } from "../model.ts"
import type { Property } from "../property.ts"
import type { PropertyChecker } from "../property-checker.ts"
import type { Violation } from "../report.ts"
import type { OnTried } from "./generate/picker.ts"
import type { RunPlan } from "./generate/run-plan.ts"
import type { WalkChooser } from "./walk/choose-walk.ts"
import type { ModelWalk } from "./walk/walk.ts"

/** A random run of a model. It ends where it violates a property. */
export interface Run {
  readonly steps: readonly Step[]
  /** The property that the last step, or the healing after it, violates. */
  readonly violation?: Violation
}

/** A run whose steps still refer to their actions. */
export interface GeneratedRun<S> {
  readonly steps: readonly EnabledStep<S>[]
  readonly violation?: Violation
}

/** A model, and its properties. */
export interface CheckedModel<S extends object> {
  readonly model: Model<S>
  readonly properties: readonly Property<S>[]
  readonly checker: PropertyChecker<S>
}

/** What all runs of one exploration share. */
export interface RandomRunContext<S extends object> extends CheckedModel<S>, RunPlan<S> {
  readonly walks: WalkChooser<S>
  /** Steps of the last run, by which the next walk is chosen. */
  readonly lastRun: { steps: number }
  readonly healingStepsMax: number
}

/** Receives what happens in runs. After a step, the walk is in the state that the step leads to. */
export interface RunObserver<S extends object> {
  onRun(walk: ModelWalk<S>): void
  onTried: OnTried<S>
  onStep(step: EnabledStep<S>, walk: ModelWalk<S>): void
  /** `checked` names the liveness properties that were not exempt. */
  onHealed(steps: number, checked: readonly string[]): void
  /** Called before each step; true ends the run. */
  shouldStop(): boolean
}
