// The follower asks for the states after a line one by one, and often needs only the first. This file computes them
// lazily, and keeps those of the last line, so that asking for the next one does not start again.

import { memoizeLast } from "../../follow/memoize-last.ts"
import type { VisibleZooKeeper } from "./state.ts"

/** The states to which a line can lead, the likeliest first. They are found one by one, as far as they are needed. */
export type SuccessorLookup = (index: number) => VisibleZooKeeper | undefined

/** Remembers the ways of the last line, which a follower asks for several times. */
export function memoizeSuccessors<C>(
  find: (state: VisibleZooKeeper, choice: C) => Iterable<VisibleZooKeeper>,
): (state: VisibleZooKeeper, choice: C) => SuccessorLookup {
  return memoizeLast((state: VisibleZooKeeper, choice: C) => newWays(find(state, choice)))
}

function newWays(all: Iterable<VisibleZooKeeper>): SuccessorLookup {
  const rest = all[Symbol.iterator]()
  const found: VisibleZooKeeper[] = []
  let isDone = false
  return (index) => {
    while (!isDone && found.length <= index) {
      const next = rest.next()
      if (next.done === true) isDone = true
      else found.push(next.value)
    }
    return found[index]
  }
}
