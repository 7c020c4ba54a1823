// The graph on which liveness is checked: states as nodes, and the steps that change them as edges. This file has the
// interface, and the implementation that computes edges on demand from the memo. recorded-graph.ts has a faster one,
// which reuses the edges that the kernel saw during the search.

import { IntList } from "../memo/int-list.ts"
import type { RowModel } from "../memo/row-model.ts"
import { MovingRow } from "./moving-row.ts"
import { newLayout } from "./parts/row-layout.ts"
import { StateStore } from "./parts/store.ts"

/** A step that changes the state, and the state after it. */
export interface FairEdge {
  readonly to: number
  /** The number of the step. */
  readonly step: number
}

/** The states and steps of the runs that a liveness property is about. */
export interface FairGraph {
  /** The edges from a state, in the order of actions and choices. */
  edges(index: number): readonly FairEdge[]
  /** Valid until the next use of the graph. */
  row(index: number): Int32Array
  count(): number
  bytes(): number
}

/** A graph with a store of its own, which grows as its edges are read. So it can reach beyond the states of a search. */
export interface GrowingFairGraph extends FairGraph {
  /** Adds a state unless it is known, and returns its index. */
  add(row: Int32Array): number
}

/** `fair` lists the queries of the actions that still run. */
export function newFairGraph<S extends object>(
  { catalogue, transitions }: RowModel<S>,
  fair: readonly number[],
): GrowingFairGraph {
  // Every component begins with no bits. `here` widens the layout when a value needs more.
  const store = new StateStore(newLayout(new Int32Array(catalogue.slots.length)))
  const here = new MovingRow(store, catalogue.slots)
  const overwritten = new IntList()

  function add(row: Int32Array): number {
    here.moveTo(row)
    return here.keep()
  }

  function row(index: number): Int32Array {
    here.moveToStored(index)
    return here.row
  }

  /** Adds the state after a transition from `here`, and moves back. */
  function addAfter(transition: number): number {
    const { from, written } = transitions
    overwritten.length = 0
    for (let at = from.all[transition] as number; at < (from.all[transition + 1] as number); at += 2) {
      const slot = written.all[at] as number
      overwritten.add(slot)
      overwritten.add(here.row[slot] as number)
      here.set(slot, written.all[at + 1] as number)
    }
    const index = here.keep()
    // The writes are undone in reverse order, so that a slot gets its first value back even if it was written twice.
    for (let at = overwritten.length - 2; at >= 0; at -= 2)
      here.set(overwritten.all[at] as number, overwritten.all[at + 1] as number)
    return index
  }

  function edges(index: number): readonly FairEdge[] {
    const count = transitions.find(row(index), fair)
    here.extend()
    const found: FairEdge[] = []
    for (let ordinal = 0; ordinal < count; ordinal += 1) {
      const transition = transitions.found.all[ordinal] as number
      const to = addAfter(transition)
      if (to !== index) found.push({ to, step: transitions.stepNumbers.all[transition] as number })
    }
    return found
  }

  return { add, edges, row, count: () => store.count, bytes: () => store.bytes() }
}
