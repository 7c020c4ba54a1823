// Decides `afterHealing` properties for all fair runs from a state, and builds a counterexample where one fails.
//
// Tarjan's algorithm completes each strongly connected component (SCC) after all those that it can reach. So one pass
// gives every state the set of properties that can fail from there: those that fail in a final state or a fair cycle of
// its own SCC, and those of its successors. Results are kept, so each state is visited once for all roots.

import type { QueryMemo } from "../memo/query-memo.ts"
import { type FairCycles, findShortestPath } from "./fair-cycles.ts"
import type { FairEdge, FairGraph } from "./fair-graph.ts"
import { newSccFinder } from "./strongly-connected.ts"

/** A set of properties, one bit for each. */
type Mask = number

/** So many properties fit into a mask. */
export const maskBits = 30

/** Checks all fair runs of a system after faults and workload have stopped. */
export interface FairRuns {
  /** The properties that fail for some fair run from this state. Null where the limits stopped it. */
  brokenFrom(root: number): Mask | null
  /** A fair run from a state for which a property fails. */
  runFrom(root: number, property: number): FairRun
}

export interface FairRun {
  /** The numbers of the steps before the loop. */
  readonly way: readonly number[]
  /** The steps that repeat forever. Empty where nothing is left to do. */
  readonly loop: readonly number[]
}

/**
 * A fair run ends in a state where nothing is left to do, or it stays forever in a core, which `cycles` finds.
 *
 * A property fails for a run in which it is false again and again, so that it never becomes true for good.
 */
export function newFairRuns(graph: FairGraph, cycles: FairCycles, judge: QueryMemo, mayGoOn: () => boolean): FairRuns {
  /** By state: the properties that fail for some run from there, and those that fail for a run that stays there. */
  const reach: Mask[] = []
  const here: Mask[] = []
  const componentOf: number[] = []
  let componentCount = 0
  /** The edges of the states whose component is not complete yet. */
  const openEdges = new Map<number, readonly FairEdge[]>()
  const edgesOf = (state: number): readonly FairEdge[] => openEdges.get(state) ?? []

  function enter(state: number): readonly number[] {
    const edges = graph.edges(state)
    openEdges.set(state, edges)
    return edges.map(({ to }) => to)
  }

  /** The properties that are false in a state. `judge` answers with their indices, counted from 1. */
  function brokenIn(state: number): Mask {
    const count = judge.lookUp(graph.row(state))
    let mask = 0
    for (let i = 0; i < count; i += 1) mask |= 1 << ((judge.answers[i] as number) - 1)
    return mask
  }

  const components = newSccFinder(
    enter,
    (states) => {
      componentCount += 1
      let mask = 0
      for (const state of states) {
        // A gap would turn an array into a slow dictionary.
        while (reach.length <= state) for (const list of [reach, here, componentOf]) list.push(0)
        componentOf[state] = componentCount
        for (const { to } of edgesOf(state)) mask |= reach[to] ?? 0
      }
      const [first] = states as [number]
      if (states.length === 1 && edgesOf(first).length === 0) here[first] = brokenIn(first)
      if (states.length > 1)
        for (const core of cycles.findCores(states, edgesOf)) {
          const broken = core.reduce((all, state) => all | brokenIn(state), 0)
          for (const state of core) here[state] = broken
        }
      for (const state of states) mask |= here[state] as Mask
      for (const state of states) reach[state] = mask
      for (const state of states) openEdges.delete(state)
    },
    mayGoOn,
  )

  function brokenFrom(root: number): Mask | null {
    return components.visit(root) ? (reach[root] as Mask) : null
  }

  function runFrom(root: number, property: number): FairRun {
    const bit = 1 << property
    const way = findShortestPath(graph.edges, root, (state) => ((here[state] as Mask) & bit) !== 0)
    const last = way.at(-1)?.to ?? root
    const edges = graph.edges(last)
    if (edges.length === 0) return { way: way.map(({ step }) => step), loop: [] }
    const component = membersOf(componentOf[last] as number)
    const core = cycles.findCores(component, graph.edges).find((states) => states.includes(last)) ?? []
    const loop = cycles.loopIn(core, graph.edges, last, (state) => (brokenIn(state) & bit) !== 0)
    return { way: way.map(({ step }) => step), loop: loop.map(({ step }) => step) }
  }

  const membersOf = (component: number): number[] =>
    [...componentOf.keys()].filter((state) => componentOf[state] === component)

  return { brokenFrom, runFrom }
}
