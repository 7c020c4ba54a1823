// Finds the records that were lost at each step where a property reports a loss. The last state is not enough, because
// a lost record stays harmed even if its topic is deleted afterwards.

import type { Property, Step, Violation } from "../../../engine/index.ts"
import { checkPropertyAt } from "../../../formats/trace/judge.ts"
import { cached } from "../../../support/collections.ts"
import { isKafkaState } from "../../events/states.ts"
import { isAboutLoss } from "./loss-properties.ts"
import { findLosses, type RunLosses } from "./loss-watch.ts"
import type { Loss } from "./losses.ts"

/** A run that has happened, and what its properties have said about it. */
export interface JudgedRun {
  readonly steps: readonly Step[]
  /** The initial state, and that after each step. */
  readonly states: readonly object[]
  /** The first violation of each property that was checked. */
  readonly violations: readonly Violation[]
  /** The allowed outcomes that have occurred. */
  readonly notices: readonly Property<object>[]
  /** The losses in the last state, if they are known already. */
  readonly losses?: RunLosses | undefined
}

const byState = new WeakMap<object, RunLosses>()

/** A simulation asks about the same step again after each event. Only one run leads to a state, unless it is the first. */
export function findLossesAt({ states, losses }: JudgedRun, step = states.length - 1): RunLosses {
  const known = step === states.length - 1 ? losses : undefined
  return known ?? cached(byState, states[step] as object, () => findLosses(states.slice(0, step + 1)))
}

/** The first state or step that violates a safety property, or reaches a notice. */
export function findFirst({ states, steps }: JudgedRun, property: Property<object>) {
  for (const [step, state] of states.entries()) {
    const where = checkPropertyAt(property, state, states[step - 1], steps[step - 1])
    if (where !== null) return { step, where }
  }
  return undefined
}

/** Each record that is lost where a property reports a loss, or at the end, with the first such step. */
export function listReportedLosses(run: JudgedRun): readonly { readonly loss: Loss; readonly step: number }[] {
  const { states, violations, notices } = run
  const reported = [
    ...violations.filter(({ property }) => isAboutLoss(property)).map(({ length }) => length),
    ...notices.filter(({ name }) => isAboutLoss(name)).flatMap((notice) => findFirst(run, notice)?.step ?? []),
  ]
  const isKafka = isKafkaState(states.at(-1) as object)
  const lost = new Map<string, { readonly loss: Loss; readonly step: number }>()
  // The transactions of a cluster's ZooKeeper are not what its clients have written.
  for (const step of new Set([...reported.toSorted((a, b) => a - b), states.length - 1]))
    for (const loss of findLossesAt(run, step).lost)
      if (!lost.has(loss.record) && (loss.partition !== null) === isKafka) lost.set(loss.record, { loss, step })
  return [...lost.values()]
}
