// Weak and strong fairness, as in TLA+. A run that loops for ever is a counterexample to a liveness property only if it
// is fair, which means that it does not neglect a step that must happen. The exhaustive search and the check of its
// counterexamples both decide that with `FairnessDebts`.

import { QuorateError } from "../support/errors.ts"
import { toCanonicalJson } from "./data.ts"
import type { EnabledStep } from "./model.ts"
import { describeValue } from "./return-values.ts"

/**
 * A demand on fair runs, which concerns one step or a group of steps. Only steps that change the state count. A run meets it if it
 * takes such a step again and again, or else:
 * - strong: from some point on, none is enabled;
 * - weak: again and again, none is enabled.
 */
export interface FairnessCondition {
  readonly isWeak: boolean
}

/** Returns a function that gives the condition of a step, or null if it need never happen. Equal conditions are the same object. */
export function newConditionFinder<S>(): (step: EnabledStep<S>) => FairnessCondition | null {
  const known = new Map<string, FairnessCondition>()
  return (step) => {
    const { kind, fairness = kind === "protocol" || kind === "healing" ? "strong" : null } = step.definition
    if (fairness === null) return null
    const key = toCanonicalJson(groupOf(step) ?? [step.action, step.choice])
    const isWeak = fairness === "weak"
    const condition = known.get(key) ?? { isWeak }
    if (condition.isWeak !== isWeak)
      throw new QuorateError(
        "BAD_MODEL",
        `action ${step.action}: the fairnessGroup ${key} has both weak and strong actions. Give them the same fairness`,
      )
    known.set(key, condition)
    return condition
  }
}

function groupOf<S>({ action, choice, definition: { fairnessGroup } }: EnabledStep<S>): string | number | undefined {
  if (typeof fairnessGroup !== "function") return fairnessGroup
  const group: unknown = fairnessGroup(choice)
  if (typeof group === "string" || typeof group === "number") return group
  throw new QuorateError(
    "BAD_MODEL",
    `action ${action}: fairnessGroup returned ${describeValue(group)}; it must return a string or a number`,
  )
}

/** Follows a cycle, and knows which conditions a run would not meet if it repeated that cycle forever. */
export class FairnessDebts {
  /** By condition: in how many of the visited states it is enabled. */
  readonly #enabledIn = new Map<FairnessCondition, number>()
  readonly #taken = new Set<FairnessCondition | null>()
  #visits = 0

  /** Adds a state, given the conditions of the steps that change it. */
  visit(enabled: readonly (FairnessCondition | null)[]): void {
    this.#visits += 1
    for (const condition of new Set(enabled))
      if (condition !== null) this.#enabledIn.set(condition, (this.#enabledIn.get(condition) ?? 0) + 1)
  }

  take(condition: FairnessCondition | null): void {
    this.#taken.add(condition)
  }

  /** The conditions for which the cycle takes no step, although one is enabled in some state (strong) or in all states (weak). */
  unmet(): readonly FairnessCondition[] {
    return [...this.#enabledIn]
      .filter(([condition, count]) => !this.#taken.has(condition) && (!condition.isWeak || count === this.#visits))
      .map(([condition]) => condition)
  }
}
