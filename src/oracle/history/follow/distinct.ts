import { sameData } from "../../../engine/data.ts"
import type { HashOf } from "./hash.ts"

/** A list that takes each state once. */
export interface DistinctList<T> {
  readonly all: readonly T[]
  add(one: T): void
}

/** Begins with some states that are known to differ. */
export function distinctList<T extends { readonly state: object }>(
  some: readonly T[],
  hashOf: HashOf,
): DistinctList<T> {
  const all = [...some]
  /** The states by their hash. It is made when there is something to compare. */
  let known: Map<number, T[]> | undefined

  function isNew(one: T, byHash: Map<number, T[]>): boolean {
    const hash = hashOf(one.state)
    const similar = byHash.get(hash)
    if (similar === undefined) byHash.set(hash, [one])
    else if (similar.some(({ state }) => sameData(state, one.state))) return false
    else similar.push(one)
    return true
  }

  return {
    all,
    add(one) {
      if (known === undefined && all.length > 0) {
        known = new Map()
        for (const other of all) isNew(other, known)
      }
      if (known === undefined || isNew(one, known)) all.push(one)
    },
  }
}
