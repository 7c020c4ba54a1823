import type { ActionDefinition } from "./model.ts"

/**
 * Runs the stages of an effect. A search remembers each stage by its function and choice, so pass the same functions every time.
 * A stage may depend only on the state and its choice. It must not change an object that an earlier stage has put in two places.
 */
export interface EffectStages<S> {
  /** Runs a function that changes nothing. Its result must stay valid: no iterator, and no record that splits into components. */
  read<T>(query: (state: S) => T): T
  /** Runs a function that changes the draft. What it returns is ignored. */
  change<C>(effect: Effect<S, C>, choice: C): void
}

type Effect<S, C> = ActionDefinition<S, C>["effect"]

/** An effect that reaches the state only through its stages. */
export type StagedProgram<S, C> = (stages: EffectStages<S>, choice: C) => void

const programs = new WeakMap<object, unknown>()

/**
 * An effect that consists of many small stages, such as a step and all deliveries that it causes. The whole reads so much that it
 * is often new to a search, but most of its stages are known. On a plain state, the stages simply run on one draft.
 */
export function inStages<S, C>(program: StagedProgram<S, C>): Effect<S, C> {
  const effect: Effect<S, C> = (draft, choice) => program(stagesOn(draft), choice)
  programs.set(effect, program)
  return effect
}

const stagesOn = <S>(draft: Parameters<Effect<S, never>>[0]): EffectStages<S> => ({
  read: (query) => query(draft as S),
  change: (effect, choice) => effect(draft, choice),
})

/** Undefined for an effect that `inStages` has not made. */
export const programOf = <S>(effect: Effect<S, unknown>): StagedProgram<S, unknown> | undefined =>
  programs.get(effect) as StagedProgram<S, unknown> | undefined
