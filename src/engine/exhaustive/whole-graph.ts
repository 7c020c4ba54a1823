// The graph on which leads-to.ts checks its properties. Unlike the graph for `afterHealing`, it includes the steps of
// faults and workload, and it keeps all its edges, because each property walks them again.

import { IntList } from "../memo/int-list.ts"
import type { RowModel } from "../memo/row-model.ts"
import { tracePath } from "./fair-cycles.ts"
import { type FairEdge, type FairGraph, newFairGraph } from "./fair-graph.ts"

/** All reachable states, with the steps of all kinds that change them. State 0 is the initial one, and numbers are breadth first. */
export interface WholeGraph extends FairGraph {
  /** Finds all states and edges. Returns false where `mayGoOn` stopped it. */
  build(mayGoOn: () => boolean): boolean
  /** A shortest path from the initial state. */
  wayTo(state: number): readonly FairEdge[]
}

/** The graph has its own store, so it is the same after a search with any number of threads, or one that was resumed. */
export function newWholeGraph<S extends object>(rowModel: RowModel<S>): WholeGraph {
  const states = newFairGraph(
    rowModel,
    rowModel.transitions.queriesOf(() => true),
  )
  /** By state: where its edges begin in `targets` and `steps`, and the state from which it was first reached. */
  const starts = new IntList()
  const parents = new IntList()
  const targets = new IntList()
  const steps = new IntList()

  function build(mayGoOn: () => boolean): boolean {
    states.add(new Int32Array(rowModel.catalogue.slots.length))
    starts.add(0)
    parents.add(0)
    for (let state = 0; state < states.count(); state += 1) {
      if (!mayGoOn()) return false
      for (const { to, step } of states.edges(state)) {
        targets.add(to)
        steps.add(step)
      }
      starts.add(targets.length)
      while (parents.length < states.count()) parents.add(state)
    }
    return true
  }

  function edges(state: number): readonly FairEdge[] {
    const found: FairEdge[] = []
    for (let at = starts.all[state] as number; at < (starts.all[state + 1] as number); at += 1)
      found.push({ to: targets.all[at] as number, step: steps.all[at] as number })
    return found
  }

  return {
    build,
    edges,
    wayTo: (state) => tracePath(edges, 0, state, (one) => parents.all[one] as number),
    row: states.row,
    count: states.count,
    bytes: () => [starts, parents, targets, steps].reduce((sum, { all }) => sum + all.byteLength, states.bytes()),
  }
}
