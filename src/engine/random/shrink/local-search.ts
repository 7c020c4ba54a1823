// A small breadth-first search on plain states, with which shrinking finds shorter traces that removing steps cannot
// reach: another order of the same steps, or a short cut between two states of the trace.

import type { EnabledStep } from "../../model.ts"
import type { AllowedSteps } from "./allowed-steps.ts"
import type { ShrinkFinding, TraceTester } from "./trace-tester.ts"

/** What a local search may do. */
export interface LocalSearchLimits<S> {
  readonly allowedSteps: AllowedSteps<S>
  readonly stepsMax: number
  /** The maximum number of states to generate, counting duplicates. */
  readonly statesMax: number
  /** Later states of a known trace, by key, each with the number of steps that the trace takes to get there. */
  readonly later?: ReadonlyMap<string, number>
}

/** A path that the search found: to a violation, or a short cut to a later state of the known trace. */
interface FoundPath<S> {
  readonly steps: readonly EnabledStep<S>[]
  /** For a short cut: how many steps of the known trace it replaces. */
  readonly replaces?: number
}

export interface LocalSearchResult<S> {
  readonly path: FoundPath<S> | null
  /** Whether everything within `stepsMax` was searched. */
  readonly exhausted: boolean
}

interface Node<S> {
  readonly state: S
  readonly depth: number
  faults: number
  step: EnabledStep<S> | null
  parent: Node<S> | null
}

/**
 * Searches breadth first from one state for the nearest violation of the target. Of several at the same distance it prefers
 * the one with the fewest faults. With `later`, it also looks for the short cut that saves the most steps. It is limited in
 * states and not in time, so the result is always the same.
 */
export function searchFrom<S extends object>(
  tester: TraceTester<S>,
  from: S,
  limits: LocalSearchLimits<S>,
): LocalSearchResult<S> {
  const { stepsMax } = limits
  const end = tester.statesMade() + limits.statesMax
  const start: Node<S> = { state: from, depth: 0, faults: 0, step: null, parent: null }
  const nodes = new Map([[tester.keyOf(from), start]])
  let violating: Node<S> | null = null
  let shortCut: { readonly node: Node<S>; readonly replaces: number } | null = null

  function consider(node: Node<S>, finding: ShrinkFinding<S>): void {
    if (finding?.kind !== "target") return
    const isBetter =
      violating === null ||
      node.depth < violating.depth ||
      (node.depth === violating.depth && node.faults < violating.faults)
    if (isBetter) violating = node
  }

  function result(exhausted: boolean): LocalSearchResult<S> {
    if (violating !== null) return { path: { steps: pathTo(violating) }, exhausted }
    if (shortCut !== null) return { path: { steps: pathTo(shortCut.node), replaces: shortCut.replaces }, exhausted }
    return { path: null, exhausted }
  }

  // The map is also the queue, because its iterator visits the entries that are added meanwhile.
  for (const node of nodes.values()) {
    const bestDepth: number = (violating as Node<S> | null)?.depth ?? stepsMax + 1
    if (node.depth + 1 > Math.min(bestDepth, stepsMax)) return result(true)
    for (const step of limits.allowedSteps(node.state, pathTo(node))) {
      if (tester.statesMade() >= end || tester.isOver()) return result(false)
      const after = tester.next(node.state, step)
      const faults = node.faults + (step.definition.kind === "fault" ? 1 : 0)
      const reached: Node<S> = { state: after, depth: node.depth + 1, faults, step, parent: node }
      const finding = tester.checkStep(node.state, step)
      consider(reached, finding)
      // A trace ends at its first violation, whether of the target or of another property.
      if (finding !== null) continue
      const key = tester.keyOf(after)
      const known = nodes.get(key)
      if (known !== undefined) {
        preferFewerFaults(known, reached)
        continue
      }
      nodes.set(key, reached)
      consider(reached, tester.checkHealed(after))
      const replaces = limits.later?.get(key)
      if (replaces !== undefined && replaces - reached.depth > savedBy(shortCut)) shortCut = { node: reached, replaces }
    }
  }
  return result(true)
}

function preferFewerFaults<S extends object>(known: Node<S>, other: Node<S>): void {
  if (known.depth !== other.depth || known.faults <= other.faults) return
  known.faults = other.faults
  known.step = other.step
  known.parent = other.parent
}

const savedBy = <S extends object>(shortCut: { readonly node: Node<S>; readonly replaces: number } | null): number =>
  shortCut === null ? 0 : shortCut.replaces - shortCut.node.depth

function pathTo<S extends object>(last: Node<S>): readonly EnabledStep<S>[] {
  const steps: EnabledStep<S>[] = []
  for (let node: Node<S> | null = last; node !== null; node = node.parent) if (node.step !== null) steps.push(node.step)
  return steps.reverse()
}
