// Chooses the states of the sample in sample.ts, which tests whether cached results equal those of plain execution. A
// model's code can wrongly depend on the order of keys or on object identity, so equal states that differ in these are
// all sampled.

import { cached } from "../../../support/collections.ts"
import { isCanonical } from "../../canonical.ts"
import { isObject } from "../../data.ts"
import type { EnabledStep } from "../../model.ts"
import { newSeededChoice } from "../../seeded-choice.ts"
import { take } from "../../walk.ts"
import { findPath } from "./choice-identity.ts"
import type { StateWithRow } from "./compare-row.ts"

interface OpenState<S> extends StateWithRow<S> {
  readonly depth: number
}

/** The sample follows a run for so many steps, and then continues from any state that it has passed by. */
const runLength = 30

/**
 * The plain states that a sample has reached and not compared yet. States differ if their text does, which shows the order of keys.
 * They also differ in where they hold constants: objects that outlive a step, so that code could compare with them by `===`.
 */
export class SampleFrontier<S extends object> {
  /** How many states were ever added. */
  count = 1
  /** How many states with different texts were taken. */
  distinctTaken = 0
  readonly #below = newSeededChoice()
  readonly #constants = new Map<object, number>()
  /** By text: the places of the constants in each such state. */
  readonly #seen = new Map<string, Set<string>>()
  readonly #open: OpenState<S>[]
  /** States whose text is known. They seldom matter, so they come last. */
  readonly #twins: OpenState<S>[] = []
  /** The successors of the last state are the last so many in `#open`. */
  #successors = 0

  constructor(initial: S) {
    this.#open = [{ state: initial, row: new Int32Array(0), depth: 1 }]
    for (const part of Object.values(initial)) this.#addConstants(part)
    this.#seen.set(JSON.stringify(initial), new Set([this.#locateConstants(initial)]))
  }

  get isEmpty(): boolean {
    return this.#open.length + this.#twins.length === 0
  }

  /** Removes the next state to compare. That is usually a random successor of the last one, so the sample gets deep. */
  take(): OpenState<S> {
    const open = this.#open
    if (open.length === 0) return this.#twins.shift() as OpenState<S>
    const among = this.#successors === 0 || this.distinctTaken % runLength === 0 ? open.length : this.#successors
    this.#successors = 0
    this.distinctTaken += 1
    return open.splice(open.length - 1 - this.#below(among), 1)[0] as OpenState<S>
  }

  add(from: OpenState<S>, { state, row, step }: StateWithRow<S> & { readonly step: EnabledStep<S> }): void {
    // The step is taken a second time, because an object that both results share was not created by the effect.
    this.#findConstants(from.state, state, take(from.state, step), from.state)
    const known = cached(this.#seen, JSON.stringify(state), () => new Set())
    const places = this.#locateConstants(state)
    if (known.has(places)) return
    const next = { state, row, depth: from.depth + 1 }
    if (known.size > 0) this.#twins.push(next)
    else {
      this.#open.push(next)
      this.#successors += 1
    }
    known.add(places)
    this.count += 1
  }

  /**
   * An object is a constant if two runs of an effect put it in the state, and did not just move it there. Canonical objects, such as
   * the items of a set, do not count, because it is the engine that shares them.
   */
  #findConstants(before: unknown, once: unknown, again: unknown, state: S): void {
    if (once === before || !isObject(once) || !isObject(again)) return
    if (once !== again)
      for (const [name, part] of Object.entries(once))
        this.#findConstants(
          isObject(before) ? Reflect.get(before, name) : undefined,
          part,
          Reflect.get(again, name),
          state,
        )
    else if (!isCanonical(once) && findPath(state, once) === undefined) this.#addConstants(once)
  }

  #addConstants(value: unknown): void {
    if (!isObject(value) || this.#constants.has(value)) return
    this.#constants.set(value, this.#constants.size)
    for (const part of Object.values(value)) this.#addConstants(part)
  }

  /** For states with the same text, this tells where they hold which constant. */
  #locateConstants(value: object): string {
    let places = ""
    for (const part of Object.values(value))
      if (isObject(part)) places += `${this.#constants.get(part) ?? `(${this.#locateConstants(part)})`},`
    return places
  }
}
