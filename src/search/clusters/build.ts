// Builds the clusters that a search tries. A scenario describes many, because each list under `vary` offers
// alternatives, such as 3 or 5 brokers. A `ClusterSpec` names one of them as plain data, so that it can pass between
// threads, and a builder turns it into a model with its properties. Recently built clusters are cached.

import { canSpend, isNotice, type Model, type Property, type Step, type Violation } from "../../engine/index.ts"
import { workFor } from "../../engine/work.ts"
import { withAllowedLosses } from "../../formats/spec/allowed-losses.ts"
import { replacedRules, withoutRules } from "../../formats/spec/extension.ts"
import { collectFixes, type KnownBug } from "../../formats/spec/known-bugs.ts"
import { observeCalls } from "../../formats/spec/rule-decisions.ts"
import { propertiesByName } from "../../formats/spec/system.ts"
import { toOverrides, tryOverrides, type Variations, type VaryAlternative } from "../../formats/spec/variations.ts"
import { cached } from "../../support/collections.ts"
import { invariant, QuorateError } from "../../support/errors.ts"
import { isInternal, needsHistory } from "../leniency.ts"
import { type SearchPlan, selectPlanProperties } from "../plan.ts"
import { newClusterFitter } from "./needs-quorum.ts"

type BudgetCounts = Readonly<Record<string, number>>

/** How a configuration differs from that of the scenario. */
export interface ClusterSpec {
  /** For each list of `vary`, the number of an alternative. Empty for the scenario's own cluster. */
  readonly picks: readonly number[]
  /** Further settings, by path, such as `prompt`. */
  readonly settings?: Readonly<Record<string, unknown>>
  /** The only faults and requests that may happen. All of the scenario if it is absent. */
  readonly budgets?: BudgetCounts
  /** The known bugs that are fixed. */
  readonly fixedBugs: readonly string[]
  /** Undoes the replaced rules, and the choices that no release has. */
  readonly originalRules?: true
  /** Leaves out the properties of the servers' internal state, which a known bug violates before it harms clients. */
  readonly isClientsOnly?: true
}

/** The scenario's own cluster, without an alternative of `vary`. */
export const scenarioSpec = (fixedBugs: readonly string[] = []): ClusterSpec => ({ picks: [], fixedBugs })

/** The search treats the first list of `vary` as the cluster sizes. A size is the number of an alternative there. */
export const sizeList = 0

export const listSizes = (variations: Variations): readonly number[] => [...(variations[sizeList] ?? []).keys()]

export const sizeOf = ({ picks }: ClusterSpec): number | undefined => picks[sizeList]

/** The picks for this size, and for the first alternative of each other list. */
export const picksOfSize = (variations: Variations, size: number): readonly number[] =>
  variations.map((_, list) => (list === sizeList ? size : 0))

/** The model and the properties of a `ClusterSpec`. */
export interface BuiltCluster {
  readonly config: unknown
  readonly model: Model<object>
  readonly properties: readonly Property<object>[]
  /** The replaced rules that differed from their originals while the cluster started. */
  readonly startDifferences: ReadonlySet<string>
}

/** A violation, and the cluster in which its steps run. */
export interface SearchFinding {
  readonly spec: ClusterSpec
  readonly violation: Violation
}

/** Builds a cluster. Undefined where its settings do not fit together. */
export type ClusterBuilder = (spec: ClusterSpec) => BuiltCluster | undefined

export interface ClusterBuilders {
  readonly build: ClusterBuilder
  /** For random runs: the model also keeps the history that notices read, such as a record lost by design. */
  readonly buildWithHistory: ClusterBuilder
}

/** Builds a cluster whose settings are known to fit together. */
export function requireCluster(build: ClusterBuilder, spec: ClusterSpec): BuiltCluster {
  const cluster = build(spec)
  invariant(cluster, "the settings of a cluster in use fit together")
  return cluster
}

/** The last clusters are kept, because shrinking and blaming return to them. */
const keptMax = 48

export function newClusterBuilders(plan: SearchPlan): ClusterBuilders {
  const { allowedLosses, goal } = plan
  const hasReplacedRules = replacedRules(plan.system).length > 0
  const fitToCluster = newClusterFitter(plan)
  const kept = new Map<string, BuiltCluster | undefined>()

  const newBuilder = (history: "usual" | "forNotices") => (spec: ClusterSpec) => {
    const settings = listSettings(plan, spec)
    const key = JSON.stringify([
      settings.map(({ text }) => text),
      history,
      hasReplacedRules && spec.originalRules,
      spec.isClientsOnly,
    ])
    const cluster = cached(kept, key, () =>
      workFor("building", () => buildCluster(spec, settings, history === "forNotices")),
    )
    // Inserting the key again moves it to the end, so the first key is the least recently used one.
    kept.delete(key)
    kept.set(key, cluster)
    if (kept.size > keptMax) kept.delete(kept.keys().next().value as string)
    return cluster
  }

  /**
   * With `isWatched`, the model also keeps the history that notices read. `system.watched` gives the configuration for
   * that.
   */
  function buildCluster(spec: ClusterSpec, settings: VaryAlternative, isWatched: boolean): BuiltCluster | undefined {
    const system = spec.originalRules ? withoutRules(plan.system) : plan.system
    const plain = tryOverrides(system, plan.config, settings)
    if (plain === undefined) return undefined
    const watched = system.watched?.(plain) ?? plain
    // The trace of a notice replays only in a model that remembers what it needs.
    const isForNotice =
      goal !== undefined && propertiesByName(system, plain).some((one) => one.name === goal && isNotice(one))
    try {
      const selected = selectPlanProperties({ ...plan, system }, plain).filter(
        (one) => !spec.isClientsOnly || !isInternal(plan, one),
      )
      // `config` is what a saved trace gets, so it has the history only if a trace needs that to replay. The model of
      // random runs may have the history in any case.
      const config = isForNotice || needsHistory(system, selected) ? watched : plain
      const startDifferences = new Set<string>()
      const model = observeCalls(
        ({ rule, differs }) => differs && startDifferences.add(rule),
        () => system.model(isWatched && goal === undefined ? watched : config),
      )
      const fitted = fitToCluster({ config, model, properties: selected })
      return { config, model, startDifferences, properties: withAllowedLosses(system, model, fitted, allowedLosses) }
    } catch (error) {
      if (error instanceof QuorateError && error.code === "BAD_SPEC" && settings.length > 0) return undefined
      throw error
    }
  }

  return { build: newBuilder("usual"), buildWithHistory: newBuilder("forNotices") }
}

export const listFixSettings = (knownBugs: readonly KnownBug[], fixedBugs: readonly string[]): VaryAlternative =>
  collectFixes(knownBugs.filter(({ id }) => fixedBugs.includes(id)))

/** The settings of a cluster that are no budgets and no fixes. */
export const listClusterSettings = (
  { variations }: Pick<SearchPlan, "variations">,
  { picks, settings = {} }: ClusterSpec,
): VaryAlternative => [...picks.flatMap((index, list) => variations[list]?.[index] ?? []), ...toOverrides(settings)]

function listSettings(plan: SearchPlan, spec: ClusterSpec): VaryAlternative {
  const { budgets } = spec
  const only = Object.keys(budgets === undefined ? {} : budgetsIn(plan.config)).map(
    (name) => [`budgets.${name}`, budgets?.[name] ?? 0] as const,
  )
  // `isWrong` marks a value that no release has, and that fixes no bug.
  const undone = spec.originalRules === true ? plan.chosenRules.filter(({ isWrong }) => isWrong) : []
  // Later settings win. The budgets come first, so that an alternative of `vary` can still switch one off.
  return [
    ...toOverrides(Object.fromEntries(only)),
    ...listClusterSettings(plan, spec),
    ...listFixSettings(plan.knownBugs, spec.fixedBugs),
    ...toOverrides(Object.fromEntries(undone.map(({ id, usual }) => [id, usual]))),
  ]
}

/** The budgets of a configuration that are above 0. */
export function budgetsIn(config: unknown): BudgetCounts {
  const { budgets = {} } = config as { readonly budgets?: BudgetCounts }
  return Object.fromEntries(Object.entries(budgets).filter(([, times]) => times > 0))
}

/** Lowers budgets to what a configuration allows. */
export function limitBudgets(wanted: BudgetCounts, config: unknown): BudgetCounts {
  const allowed = budgetsIn(config)
  return Object.fromEntries(Object.entries(wanted).map(([name, times]) => [name, Math.min(times, allowed[name] ?? 0)]))
}

/** The budgets of a cluster that some step can spend. */
export const listSpendableBudgets = ({ config, model }: BuiltCluster): readonly string[] =>
  Object.keys(budgetsIn(config)).filter((budget) => canSpend(model, budget))

/** How often some steps spend each budget. */
export function countSpentBudgets({ actions }: Model<object>, steps: readonly Step[]): ReadonlyMap<string, number> {
  const spent = new Map<string, number>()
  for (const { action } of steps) {
    const budget = actions.find(({ name }) => name === action)?.spends
    if (budget !== undefined) spent.set(budget, (spent.get(budget) ?? 0) + 1)
  }
  return spent
}

/** A cluster in which only some actions run. Its traces replay in the whole one. */
export function restrictActions(cluster: BuiltCluster, names: readonly string[] | undefined): BuiltCluster {
  const actions = cluster.model.actions.filter(({ name }) => names?.includes(name))
  return names === undefined ? cluster : { ...cluster, model: { ...cluster.model, actions } }
}
