import type { EnabledStep, Step } from "../model.ts"
import type { Violation } from "../report.ts"
import type { Strategy } from "../strategies.ts"
import type { CheckedModel } from "./check/confirm-run.ts"
import type { RunFocus } from "./generate/event-kinds.ts"
import type { OnTried } from "./generate/picker.ts"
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

/** What all runs of one exploration share. */
export interface RandomRunContext<S extends object> extends CheckedModel<S> {
  readonly walks: WalkChooser<S>
  /** Steps of the last run, by which the next walk is chosen. */
  readonly lastRun: { steps: number }
  readonly strategy: Strategy
  readonly focus?: RunFocus
  /** States in a run, the initial one included. */
  readonly depth: number
  readonly healEvery: number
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
