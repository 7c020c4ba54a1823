// Caches the functions that a model has marked with `derived`, such as "which server leads". Such a function reads much
// of the state, but its result seldom changes. So it is computed again after a step that changed its inputs, and the
// guards that call it run again only if the result differs.

import { sameData } from "../data.ts"
import type { ReadTracker } from "./readers.ts"

/** Derived values are the first so many readers. Further ones are computed at each call. */
export const derivedMax = 32

/** A derived value is a reader of the state, and a component for its own readers. */
interface Derived<S> {
  readonly compute: (state: S) => unknown
  readonly reader: number
  readonly component: number
  value: unknown
  isValid: boolean
  /** Whether it was read since it last changed. */
  hasReaders: boolean
}

/** Keeps the results of the functions that `derived` has marked. */
export class DerivedValues<S> {
  readonly #readers: ReadTracker
  readonly #view: S
  readonly #list: Derived<S>[] = []
  readonly #byFunction = new Map<unknown, Derived<S>>()

  constructor(readers: ReadTracker, view: S) {
    this.#readers = readers
    this.#view = view
  }

  /** The result in the present state. Counts as a read. */
  read<T>(compute: (state: S) => T): T {
    const one = this.#byFunction.get(compute) ?? this.#add(compute)
    if (one === undefined) return compute(this.#view)
    this.#readers.recordRead(one.component)
    one.hasReaders = true
    if (!one.isValid) this.#compute(one)
    return one.value as T
  }

  /** After a step: marks the readers of each result that has changed. They can be derived values too. */
  refresh(): void {
    const readers = this.#readers
    const list = this.#list
    for (let at = readers.startNext(0, list.length); at !== -1; at = readers.startNext(0, list.length)) {
      const one = list[at] as Derived<S>
      const { isValid: wasValid, value } = one
      one.isValid = false
      if (!one.hasReaders || (wasValid && this.#isStill(one, value))) continue
      one.hasReaders = false
      readers.markChanged(one.component)
    }
  }

  /** Computes a derived value again, and returns whether it still equals `value`. */
  #isStill(one: Derived<S>, value: unknown): boolean {
    try {
      this.#compute(one)
      return sameData(one.value, value)
    } catch {
      // Its readers may not call it in this state. One that does gets the error.
      return false
    }
  }

  #compute(one: Derived<S>): void {
    const interrupted = this.#readers.start(one.reader)
    try {
      one.value = one.compute(this.#view)
      one.isValid = true
    } finally {
      this.#readers.start(interrupted)
    }
  }

  #add(compute: (state: S) => unknown): Derived<S> | undefined {
    const reader = this.#list.length
    if (reader === derivedMax) return undefined
    const component = this.#readers.addComponent()
    const one = { compute, reader, component, value: null, isValid: false, hasReaders: false }
    this.#list.push(one)
    this.#byFunction.set(compute, one)
    return one
  }
}
