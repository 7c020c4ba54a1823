// The states that a linearizability search has visited.

import type { RegisterAccess } from "../access.ts"
import type { WritePool } from "./prepare.ts"
import type { LinearizationState } from "./state.ts"
import { usesNoMore } from "./used.ts"

export class VisitedStates {
  /** How many states the last call of `add` had to compare with. */
  compared = 0
  readonly #byHash = new Map<number, LinearizationState[]>()
  readonly #valueNumbers = new Map<string | undefined, number>()
  readonly #isCounted: (pool: WritePool) => boolean

  constructor(isCounted: (pool: WritePool) => boolean) {
    this.#isCounted = isCounted
  }

  /** Returns false if the state can reach no more than one that is known. */
  add(state: LinearizationState): boolean {
    const hash = this.#hashOf(state)
    const similar = this.#byHash.get(hash)
    this.compared = similar?.length ?? 0
    if (similar === undefined) {
      this.#byHash.set(hash, [state])
      return true
    }
    for (let at = 0; at < similar.length; at += 1)
      if (this.#dominates(similar[at] as LinearizationState, state)) return false
    similar.push(state)
    return true
  }

  /** One state can dominate another only at the same moment, with the same value, and if the same compare-and-sets are due. */
  #hashOf({ at, due, value }: LinearizationState): number {
    let number = this.#valueNumbers.get(value)
    if (number === undefined) {
      number = this.#valueNumbers.size
      this.#valueNumbers.set(value, number)
    }
    let hash = mix(mix(1, at), number)
    for (let index = 0; index < due.length; index += 1) {
      const { from, to, request } = due[index] as RegisterAccess
      if (from !== undefined && to !== undefined) hash = mix(hash, request)
    }
    // The shift leaves 31 bits, which V8 stores without an allocation.
    return hash >> 1
  }

  /**
   * Whether `one` can do all that `other` can: it has no more due accesses, no fewer usable ones, and has used no more
   * unanswered writes. A state that prepares a compare-and-set has fewer moves, so it dominates only preparing states
   * with the same due accesses.
   */
  #dominates(one: LinearizationState, other: LinearizationState): boolean {
    return (
      one.at === other.at &&
      one.value === other.value &&
      (!one.isPreparing || (other.isPreparing && one.due.length === other.due.length)) &&
      isPartOf(one.due, other.due) &&
      isPartOf(other.usable, one.usable) &&
      usesNoMore(one.used, other.used, this.#isCounted)
    )
  }
}

/** One round of the FNV-1a hash. */
const mix = (hash: number, number: number): number => Math.imul(hash ^ number, 16_777_619)

/** Both lists are in the same order. */
function isPartOf(some: readonly RegisterAccess[], all: readonly RegisterAccess[]): boolean {
  let found = 0
  for (let at = 0; found < some.length && some.length - found <= all.length - at; at += 1)
    if (all[at] === some[found]) found += 1
  return found === some.length
}
