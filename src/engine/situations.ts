// A situation (`exercisedBy`) is what a run must have for a property to say anything. This file finds out which situations occur.
//
// 1. Random runs count a situation unless it is `isOnDemand`. `demandSituations` lifts that for the properties that a user has named.
// 2. An exhaustive search never evaluates a situation, so that its states and its saved form do not depend on them. A second search does.

import { cached, omitUndefined } from "../support/collections.ts"
import { exhaustive } from "./exhaustive/exhaustive.ts"
import type { ExhaustiveOptions } from "./exhaustive/options.ts"
import { isRoot } from "./initial-states.ts"
import type { Model, Step } from "./model.ts"
import { alwaysNext, listSituations, type Property, type Sometimes } from "./property.ts"
import { isViolatedOrReached } from "./property-checker.ts"
import { explore } from "./random/explore.ts"
import type { ExploreOptions } from "./random/options.ts"
import { enabledSteps, followSteps, initialState, take } from "./walk.ts"

/**
 * The copies that `demandSituations` has made. The engines remember results by the identity of a property, so each is
 * copied only once.
 */
const demanding = new WeakMap<object, unknown>()

/** The same properties, of which random runs count the situations of the `named` ones. */
export const demandSituations = <S>(
  properties: readonly Property<S>[],
  named: readonly string[],
): readonly Property<S>[] =>
  properties.map((property) => {
    if (property.exercisedBy?.isOnDemand !== true || !named.includes(property.name)) return property
    const { isOnDemand: _, ...exercisedBy } = property.exercisedBy
    return cached(demanding, property, () => ({ ...property, exercisedBy })) as Property<S>
  })

/** The properties whose situation has not occurred so far. */
export class SituationWatch<S extends object> {
  readonly #properties: readonly Property<S>[]
  readonly #missing: Map<string, Sometimes<S>>

  constructor(properties: readonly Property<S>[]) {
    this.#properties = properties
    this.#missing = new Map(properties.flatMap((one) => listSituations([one])).map((one) => [one.name, one]))
  }

  listUnexercised(): readonly string[] {
    return this.#properties.filter((one) => this.#missing.has(one.exercisedBy?.name ?? "")).map(({ name }) => name)
  }

  /** A copy of a situation that tells this watch when an engine finds it. */
  observe(situation: Sometimes<S>): Sometimes<S> {
    const { isOnDemand: _, ...counted } = situation
    const reached: Sometimes<S>["reached"] = (...step) => {
      const isReached = situation.reached(...step)
      if (isReached) this.#missing.delete(situation.name)
      return isReached
    }
    return { ...counted, reached }
  }

  /** Looks at one run. Without `states`, which begin with the initial one, it takes the steps again. */
  follow(model: Model<S>, steps: readonly Step[], states?: readonly S[]): this {
    if (this.#missing.size === 0) return this
    const path = states === undefined ? followSteps(model, steps) : { steps, states }
    for (const [at, after] of path.states.slice(1).entries())
      this.#see(path.states[at] as S, after, path.steps[at] as Step)
    return this
  }

  /** Makes random runs until all situations have occurred. */
  probe(model: Model<S>, options: ExploreOptions): this {
    const shouldStop = (): boolean => this.#missing.size === 0 || options.shouldStop?.() === true
    const goals = [...this.#missing.values()].map((one) => this.observe(one))
    if (!shouldStop()) explore(model, goals, { ...options, shouldStop })
    return this
  }

  /** Visits the reachable states until all situations have occurred. `listReached` can answer from a finished proof. */
  search(
    model: Model<S>,
    { depth, maxStates, symmetry, shouldStop }: ExhaustiveOptions,
    listReached?: (situations: readonly Sometimes<S>[]) => readonly string[],
  ): this {
    if (this.#missing.size === 0) return this
    // An invariant is checked in an initial state, also if no step follows.
    for (const state of listInitialStates(model)) this.#see(state, state, noStep)
    const runDepth = Math.min(depth ?? shortcut.depth, shortcut.depth)
    this.probe(model, omitUndefined<ExploreOptions>({ runs: shortcut.runs, depth: runDepth, shouldStop }))
    // An exhaustive search does not end when all goals are reached, but it does when all properties are violated. So each missing
    // situation becomes a step property that is violated where the situation occurs.
    const negated = [...this.#missing.values()].map(({ name, says, reached }) =>
      alwaysNext<S>({ name, says, broken: (...step) => (reached(...step) ? {} : null) }),
    )
    if (negated.length === 0) return this
    const options = omitUndefined<ExhaustiveOptions>({ depth, maxStates, symmetry, shouldStop, all: true })
    const reached =
      listReached?.([...this.#missing.values()]) ??
      exhaustive(model, negated, options).violations.map(({ property }) => property)
    for (const name of reached) this.#missing.delete(name)
    return this
  }

  #see(before: S, after: S, step: Step): void {
    for (const situation of this.#missing.values())
      if (isViolatedOrReached(situation, before, after, step)) this.#missing.delete(situation.name)
  }
}

/** A few random runs find most situations long before a breadth-first search gets to their depth. */
const shortcut = { runs: 100, depth: 100 } as const

const noStep: Step = { action: "", choice: {} }

function listInitialStates<S extends object>(model: Model<S>): readonly S[] {
  const initial = initialState(model)
  return isRoot(initial) ? enabledSteps(model, initial).map((step) => take(initial, step)) : [initial]
}
