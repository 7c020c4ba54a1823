import type { EnabledStep } from "../model.ts"
import type { Violation } from "../report.ts"
import type { Strategy } from "../strategies.ts"
import type { CheckedModel } from "./check/confirm-run.ts"
import type { RunFocus } from "./generate/event-kinds.ts"
import type { WalkChooser } from "./walk/choose-walk.ts"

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
