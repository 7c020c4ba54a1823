import { type Effort, type Furthest, type Outcome, type Problem, search } from "../search/search.ts"
import { isHidden } from "../steps/step.ts"
import { from, upTo } from "./excerpt.ts"
import { focused, focusesOf } from "./focus.ts"

/** An impossible part of a history, which ends with the response at `line`. */
export interface Proof {
  readonly line: number
  readonly excerpt: Problem
  /** What suffices to see that it is impossible. */
  readonly effort: Effort
}

export type Decision =
  | Extract<Outcome, { kind: "ordered" }>
  | { readonly kind: "violated"; readonly proof: Proof }
  | { readonly kind: "undecided"; readonly line: number }

/** Each round begins again, and tries more at each place. */
const rounds: readonly Omit<Effort, "shouldStop" | "stepLimit">[] = [
  { reach: 256, breadth: 16, depth: 16 },
  { reach: Number.POSITIVE_INFINITY, breadth: 1_024, depth: 128 },
]

/** A search that is stuck goes on with the next of these, unless the steps around it are impossible. */
const stepLimits = [1_000, 4_000, 16_000, 128_000, 1_000_000] as const

/** How many lines around a place are taken with all their steps. */
const near = 256

/**
 * Finds an order of all steps, or the first response that no order explains. A search that is stuck would have to try all orders
 * of all earlier steps to be sure. The few steps around that place are usually impossible by themselves.
 */
export function decided(problem: Problem, shouldStop: () => boolean): Decision {
  let line = 0
  for (const round of rounds) {
    let outcome: Outcome | undefined
    for (const stepLimit of stepLimits) {
      const effort = { ...round, stepLimit, shouldStop }
      outcome = outcome?.kind === "stuck" ? outcome.resume?.(stepLimit) : search(problem, effort)
      if (outcome === undefined) break
      if (outcome.kind === "ordered") return outcome
      // Looking far back takes long, and the next step limit is often enough.
      const looksFar = outcome.line <= line || outcome.kind === "impossible" || outcome.resume === undefined
      line = Math.max(line, outcome.line)
      const inPart = { ...effort, stepLimit: Math.max(stepLimits[0], stepLimit / 16) }
      const part = impossiblePart(problem, outcome, inPart, looksFar)
      if (part !== undefined) return firstOf(problem, shortest(part, line, inPart), line)
      if (outcome.kind === "impossible") return firstOf(problem, shortest(problem, line, effort), line)
      if (shouldStop()) return { kind: "undecided", line }
    }
  }
  return { kind: "undecided", line }
}

/** A proof needs every order, so only the step limit limits it. */
export const isImpossible = (problem: Problem, effort: Effort): boolean =>
  search(problem, { ...effort, reach: Number.POSITIVE_INFINITY, breadth: Number.POSITIVE_INFINITY }).kind ===
  "impossible"

/** Tries more and more lines around the place where a search was stuck: first for a few nodes, then for all. */
function impossiblePart(
  problem: Problem,
  { line, suspects }: Furthest,
  effort: Effort,
  looksFar: boolean,
): Problem | undefined {
  const focuses = focusesOf(problem.steps, suspects)
  const first = Math.min(line, ...suspects.map(({ step }) => step.sent))
  const last = Math.max(line, ...suspects.map(({ step }) => step.line))
  const whole = upTo(problem, last + near)
  for (let size = 32, cut = first; cut > 0 && (looksFar || size <= near); size *= 4) {
    cut = first - size
    const window = upTo(cut > 0 ? from(whole, cut) : whole, last + size)
    for (const paths of size <= 4 * near ? [...focuses, undefined] : focuses) {
      if (effort.shouldStop()) return undefined
      const part = paths === undefined ? window : focused(window, paths, first - near)
      if (isImpossible(part, effort)) return part
    }
  }
  return undefined
}

/** An impossible part without the lines after its first impossible response. All lines before `explained` are possible. */
function shortest(excerpt: Problem, explained: number, effort: Effort): Proof {
  const lines = excerpt.steps
    .flatMap((step) => (isHidden(step) || step.line < explained ? [] : step.line))
    .sort((a, b) => a - b)
  const isEnough = (index: number) =>
    !effort.shouldStop() && isImpossible(upTo(excerpt, lines[index] as number), effort)
  const line = lines[firstWhere(lines.length - 1, isEnough)] as number
  return { line, excerpt: upTo(excerpt, line), effort }
}

/** The first index at which something holds that holds at `last`. It is likeliest to be small. */
export function firstWhere(last: number, holds: (index: number) => boolean): number {
  let low = 0
  let high = last
  while (low < high) {
    const middle = Math.min(2 * low, (low + high) >> 1)
    if (holds(middle)) high = middle
    else low = middle + 1
  }
  return low
}

/** An earlier response may be impossible for a reason that the excerpt does not have. The last thousands of lines tell. */
function firstOf(problem: Problem, proof: Proof, explained: number): Decision {
  if (proof.line <= explained) return { kind: "violated", proof }
  const cut = explained - 16 * near
  const earlier = decided(upTo(cut > 0 ? from(problem, cut) : problem, proof.line - 1), proof.effort.shouldStop)
  return earlier?.kind === "violated" ? earlier : { kind: "violated", proof }
}
