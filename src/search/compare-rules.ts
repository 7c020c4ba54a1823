import type { Step } from "../engine/index.ts"
import { findDifferences, type ModelDifference } from "../engine/random/differences.ts"
import { followSteps, type RunPath } from "../engine/random/path.ts"
import { skippedField } from "../formats/spec/rule-decisions.ts"
import { listChangedRules, undoRules } from "./changed-rules.ts"
import type { ClusterBuilder, ClusterSpec } from "./clusters/build.ts"
import type { SearchPlan } from "./plan.ts"

/** A run in which the changed rules and their originals disagree. It is plain data, for other threads. */
export interface DifferingRun extends ModelDifference {
  readonly spec: ClusterSpec
  readonly steps: readonly Step[]
}

/** Compares the runs and traces of one job with the original rules. */
export class RuleComparison {
  readonly #plan: SearchPlan
  readonly #build: ClusterBuilder
  readonly #rules: readonly string[]
  readonly #kept = new Map<string, DifferingRun>()
  readonly #runs = new Map<string, number>()
  /** How often each replaced rule had returned another result than its original before this job. */
  readonly #differencesBefore: ReadonlyMap<string, number>

  constructor(plan: SearchPlan, build: ClusterBuilder) {
    this.#plan = plan
    this.#build = build
    this.#rules = listChangedRules(plan)
    this.#differencesBefore = countDifferences(plan)
  }

  addRun(spec: ClusterSpec, path: RunPath<object>): void {
    for (const rule of this.#compare(spec, path, true)) this.#runs.set(rule, (this.#runs.get(rule) ?? 0) + 1)
  }

  /** A trace shows an effect, but is no run. */
  addTrace(spec: ClusterSpec, steps: readonly Step[]): void {
    const model = this.#build(spec)?.model
    if (model === undefined) return
    for (const rule of this.#compare(spec, followSteps(model, steps), false))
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
  #compare(spec: ClusterSpec, path: RunPath<object>, isWatched: boolean): readonly string[] {
    const differences = [...this.#differences(spec, path, this.#rules, isWatched)]
    if (differences.length === 0) return []
    const steps = path.steps.map(({ action, choice }) => ({ action, choice }))
    for (const { signature, length } of differences) {
      const known = this.#kept.get(signature)
      if (known === undefined || length < known.length) this.#kept.set(signature, { signature, length, spec, steps })
    }
    if (this.#rules.length === 1) return this.#rules
    return this.#rules.filter((rule) => !this.#differences(spec, path, [rule], isWatched).next().done)
  }

  *#differences(
    spec: ClusterSpec,
    path: RunPath<object>,
    rules: readonly string[],
    isWatched: boolean,
  ): Generator<ModelDifference> {
    const changed = this.#build(spec, isWatched)
    const original = this.#build(undoRules(this.#plan, spec, rules), isWatched)
    if (changed && original) yield* findDifferences(changed.model, original.model, path, skippedField)
    else yield { signature: "the original rules reject this cluster", length: 0 }
  }
}

const countDifferences = ({ system }: SearchPlan): ReadonlyMap<string, number> =>
  new Map(Object.entries(system.extension?.usage ?? {}).map(([rule, { differences }]) => [rule, differences]))
