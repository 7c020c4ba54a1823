import type { Model } from "../../model.ts"
import type { PropertyChecker } from "../../property-checker.ts"
import type { Strategy } from "../../strategies.ts"
import type { RunFocus } from "./event-kinds.ts"

/** What decides the steps of a run, besides its random numbers. */
export interface RunPlan<S extends object> {
  readonly model: Model<S>
  readonly checker: PropertyChecker<S>
  readonly strategy: Strategy
  readonly focus?: RunFocus
  /** States in a run, the initial one included. */
  readonly depth: number
  /** One run in so many is healed at its end. */
  readonly healEvery: number
}
