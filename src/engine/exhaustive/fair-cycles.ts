// Finds the cycles that a fair run can repeat forever.
//
// A run can stay in a strongly connected component (SCC) if a tour of all its states and edges meets every fairness condition.
// - Where a weak condition is unmet, it is enabled in every state and leads only out. So no fair run stays in any part of the SCC.
// - Where a strong one is unmet, a run that stays must avoid the states in which it is enabled. So we remove them and search the rest
//   again. This is the emptiness check for Streett automata (after Emerson and Lei, 1987).
// Each repetition gets rid of a condition, so the time is at most that of one pass for each strong condition.

import { type FairnessCondition, FairnessDebts, newConditionFinder } from "../fairness.ts"
import { IntList } from "../memo/int-list.ts"
import type { EnabledStep } from "../model.ts"
import type { FairEdge } from "./fair-graph.ts"
import { newSccFinder } from "./strongly-connected.ts"

export type EdgesOf = (state: number) => readonly FairEdge[]

/** A core is a set of several states in which a fair run can stay forever and visit all of them. */
export interface FairCycles {
  /** The cores within an SCC. Some may be missing once `mayGoOn` has returned false. */
  findCores(component: readonly number[], edgesOf: EdgesOf, mayGoOn?: () => boolean): readonly (readonly number[])[]
  /** A fair cycle within a core, from `start` back to it, that passes a wanted state. */
  loopIn(core: readonly number[], edgesOf: EdgesOf, start: number, isWanted?: (state: number) => boolean): FairEdge[]
  /** Whether a run may stop in a state with these edges. */
  mayStop(edges: readonly FairEdge[]): boolean
}

/** `steps` is by number, and may grow. */
export function newFairCycles<S>(steps: readonly EnabledStep<S>[]): FairCycles {
  const findCondition = newConditionFinder<S>()
  const conditions: (FairnessCondition | null)[] = []
  /** By state: its index in the list that `indexStates` got last. It is never cleared, so each look-up verifies the index. */
  const places = new IntList()

  /** The fairness condition that an edge meets, or null for a step that need never happen, such as a fault. */
  function conditionOf({ step }: FairEdge): FairnessCondition | null {
    while (conditions.length <= step) conditions.push(findCondition(steps[conditions.length] as EnabledStep<S>))
    return conditions[step] ?? null
  }

  /** Returns a quick `states.indexOf`, which is valid until the next call. */
  function indexStates(states: readonly number[]): (state: number) => number {
    for (const [place, state] of states.entries()) {
      while (places.length <= state) places.add(0)
      places.all[state] = place
    }
    return (state) => {
      const place = places.all[state] ?? 0
      return states[place] === state ? place : -1
    }
  }

  /** The conditions that a run neglects if it tours all these states, and the edges between them, for ever. */
  function listUnmet(states: readonly number[], edgesOf: EdgesOf): readonly FairnessCondition[] {
    const placeOf = indexStates(states)
    const debts = new FairnessDebts()
    for (const state of states) {
      const edges = edgesOf(state)
      debts.visit(edges.map(conditionOf))
      for (const edge of edges) if (placeOf(edge.to) >= 0) debts.take(conditionOf(edge))
    }
    return debts.unmet()
  }

  /** The SCCs with several states in the graph that has only these states. */
  function split(states: readonly number[], edgesOf: EdgesOf): readonly (readonly number[])[] {
    const placeOf = indexStates(states)
    const found: (readonly number[])[] = []
    const components = newSccFinder(
      (place) =>
        edgesOf(states[place] as number)
          .map(({ to }) => placeOf(to))
          .filter((there) => there >= 0),
      (component) => {
        if (component.length > 1) found.push(component.map((place) => states[place] as number))
      },
    )
    for (const place of states.keys()) components.visit(place)
    return found
  }

  const findCores: FairCycles["findCores"] = (component, edgesOf, mayGoOn = () => true) => {
    const cores: (readonly number[])[] = []
    const open = component.length > 1 ? [component] : []
    for (let states = open.pop(); states !== undefined && mayGoOn(); states = open.pop()) {
      const unmet = listUnmet(states, edgesOf)
      if (unmet.length === 0) cores.push(states)
      else if (!unmet.some(({ isWeak }) => isWeak)) {
        const avoided = new Set<FairnessCondition | null>(unmet)
        const rest = states.filter((state) => !edgesOf(state).some((edge) => avoided.has(conditionOf(edge))))
        for (const part of split(rest, edgesOf)) open.push(part)
      }
    }
    return cores
  }

  /** Goes to the nearest place that meets an unmet condition, again and again. The way back to the start can add new ones. */
  const loopIn: FairCycles["loopIn"] = (core, edgesOf, start, isWanted = () => true) => {
    const placeOf = indexStates(core)
    const within: EdgesOf = (state) => edgesOf(state).filter(({ to }) => placeOf(to) >= 0)
    const debts = new FairnessDebts()
    const loop: FairEdge[] = []
    let at = start
    function take(edge: FairEdge): void {
      loop.push(edge)
      at = edge.to
      debts.take(conditionOf(edge))
      debts.visit(edgesOf(at).map(conditionOf))
    }
    function goTo(isGoal: (state: number) => boolean): void {
      for (const edge of findShortestPath(within, at, isGoal)) take(edge)
    }
    function meetOneOf(unmet: readonly FairnessCondition[]): void {
      const wanted = new Set<FairnessCondition | null>(unmet)
      const weak = unmet.filter(({ isWeak }) => isWeak)
      const findOwed = (state: number) => within(state).find((edge) => wanted.has(conditionOf(edge)))
      const disablesWeak = (state: number) => weak.some((one) => !edgesOf(state).map(conditionOf).includes(one))
      goTo((state) => findOwed(state) !== undefined || disablesWeak(state))
      const owed = findOwed(at)
      if (owed !== undefined) take(owed)
    }
    debts.visit(edgesOf(start).map(conditionOf))
    goTo(isWanted)
    for (let unmet = debts.unmet(); unmet.length > 0 || at !== start; unmet = debts.unmet()) {
      if (unmet.length > 0) meetOneOf(unmet)
      else goTo((state) => state === start)
    }
    return loop
  }

  return { findCores, loopIn, mayStop: (edges) => edges.every((edge) => conditionOf(edge) === null) }
}

/** A shortest path from a state to one that is wanted. */
export function findShortestPath(edgesOf: EdgesOf, start: number, isWanted: (state: number) => boolean): FairEdge[] {
  const cameFrom = new Map<number, number>([[start, start]])
  for (const state of cameFrom.keys()) {
    if (isWanted(state)) return tracePath(edgesOf, start, state, (one) => cameFrom.get(one) as number)
    for (const { to } of edgesOf(state)) if (!cameFrom.has(to)) cameFrom.set(to, state)
  }
  return []
}

/** The edges from `start` to `end`, given the predecessor of each state on the way. */
export function tracePath(
  edgesOf: EdgesOf,
  start: number,
  end: number,
  parentOf: (state: number) => number,
): FairEdge[] {
  const way: FairEdge[] = []
  for (let state = end; state !== start; state = parentOf(state))
    way.push(edgesOf(parentOf(state)).find(({ to }) => to === state) as FairEdge)
  return way.reverse()
}
