import { cached } from "../../../support/collections.ts"
import { newInterner, rowKey } from "../../components.ts"
import type { EnabledStep, Model } from "../../model.ts"
import type { PropertyChecker, ViolatedProperty } from "../../property-checker.ts"
import { enabledSteps, take } from "../../walk.ts"

/** Remembers the successors of states, because shrinking computes the same ones again and again, whatever the trace. */
export interface SuccessorCache<S extends object> {
  /** The state after an enabled step. Equal states are the same object. */
  next(state: S, step: EnabledStep<S>): S
  /** The first property that an enabled step violates. */
  brokenBy(state: S, step: EnabledStep<S>): ViolatedProperty | null
  /** The enabled steps of a state. */
  enabled(state: S): readonly EnabledStep<S>[]
  /** A key that is the same for two states exactly when they are equal. */
  keyOf(state: S): string
}

/** The state after a step, and what the step violates, once that was checked. */
interface Edge<S> {
  readonly to: S
  broken: ViolatedProperty | null | undefined
}

/** States to remember. Beyond this, everything is forgotten, and computed again when it is needed. */
const rememberedMax = 150_000

export function newSuccessors<S extends object>(model: Model<S>, judge: PropertyChecker<S>): SuccessorCache<S> {
  const interner = newInterner(model)
  let known = new Map<string, S>()
  let after = new WeakMap<S, Map<EnabledStep<S>, Edge<S>>>()
  let enabledIn = new WeakMap<S, readonly EnabledStep<S>[]>()
  const keys = new WeakMap<S, string>()

  const keyOf = (state: S): string => cached(keys, state, () => rowKey(interner.row(state)))

  function canonical(state: S): S {
    const key = rowKey(interner.row(state))
    const same = known.get(key)
    if (same !== undefined) return same
    if (known.size >= rememberedMax) forget()
    known.set(key, state)
    keys.set(state, key)
    return state
  }

  function forget(): void {
    known = new Map()
    after = new WeakMap()
    enabledIn = new WeakMap()
  }

  function edgeOf(state: S, step: EnabledStep<S>): Edge<S> {
    const edges = cached(after, state, () => new Map<EnabledStep<S>, Edge<S>>())
    return cached(edges, step, () => ({ to: canonical(take(state, step)), broken: undefined }))
  }

  return {
    next: (state, step) => edgeOf(state, step).to,
    brokenBy(state, step) {
      const edge = edgeOf(state, step)
      if (edge.broken === undefined) edge.broken = judge.ofStep(state, edge.to, step)
      return edge.broken
    },
    enabled: (state) => cached(enabledIn, state, () => enabledSteps(model, state)),
    keyOf,
  }
}
