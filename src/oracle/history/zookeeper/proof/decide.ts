// Decides a ZooKeeper history: finds an order of all its steps, or proves that there is none.
//
// The search (../search/search.ts) finds an order quickly if one exists, but to rule out all orders of a long history
// takes too long. So whenever it is stuck, this file cuts out the lines around that point (excerpt.ts), perhaps for a
// few nodes only (focus.ts), and searches that excerpt completely. An excerpt allows at least as much as the history,
// so an impossible excerpt is a proof. If there is none, the main search continues with higher limits.

import {
  type OrderingLimits,
  type OrderingOutcome,
  type OrderingProblem,
  type OrderingProgress,
  search,
} from "../search/search.ts"
import { isHidden } from "../steps/step.ts"
import { sliceFrom, sliceUpTo } from "./excerpt.ts"
import { focusOnPaths, listFocuses } from "./focus.ts"

/** An impossible part of a history, which ends with the response at `line`. */
export interface ImpossibilityProof {
  readonly line: number
  readonly excerpt: OrderingProblem
  /** What suffices to see that it is impossible. */
  readonly effort: OrderingLimits
}

export type OrderingVerdict =
  | Extract<OrderingOutcome, { kind: "ordered" }>
  | { readonly kind: "violated"; readonly proof: ImpossibilityProof }
  | { readonly kind: "undecided"; readonly line: number }

/**
 * Each round begins the search again with wider limits. `reach` is how many lines before its first request a client may
 * have read the tree, `breadth` is how many hidden steps are tried at one position, and `depth` is how many later steps
 * the lookahead checks for a changed node.
 */
const rounds: readonly Omit<OrderingLimits, "shouldStop" | "stepLimit">[] = [
  { reach: 256, breadth: 16, depth: 16 },
  { reach: Number.POSITIVE_INFINITY, breadth: 1_024, depth: 128 },
]

/** A stuck search continues with the next of these limits, unless an excerpt around it has proved to be impossible. */
const stepLimits = [1_000, 4_000, 16_000, 128_000, 1_000_000] as const

/** A distance in lines. Within it of the place where a search is stuck, an excerpt keeps all steps. */
const near = 256

/**
 * Finds an order of all steps, or the first response that no order explains. A search that is stuck would have to try all orders
 * of all earlier steps to be sure. The few steps around that place are usually impossible by themselves.
 */
export function decide(problem: OrderingProblem, shouldStop: () => boolean): OrderingVerdict {
  let line = 0
  for (const round of rounds) {
    let outcome: OrderingOutcome | undefined
    for (const stepLimit of stepLimits) {
      const effort = { ...round, stepLimit, shouldStop }
      outcome = outcome?.kind === "stuck" ? outcome.resume?.(stepLimit) : search(problem, effort)
      if (outcome === undefined) break
      if (outcome.kind === "ordered") return outcome
      // Excerpts from far back take long, and the next step limit is often enough. So they are tried only if the search has
      // made no progress, or cannot go on.
      const looksFar = outcome.line <= line || outcome.kind === "impossible" || outcome.resume === undefined
      line = Math.max(line, outcome.line)
      const inPart = { ...effort, stepLimit: Math.max(stepLimits[0], stepLimit / 16) }
      const part = findImpossiblePart(problem, outcome, inPart, looksFar)
      if (part !== undefined) return findFirstViolation(problem, trimProof(part, line, inPart), line)
      if (outcome.kind === "impossible") return findFirstViolation(problem, trimProof(problem, line, effort), line)
      if (shouldStop()) return { kind: "undecided", line }
    }
  }
  return { kind: "undecided", line }
}

/**
 * A proof must rule out every order. So `reach` and `breadth`, which would hide some orders, are lifted, and only the
 * step limit remains.
 */
export const isImpossible = (problem: OrderingProblem, effort: OrderingLimits): boolean =>
  search(problem, { ...effort, reach: Number.POSITIVE_INFINITY, breadth: Number.POSITIVE_INFINITY }).kind ===
  "impossible"

/** Tries more and more lines around the place where a search was stuck: first for a few nodes, then for all. */
function findImpossiblePart(
  problem: OrderingProblem,
  { line, suspects }: OrderingProgress,
  effort: OrderingLimits,
  looksFar: boolean,
): OrderingProblem | undefined {
  const focuses = listFocuses(problem.steps, suspects)
  const first = Math.min(line, ...suspects.map(({ step }) => step.sent))
  const last = Math.max(line, ...suspects.map(({ step }) => step.line))
  const whole = sliceUpTo(problem, last + near)
  for (let size = 32, cut = first; cut > 0 && (looksFar || size <= near); size *= 4) {
    cut = first - size
    const window = sliceUpTo(cut > 0 ? sliceFrom(whole, cut) : whole, last + size)
    for (const paths of size <= 4 * near ? [...focuses, undefined] : focuses) {
      if (effort.shouldStop()) return undefined
      const part = paths === undefined ? window : focusOnPaths(window, paths, first - near)
      if (isImpossible(part, effort)) return part
    }
  }
  return undefined
}

/** An impossible part without the lines after its first impossible response. All lines before `explained` are possible. */
function trimProof(excerpt: OrderingProblem, explained: number, effort: OrderingLimits): ImpossibilityProof {
  const lines = excerpt.steps
    .flatMap((step) => (isHidden(step) || step.line < explained ? [] : step.line))
    .sort((a, b) => a - b)
  const isEnough = (index: number) =>
    !effort.shouldStop() && isImpossible(sliceUpTo(excerpt, lines[index] as number), effort)
  const line = lines[findFirstIndex(lines.length - 1, isEnough)] as number
  return { line, excerpt: sliceUpTo(excerpt, line), effort }
}

/**
 * A binary search for the first index at which `holds` is true, which it must be at `last`. That index is usually small,
 * so the probes begin at 0 and grow by doubling.
 */
export function findFirstIndex(last: number, holds: (index: number) => boolean): number {
  let low = 0
  let high = last
  while (low < high) {
    const middle = Math.min(2 * low, (low + high) >> 1)
    if (holds(middle)) high = middle
    else low = middle + 1
  }
  return low
}

/**
 * Looks for an earlier impossible response than that of a proof, because the excerpt may have left out its cause. The
 * search had explained all lines before `explained`, so only the last few thousand lines are decided again.
 */
function findFirstViolation(problem: OrderingProblem, proof: ImpossibilityProof, explained: number): OrderingVerdict {
  if (proof.line <= explained) return { kind: "violated", proof }
  const cut = explained - 16 * near
  const earlier = decide(
    sliceUpTo(cut > 0 ? sliceFrom(problem, cut) : problem, proof.line - 1),
    proof.effort.shouldStop,
  )
  return earlier.kind === "violated" ? earlier : { kind: "violated", proof }
}
