// Plans the sweep, and reports what it has covered. Random runs can miss a bug that needs one exact order of steps, and
// an exhaustive search with all faults is too large. So the sweep makes many small exhaustive searches, each with only
// two or three faults or requests. The types with the largest budgets come first.

import { toCanonicalJson } from "../../engine/data.ts"
import type { SweepSetup } from "../../formats/spec/system.ts"
import { partAt } from "../../support/validate.ts"
import type { ClusterBuilder, ClusterSpec } from "../clusters/build.ts"
import {
  budgetsIn,
  limitBudgets,
  listSizes,
  listSpendableBudgets,
  picksOfSize,
  restrictActions,
} from "../clusters/build.ts"
import type { SearchPlan } from "../plan.ts"
import type { BoundedSearchResult } from "../tally.ts"
import type { BoundedSearch } from "./bounded-search.ts"
import { type FaultCombination, listCombinations } from "./combinations.ts"

/** The coverage of a sweep: a series of small exhaustive searches, one per combination of fault types. It checks no liveness property. */
export interface SweepReport {
  /** The number of searches. `complete` counts those that visited every state, and `states` is the total over all searches. */
  readonly searches: number
  readonly complete: number
  readonly states: number
  /** The minimum depth and state count of the incomplete searches. Null if all were complete. */
  readonly atLeast: { readonly steps: number; readonly states: number } | null
  /** The budget names of all fault and request types, in sweep order. */
  readonly kinds: readonly string[]
  /** Every pair among the first `pairsOf` entries of `kinds` was searched. `triplesOf` is the same for triples. */
  readonly pairsOf: number
  readonly triplesOf: number
  /** How the clusters were made smaller: "on one partition". */
  readonly about: string | null
  /** In a quorum sweep: each of the first `singlesOf` entries of `kinds` was searched alone. */
  readonly singlesOf?: number
  /** The message groups that were delivered immediately, in every search or in some. Their delays are not covered. */
  readonly prompt?: { readonly always: readonly string[]; readonly sometimes: readonly string[] }
}

/** An ordered list of tiny exhaustive searches: each pair of fault types, and then each triple. */
export interface Sweep {
  /** Undefined beyond the end, and where the scenario does not allow these faults together. */
  searchAt(number: number, fixedBugs: readonly string[]): BoundedSearch | undefined
  reportOn(boundedSearches: readonly BoundedSearchResult[]): SweepReport
}

/**
 * A cluster with its timing. `work` has the budgets that every search in it gets, and `kinds` the budgets that the
 * searches combine.
 */
interface SweepCluster extends Omit<SweepSetup, "settings">, Pick<BoundedSearch, "actions"> {
  readonly spec: ClusterSpec
  readonly prompt: readonly string[]
  readonly kinds: readonly string[]
}

/**
 * The limits of each search. Once the sweep has made all its searches, it repeats them with the next limits. These
 * rounds are unrelated to the rounds of jobs.
 */
const rounds = [
  { evaluationsMax: 5_000, statesMax: 100_000 },
  { evaluationsMax: 50_000, statesMax: 1_000_000 },
] as const

/** The sweep takes so many cluster sizes, each with the first alternative of the other lists of `vary`. */
const clustersMax = 2

/** A quorum has faults of its own in every search, so its sweep begins with single kinds. */
export function newSweep(plan: SearchPlan, build: ClusterBuilder, of: "faults" | "quorum"): Sweep {
  const allowed = budgetsIn(plan.config)
  const sweepClusters = listSweepClusters(plan, build, of)
  const kinds = Object.keys(allowed)
    .filter((name) => sweepClusters.some((sweepCluster) => sweepCluster.kinds.includes(name)))
    .toSorted((a, b) => (allowed[b] as number) - (allowed[a] as number))
  const combinations = [
    ...(of === "quorum" && kinds.length > 1 ? kinds.map((_, rank) => [rank]) : []),
    ...listCombinations(kinds.length),
  ]
  const searchesInRound = combinations.length * sweepClusters.length
  const combinationAt = (number: number) =>
    combinations[Math.floor((number % searchesInRound) / sweepClusters.length)] as FaultCombination

  function searchAt(number: number, fixedBugs: readonly string[]): BoundedSearch | undefined {
    const limits = rounds[Math.floor(number / searchesInRound)]
    const sweepCluster = sweepClusters[number % sweepClusters.length]
    if (limits === undefined || sweepCluster === undefined) return undefined
    const names = combinationAt(number).map((rank) => kinds[rank] as string)
    const times = (name: string): number => names.filter((one) => one === name).length
    if (names.some((name) => !sweepCluster.kinds.includes(name) || times(name) > (allowed[name] as number)))
      return undefined
    const budgets = { ...sweepCluster.work, ...Object.fromEntries(names.map((name) => [name, times(name)])) }
    const { spec, actions } = sweepCluster
    return { of, actions, number, spec: { ...spec, budgets, fixedBugs }, ...limits }
  }

  function reportOn(boundedSearches: readonly BoundedSearchResult[]): SweepReport {
    const searched = boundedSearches.filter((bounded) => bounded.of === of)
    const done = new Set(searched.map(({ number }) => number))
    /** The rank of the first kind that some combination of this size still lacks. */
    function covered(size: number): number {
      for (let number = 0; number < searchesInRound; number += 1)
        if (combinationAt(number).length === size && !done.has(number) && searchAt(number, []) !== undefined)
          return combinationAt(number).at(-1) as number
      return kinds.length
    }
    // The incomplete searches, except those that the next round has repeated with higher limits.
    const cut = searched.filter(({ number, isComplete }) => !isComplete && !done.has(number + searchesInRound))
    const least = (key: "steps" | "states"): number =>
      cut.reduce((min, bounded) => Math.min(min, bounded[key]), Number.POSITIVE_INFINITY)
    return {
      searches: searched.length,
      complete: searched.filter(({ isComplete }) => isComplete).length,
      states: searched.reduce((sum, { states }) => sum + states, 0),
      atLeast: cut.length === 0 ? null : { steps: least("steps"), states: least("states") },
      kinds,
      pairsOf: covered(2),
      triplesOf: covered(3),
      about: sweepClusters[0]?.about ?? null,
      ...(of === "quorum" && { singlesOf: covered(1) }),
      prompt: summarisePromptGroups(
        searched.map(({ number }) => sweepClusters[number % sweepClusters.length] as SweepCluster),
      ),
    }
  }

  return { searchAt, reportOn }
}

function summarisePromptGroups(sweepClusters: readonly SweepCluster[]): NonNullable<SweepReport["prompt"]> {
  const groups = [...new Set(sweepClusters.flatMap(({ prompt }) => prompt))].sort()
  const always = groups.filter((group) => sweepClusters.every(({ prompt }) => prompt.includes(group)))
  return { always, sometimes: groups.filter((group) => !always.includes(group)) }
}

function listSweepClusters(plan: SearchPlan, build: ClusterBuilder, of: "faults" | "quorum"): readonly SweepCluster[] {
  const { system, variations } = plan
  if (of === "quorum" && system.quorum === undefined) return []
  const clusters: (readonly SweepCluster[])[] = []
  for (const size of variations.length === 0 ? [0] : listSizes(variations)) {
    if (clusters.length === clustersMax) break
    const picks = picksOfSize(variations, size)
    const cluster = build({ picks, fixedBugs: [] })
    if (cluster === undefined) continue
    const setup: (SweepSetup & Pick<BoundedSearch, "actions">) | undefined =
      of === "quorum" ? system.quorum?.(cluster.config) : (system.sweep?.(cluster.config) ?? { work: {} })
    if (setup === undefined) continue
    const work = limitBudgets(setup.work, plan.config)
    const kinds = listSpendableBudgets(restrictActions(cluster, setup.actions)).filter((name) => !(name in work))
    const timings = new Map((setup.settings ?? [{}]).map((one) => [toCanonicalJson(one), one]))
    clusters.push(
      [...timings.values()].map((settings) => {
        const prompt = [settings.prompt ?? partAt(cluster.config, ["prompt"]) ?? []].flat().map(String)
        return { ...setup, work, kinds, prompt, spec: { picks, settings, fixedBugs: [] } }
      }),
    )
  }
  return clusters.flat()
}
