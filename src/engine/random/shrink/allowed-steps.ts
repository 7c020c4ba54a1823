// Restricts the steps that a local search (local-search.ts) may take during shrinking. With all enabled steps, it would
// use up its limit within a few levels.

import { cached } from "../../../support/collections.ts"
import { toCanonicalJson } from "../../data.ts"
import type { EnabledStep, Model, Step } from "../../model.ts"
import type { SuccessorCache } from "../walk/successors.ts"
import { sameStepIn } from "./trace-tester.ts"

/** The steps that a search may take in a state, given the steps that led there. */
export type AllowedSteps<S> = (state: S, taken: readonly EnabledStep<S>[]) => readonly EnabledStep<S>[]

/** Only the steps of a trace, each at most as often as there: so a search finds other orders of the trace and of its parts. */
export function onlyStepsOf<S extends object>(model: Model<S>, steps: readonly EnabledStep<S>[]): AllowedSteps<S> {
  const order = new Map(model.actions.map(({ name }, index) => [name, index]))
  const supply = [...countSteps(steps).values()].sort(
    (a, b) => (order.get(a.step.action) ?? 0) - (order.get(b.step.action) ?? 0),
  )
  return (state, taken) => {
    const used = countSteps(taken)
    return supply.flatMap(({ text, step, count }) =>
      (used.get(text)?.count ?? 0) < count ? (sameStepIn(model, state, step) ?? []) : [],
    )
  }
}

/** Every enabled step, except faults and workload whose action is not in the trace. */
export function withoutOtherFaults<S extends object>(
  { enabled }: Pick<SuccessorCache<S>, "enabled">,
  steps: readonly EnabledStep<S>[],
): AllowedSteps<S> {
  const names = new Set(steps.map(({ action }) => action))
  const isAllowed = ({ action, definition: { kind } }: EnabledStep<S>) =>
    names.has(action) || kind === "protocol" || kind === "healing"
  return (state) => enabled(state).filter(isAllowed)
}

/** A step, and how often a trace has it. */
interface CountedStep<S> {
  readonly text: string
  readonly step: EnabledStep<S>
  readonly count: number
}

export type StepCounts<S> = ReadonlyMap<string, CountedStep<S>>

/** The distinct steps of a trace by their text, in order of appearance. */
export function countSteps<S>(steps: readonly EnabledStep<S>[]): StepCounts<S> {
  const counts = new Map<string, CountedStep<S>>()
  for (const step of steps) {
    const text = textOf(step)
    counts.set(text, { text, step, count: (counts.get(text)?.count ?? 0) + 1 })
  }
  return counts
}

/** A search counts the same steps in each of its states. */
const texts = new WeakMap<Step, string>()
const textOf = (step: Step): string => cached(texts, step, () => `${step.action} ${toCanonicalJson(step.choice)}`)

/** Whether one trace has every step of another, at least as often. */
export function hasAllSteps<S>(trace: StepCounts<S>, other: StepCounts<S>): boolean {
  return [...other.values()].every(({ text, count }) => (trace.get(text)?.count ?? 0) >= count)
}
