// Finds the steps from the initial state to a state of the diagram. The way is not always a shortest one.
//
// It searches backwards among the reachable states, and prefers those that differ least from the initial one. That is quick,
// unless the way must first lead farther away: it then tries all combinations of what independent processes can do.
// So after a while it shares its work with `LayeredWay`, which is slower but needs no luck.

import { invariant } from "../../support/errors.ts"
import type { Step } from "../model.ts"
import { LayeredWay } from "./layered-way.ts"
import { keyOf, listPredecessors, listSteps, type Visit, type WayParts } from "./predecessors.ts"

/** Estimates how far a row is from the initial one, which is all zeros. Values that were found later have larger numbers. */
const distanceOf = (row: Int32Array): number => row.reduce((sum, number) => sum + Math.log2(1 + number), 0)

/** A unit of work takes about so many times longer in the backward search, which looks at single states. */
const backwardCost = 8

export class WayBack {
  readonly layered: LayeredWay
  readonly #parts: WayParts
  /** From the farthest to the nearest. */
  readonly #queue: { readonly visit: Visit; readonly distance: number }[] = []
  readonly #seen = new Set<string>()
  /** How much more work the backward search may do before the other gets a turn. */
  #credit: number

  /** The backward search does the first `headStart` units of work alone. */
  constructor(parts: WayParts, target: Int32Array, headStart: number) {
    this.layered = new LayeredWay(parts, target)
    this.#parts = parts
    this.#credit = headStart
    this.#enqueue({ row: target })
  }

  /** `root` is a set of reachable states that has the target. After a pause, it goes on. */
  find(root: number): readonly Step[] {
    const { meter } = this.#parts
    for (;;) {
      const [isBackward, before] = [this.#credit > 0, meter.work]
      try {
        const start = isBackward ? this.#visitNearest(root) : this.layered.advance()
        if (start !== undefined) return listSteps(this.#parts, start)
      } finally {
        this.#credit += (meter.work - before) * (isBackward ? -1 : 1 / backwardCost)
      }
    }
  }

  /** Returns the nearest state if it is the initial one, and otherwise replaces it by its predecessors. */
  #visitNearest(root: number): Visit | undefined {
    const { saturation, queries } = this.#parts
    const nearest = this.#queue.at(-1)
    invariant(nearest, "each state of the diagram is reachable within it")
    if (nearest.distance === 0) return nearest.visit
    saturation.learn()
    const found = saturation.rules.flatMap((rule) => listPredecessors(this.#parts, root, rule, nearest.visit))
    // A rule has learned something meanwhile, so the list can be incomplete.
    if (queries.hasNews) return undefined
    this.#queue.pop()
    for (const visit of found) if (!this.#seen.has(keyOf(visit.row))) this.#enqueue(visit)
    return undefined
  }

  #enqueue(visit: Visit): void {
    const distance = distanceOf(visit.row)
    this.#seen.add(keyOf(visit.row))
    this.#queue.splice(this.#queue.findLastIndex((one) => one.distance >= distance) + 1, 0, { visit, distance })
  }
}
