// The test that all shrinking passes share: does this list of steps still violate the same property? It also counts the
// states that the passes generate, and so tells them when to stop.

import { cached } from "../../../support/collections.ts"
import { exhaustive } from "../../exhaustive/exhaustive.ts"
import { type HealingResult, heal } from "../../healing.ts"
import type { EnabledStep, Model } from "../../model.ts"
import type { Property } from "../../property.ts"
import {
  checkAfterHealing,
  newCheckerFor,
  type PropertyChecker,
  type ViolatedProperty,
} from "../../property-checker.ts"
import { findStep, initialState, isEnabled, take, takeEnabledSteps } from "../../walk.ts"
import type { SuccessorCache } from "../walk/successors.ts"

/** A trace whose last step violates the target property. `states` begins with the initial state. */
export interface FailingTrace<S> {
  readonly steps: readonly EnabledStep<S>[]
  readonly states: readonly S[]
  readonly found: TargetViolation<S>
}

/** How the target property is violated. */
interface TargetViolation<S> {
  readonly kind: "target"
  readonly broken: ViolatedProperty
  readonly healed?: HealingResult<S>
}

/** What a step or a last state violates: the target, another property, or nothing. */
export type ShrinkFinding<S> = TargetViolation<S> | { readonly kind: "other" } | null

/** What the healing of a state violates, and its number of steps. */
interface Healing<S> {
  readonly finding: ShrinkFinding<S>
  readonly cost: number
}

/** Tests whether traces violate one property, the target, and counts the states that this costs. */
export interface TraceTester<S extends object> extends Pick<SuccessorCache<S>, "enabled" | "keyOf"> {
  readonly model: Model<S>
  /** Takes those of the steps that are enabled. Returns the trace up to where it violates the target, or null. */
  test(steps: readonly EnabledStep<S>[]): FailingTrace<S> | null
  /** The state after a step, which is counted. */
  next(state: S, step: EnabledStep<S>): S
  checkStep(before: S, step: EnabledStep<S>): ShrinkFinding<S>
  /** Where the target is `afterHealing`: heals a state and checks the result. */
  checkHealed(state: S): ShrinkFinding<S>
  /** Searches all traces that are shorter, within a limit. Null for `afterHealing`, which costs too much to check everywhere. */
  searchShorter(trace: FailingTrace<S>): ShorterSearch<S> | null
  /** Whether shrinking must end: it has made as many states as it may, or `shouldStop` says so. */
  isOver(): boolean
  statesMade(): number
}

/** The result of a search of all shorter traces. */
export interface ShorterSearch<S> {
  /** A shortest trace that violates the target, if it was found. */
  readonly shorter: readonly EnabledStep<S>[] | null
  /** No trace of up to so many steps violates the target. */
  readonly searchedTo: number
}

export interface TraceTesterSetup<S extends object> {
  /** Healing follows the order of its actions. All other work uses `sortedModel`. */
  readonly model: Model<S>
  readonly sortedModel: Model<S>
  readonly properties: readonly Property<S>[]
  readonly checker: PropertyChecker<S>
  readonly successors: SuccessorCache<S>
  /** The name of the property that traces must violate. */
  readonly target: string
  readonly healingStepsMax: number
  readonly statesMax: number
  /** States that `searchShorter` may visit. */
  readonly certifyStatesMax: number
  readonly shouldStop: () => boolean
}

/**
 * A trace must violate the target before any other property. Otherwise it is a counterexample to the other one, and would
 * vanish for somebody who fixes that first.
 */
export function newTraceTester<S extends object>(setup: TraceTesterSetup<S>): TraceTester<S> {
  const { sortedModel: model, checker, target, successors, healingStepsMax, statesMax, shouldStop } = setup
  const { enabled, keyOf } = successors
  const targetJudge = newCheckerFor(setup.properties, target)
  /** Equal states are the same object, and shrinking returns to them often. */
  const healings = new WeakMap<S, Healing<S>>()
  let made = 0

  function next(state: S, step: EnabledStep<S>): S {
    made += 1
    return successors.next(state, step)
  }

  function checkStep(before: S, step: EnabledStep<S>): ShrinkFinding<S> {
    const broken = successors.brokenBy(before, step)
    if (broken === null) return null
    return broken.property === target ? { kind: "target", broken } : { kind: "other" }
  }

  function checkHealed(state: S): ShrinkFinding<S> {
    if (targetJudge.endings.length === 0) return null
    const { finding, cost } = cached(healings, state, () => healingOf(state))
    // A cached healing counts in full, so that the limit is reached at the same point with or without the cache.
    made += cost
    return finding
  }

  function healingOf(state: S): Healing<S> {
    let cost = 0
    const found = checkAfterHealing(targetJudge, (ending) => {
      const healed = heal(setup.model, state, healingStepsMax, ending)
      cost += healed.steps.length
      return healed
    })
    if (found === null) return { finding: null, cost }
    return { finding: isUnsafe(state, found.healed.steps) ? { kind: "other" } : { kind: "target", ...found }, cost }
  }

  /** Whether the steps of a healing violate a safety property. The trace then counts for that property instead. */
  function isUnsafe(from: S, steps: readonly EnabledStep<S>[]): boolean {
    if (setup.properties.length === 1) return false
    let state = from
    return steps.some((step) => {
      const before = state
      state = take(before, step)
      return checker.ofStep(before, state, step) !== null
    })
  }

  function test(wanted: readonly EnabledStep<S>[]): FailingTrace<S> | null {
    const states = [initialState(model)]
    const steps: EnabledStep<S>[] = []
    let before = states[0] as S
    for (const step of wanted) {
      const known = sameStepIn(model, before, step)
      if (known === undefined) continue
      const after = next(before, known)
      steps.push(known)
      states.push(after)
      const finding = checkStep(before, known)
      if (finding !== null) return finding.kind === "target" ? { steps, states, found: finding } : null
      before = after
    }
    const finding = checkHealed(before)
    return finding?.kind === "target" ? { steps, states, found: finding } : null
  }

  function searchShorter({ steps }: FailingTrace<S>): ShorterSearch<S> | null {
    if (steps.length === 0) return { shorter: null, searchedTo: 0 }
    const judged = setup.properties.filter(({ name }) => name === target)
    if (judged.some(({ kind }) => kind === "afterHealing")) return null
    // `depth` and `provedDepth` count states, which are one more than steps. So this depth allows one step fewer than the trace has.
    const report = exhaustive(model, judged, { depth: steps.length, maxStates: setup.certifyStatesMax, shouldStop })
    const { violation, provedDepth = 1 } = report
    if (violation === undefined) return { shorter: null, searchedTo: provedDepth - 1 }
    return { shorter: takeEnabledSteps(model, violation.steps), searchedTo: violation.length - 1 }
  }

  return {
    model,
    enabled,
    keyOf,
    test,
    next,
    checkStep,
    checkHealed,
    searchShorter,
    isOver: () => made >= statesMax || shouldStop(),
    statesMade: () => made,
  }
}

/** The same step in another state, if it is enabled there. Choices that depend on the state are new objects in each state. */
export function sameStepIn<S extends object>(
  model: Model<S>,
  state: S,
  step: EnabledStep<S>,
): EnabledStep<S> | undefined {
  const known = typeof step.definition.choices === "function" ? findStep(model, state, step) : step
  return known !== undefined && isEnabled(state, known) ? known : undefined
}
