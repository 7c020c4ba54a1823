import type { Action, EnabledStep } from "../../model.ts"

/** The steps that are possible in a state, by action: how many there are, and each of them. */
export interface PossibleSteps<T> {
  many(action: number): number
  one(action: number, index: number): T
}

/**
 * A model on its way from state to state, as random runs need it. Steps are known by numbers. There are two kinds, which
 * always agree: `RowWalk` remembers what the model's code did, and `PlainWalk` runs that code.
 */
export interface ModelWalk<S> extends PossibleSteps<number> {
  /** Two hashes of the state; both are 0 in the initial state. */
  readonly low: number
  readonly high: number
  /** Whether the last step, or the initial state, violated a property. */
  readonly isBroken: boolean
  /** Names of the goals that the last step reached. */
  readonly reached: readonly string[]
  /** Goes back to the initial state. */
  begin(): void
  /** Every possible step of some actions. */
  all(isWanted: (definition: Action<S>) => boolean): Iterable<number>
  stepOf(number: number): EnabledStep<S>
  /** Whether a step changes the state. */
  changes(step: number): boolean
  /** Takes a step and checks it. */
  take(step: number): void
  /** Returns a function that goes back to the present state, which must violate no property. */
  mark(): () => void
  /** The state as plain data. */
  state(): S
}
