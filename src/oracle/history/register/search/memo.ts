import type { Access } from "../access.ts"
import type { WritePool } from "./course.ts"
import type { State } from "./state.ts"
import { usesNoMore } from "./used.ts"

/** The states that a search has visited. */
export interface Memo {
  /** Returns false if the state can reach no more than one that is known. */
  add(state: State): boolean
}

export function newMemo(isCounted: (pool: WritePool) => boolean, onCompared: (pairs: number) => void): Memo {
  const visited = new Map<string, State[]>()

  /** A state that prepares a compare-and-set has fewer moves, so it stands only for states with the same due accesses. */
  const dominates = (one: State, other: State): boolean =>
    (!one.isPreparing || (other.isPreparing && one.due.length === other.due.length)) &&
    isPartOf(one.due, other.due) &&
    isPartOf(other.usable, one.usable) &&
    usesNoMore(one.used, other.used, isCounted)

  return {
    add(state) {
      const key = keyOf(state)
      const similar = visited.get(key)
      onCompared(similar?.length ?? 0)
      if (similar === undefined) visited.set(key, [state])
      else if (similar.some((one) => dominates(one, state))) return false
      else similar.push(state)
      return true
    },
  }
}

/** One state can dominate another only if the same compare-and-sets are due. */
function keyOf({ at, due, value }: State): string {
  let hash = 0
  for (const { from, to, request } of due)
    if (from !== undefined && to !== undefined) hash = Math.imul(hash ^ request, 16_777_619)
  return `${at} ${hash} ${value}`
}

/** Both lists are in the same order. */
function isPartOf(some: readonly Access[], all: readonly Access[]): boolean {
  if (some.length > all.length) return false
  let found = 0
  for (const one of all) if (one === some[found]) found += 1
  return found === some.length
}
