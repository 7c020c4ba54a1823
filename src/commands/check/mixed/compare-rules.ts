import type { Step } from "../../../engine/index.ts"
import { findDifferences, type ModelDifference } from "../../../engine/random/differences.ts"
import { followSteps, type RunPath } from "../../../engine/random/path.ts"
import { skippedField } from "../../../formats/spec/rule-decisions.ts"
import { listChangedRules, undoRules } from "./changed-rules.ts"
import type { SearchPlan } from "./plan.ts"
import type { ScenarioVariation, SubjectBuilder } from "./subjects.ts"

/** A run in which the changed rules and their originals disagree. It is plain data, for other threads. */
export interface DifferingRun extends ModelDifference {
  readonly variation: ScenarioVariation
  readonly steps: readonly Step[]
}

/** Compares the runs and traces of one job with the original rules. */
export class RuleComparison {
  readonly #plan: SearchPlan
  readonly #subjects: SubjectBuilder
  readonly #rules: readonly string[]
  readonly #kept = new Map<string, DifferingRun>()
  readonly #runs = new Map<string, number>()
  /** How often each replaced rule had returned another result than its original before this job. */
  readonly #differencesBefore: ReadonlyMap<string, number>

  constructor(plan: SearchPlan, subjects: SubjectBuilder) {
    this.#plan = plan
    this.#subjects = subjects
    this.#rules = listChangedRules(plan)
    this.#differencesBefore = countDifferences(plan)
  }

  addRun(variation: ScenarioVariation, path: RunPath<object>): void {
    for (const rule of this.#compare(variation, path, true)) this.#runs.set(rule, (this.#runs.get(rule) ?? 0) + 1)
  }

  /** A trace shows an effect, but is no run. */
  addTrace(variation: ScenarioVariation, steps: readonly Step[]): void {
    const model = this.#subjects(variation)?.model
    if (model === undefined) return
    for (const rule of this.#compare(variation, followSteps(model, steps), false))
      this.#runs.set(rule, this.#runs.get(rule) ?? 0)
  }

  /** For each signature, the run that showed it in the fewest steps. */
  keptRuns(): readonly DifferingRun[] {
    return [...this.#kept.values()]
  }

  /** By rule that had an effect: the runs that showed it. */
  countRuns(): Readonly<Record<string, number>> {
    const differed = [...countDifferences(this.#plan)].filter(
      ([rule, count]) => count !== this.#differencesBefore.get(rule),
    )
    return Object.fromEntries([...differed.map(([rule]) => [rule, 0]), ...this.#runs])
  }

  /** Keeps the differences of a path, and returns the rules that cause some. */
  #compare(variation: ScenarioVariation, path: RunPath<object>, isWatched: boolean): readonly string[] {
    const differences = [...this.#differences(variation, path, this.#rules, isWatched)]
    if (differences.length === 0) return []
    const steps = path.steps.map(({ action, choice }) => ({ action, choice }))
    for (const { signature, length } of differences) {
      const known = this.#kept.get(signature)
      if (known === undefined || length < known.length)
        this.#kept.set(signature, { signature, length, variation, steps })
    }
    if (this.#rules.length === 1) return this.#rules
    return this.#rules.filter((rule) => !this.#differences(variation, path, [rule], isWatched).next().done)
  }

  *#differences(
    variation: ScenarioVariation,
    path: RunPath<object>,
    rules: readonly string[],
    isWatched: boolean,
  ): Generator<ModelDifference> {
    const changed = this.#subjects(variation, isWatched)
    const original = this.#subjects(undoRules(this.#plan, variation, rules), isWatched)
    if (changed && original) yield* findDifferences(changed.model, original.model, path, skippedField)
    else yield { signature: "the original rules reject this cluster", length: 0 }
  }
}

const countDifferences = ({ system }: SearchPlan): ReadonlyMap<string, number> =>
  new Map(Object.entries(system.extension?.usage ?? {}).map(([rule, { differences }]) => [rule, differences]))
