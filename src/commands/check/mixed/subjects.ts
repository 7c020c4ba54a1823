import { canSpend, isNotice, type Model, type Property, type Step, type Violation } from "../../../engine/index.ts"
import { withAllowedLosses } from "../../../formats/spec/allowed-losses.ts"
import { replacedRules, withoutRules } from "../../../formats/spec/extension.ts"
import { collectFixes } from "../../../formats/spec/known-bugs.ts"
import { propertiesByName } from "../../../formats/spec/system.ts"
import { toOverrides, tryOverrides, type VaryAlternative } from "../../../formats/spec/variations.ts"
import { QuorateError } from "../../../support/errors.ts"
import { type ClusterFitter, newClusterFitter } from "./needs-quorum.ts"
import { type SearchPlan, selectPlanProperties } from "./plan.ts"

/** How a configuration differs from that of the scenario. */
export interface ScenarioVariation {
  /** For each list of `vary`, the number of an alternative. Empty for the scenario's own cluster. */
  readonly drawn: readonly number[]
  /** Further settings, by path: the timing and the size of a cell of the sweep. */
  readonly settings?: Readonly<Record<string, unknown>>
  /** The only faults and requests that may happen. All of the scenario if it is absent. */
  readonly budgets?: Readonly<Record<string, number>>
  /** The known bugs that are fixed. */
  readonly corrected: readonly string[]
  /** The model has the originals of these replaced rules. `true` means all of them, and also undoes choices that no release has. */
  readonly originalRules?: true | readonly string[]
}

/** A variation, built. */
export interface SearchSubject {
  readonly config: unknown
  readonly model: Model<object>
  readonly properties: readonly Property<object>[]
}

/** A violation, and the variation in which its steps run. */
export interface SearchFinding {
  readonly variation: ScenarioVariation
  readonly violation: Violation
}

/** Builds a variation. Undefined where its settings do not fit together. `isWatched`: the model also remembers what notices need. */
export type SubjectBuilder = (variation: ScenarioVariation, isWatched?: boolean) => SearchSubject | undefined

/** The last subjects are kept, because shrinking and blaming return to them. */
const keptMax = 48

export function newSubjects(plan: SearchPlan): SubjectBuilder {
  const hasReplacedRules = replacedRules(plan.system).length > 0
  const fitToCluster = newClusterFitter(plan)
  const kept = new Map<string, SearchSubject | undefined>()
  return (variation, isWatched = false) => {
    const settings = listSettings(plan, variation)
    const key = JSON.stringify([
      settings.map(({ text }) => text),
      isWatched,
      hasReplacedRules && variation.originalRules,
    ])
    const subject = kept.has(key)
      ? kept.get(key)
      : build(withOriginalRules(plan, variation), settings, isWatched, fitToCluster)
    kept.delete(key)
    kept.set(key, subject)
    if (kept.size > keptMax) kept.delete(kept.keys().next().value as string)
    return subject
  }
}

function withOriginalRules(plan: SearchPlan, { originalRules }: ScenarioVariation): SearchPlan {
  if (originalRules === undefined) return plan
  return { ...plan, system: withoutRules(plan.system, originalRules === true ? undefined : originalRules) }
}

function build(
  plan: SearchPlan,
  settings: VaryAlternative,
  isWatched: boolean,
  fitToCluster: ClusterFitter,
): SearchSubject | undefined {
  const { system, allowedLosses, goal } = plan
  const plain = tryOverrides(system, plan.config, settings)
  if (plain === undefined) return undefined
  const watched = system.watched?.(plain) ?? plain
  // The trace of a notice replays only in a model that remembers what it needs.
  const isForNotice =
    goal !== undefined && propertiesByName(system, plain).some((one) => one.name === goal && isNotice(one))
  const config = isForNotice ? watched : plain
  try {
    const model = system.model(isWatched && goal === undefined ? watched : config)
    const properties = fitToCluster(config, model, selectPlanProperties(plan, config))
    return { config, model, properties: withAllowedLosses(system, model, properties, allowedLosses) }
  } catch (error) {
    if (error instanceof QuorateError && error.code === "BAD_SPEC" && settings.length > 0) return undefined
    throw error
  }
}

export const listFixSettings = (
  { knownDefects }: Pick<SearchPlan, "knownDefects">,
  { corrected }: ScenarioVariation,
): VaryAlternative => collectFixes(knownDefects.filter(({ id }) => corrected.includes(id)))

/** The settings of a variation that are no budgets and no fixes. */
export const listClusterSettings = (
  { variations }: Pick<SearchPlan, "variations">,
  { drawn, settings = {} }: ScenarioVariation,
): VaryAlternative => [...drawn.flatMap((index, list) => variations[list]?.[index] ?? []), ...toOverrides(settings)]

function listSettings(plan: SearchPlan, variation: ScenarioVariation): VaryAlternative {
  const { budgets } = variation
  const only = Object.keys(budgets === undefined ? {} : budgetsIn(plan.config)).map(
    (name) => [`budgets.${name}`, budgets?.[name] ?? 0] as const,
  )
  const undone = variation.originalRules === true ? (plan.chosenRules ?? []).filter(({ isWrong }) => isWrong) : []
  // An alternative that switches a budget off has the last word.
  return [
    ...toOverrides(Object.fromEntries(only)),
    ...listClusterSettings(plan, variation),
    ...listFixSettings(plan, variation),
    ...toOverrides(Object.fromEntries(undone.map(({ id, usual }) => [id, usual]))),
  ]
}

/** The budgets of a configuration that are above 0. */
export function budgetsIn(config: unknown): Readonly<Record<string, number>> {
  const { budgets = {} } = config as { readonly budgets?: Readonly<Record<string, number>> }
  return Object.fromEntries(Object.entries(budgets).filter(([, times]) => times > 0))
}

/** The budgets of a subject that some step can spend. */
export function findSpendableBudgets({ config, model }: SearchSubject): Readonly<Record<string, number>> {
  return Object.fromEntries(Object.entries(budgetsIn(config)).filter(([budget]) => canSpend(model, budget)))
}

/** How often some steps spend each budget. */
export function countSpentBudgets({ actions }: Model<object>, steps: readonly Step[]): ReadonlyMap<string, number> {
  const spent = new Map<string, number>()
  for (const { action } of steps) {
    const budget = actions.find(({ name }) => name === action)?.spends
    if (budget !== undefined) spent.set(budget, (spent.get(budget) ?? 0) + 1)
  }
  return spent
}

/** A subject in which only some actions run. Its traces replay in the whole one. */
export function restrictActions(subject: SearchSubject, names: readonly string[] | undefined): SearchSubject {
  const { model } = subject
  return names === undefined
    ? subject
    : { ...subject, model: { ...model, actions: model.actions.filter(({ name }) => names.includes(name)) } }
}
