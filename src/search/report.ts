import { sameData } from "../engine/data.ts"
import { type Coverage, isOutOfBudget, type Property, type RandomReport, type Violation } from "../engine/index.ts"
import { buildRandomReport } from "../engine/random/random-report.ts"
import type { KnownBug } from "../formats/spec/known-bugs.ts"
import { invariant } from "../support/errors.ts"
import { partAt } from "../support/validate.ts"
import type { ChangedRuleReport } from "./changed-rules.ts"
import {
  type BuiltCluster,
  type ClusterBuilder,
  listClusterSettings,
  listFixSettings,
  type SearchFinding,
} from "./clusters/build.ts"
import { type ResultCollector, statesSeenMax } from "./collect.ts"
import type { SweepReport } from "./exhaustive/sweep.ts"
import type { SearchPlan } from "./plan.ts"
import { dropNeedlessFixes, withOwnBudgets } from "./shrink/shrink.ts"
import type { BoundedSearchResult, SearchTally } from "./tally.ts"
import { newFittedTraces } from "./traces/fit.ts"

/** A violation, with the configuration and the model needed to replay it. */
export interface Counterexample extends Pick<BuiltCluster, "config" | "model" | "properties"> {
  readonly violation: Violation
  /** How `config` differs from that of the scenario, in `--set` syntax. Budgets that the steps do not spend may be 0 too. */
  readonly settings: readonly string[]
}

/** A known bug that a check hit, with its counterexample. */
export interface MetDefect extends Counterexample {
  readonly id: string
  readonly says: string
}

/** Input that a check without a violation has not used. */
export interface UnusedCheckInput {
  /** Changed rules on which no step depended, in `--set` syntax. `comparedRuns` is the number of runs compared to detect them. */
  readonly rules: readonly string[]
  readonly comparedRuns: number
  /** Budgets that no step spent. */
  readonly budgets: readonly string[]
}

/** The use of the stored counterexamples. They are named as `replay` takes them: `bugs/KIP-101`. */
export interface StoredTraceReport {
  readonly replayed: number
  /** Those that need a cluster, a fault or a property which the scenario does not have. */
  readonly skipped: readonly string[]
  /** Those that the search did not get to: it ended early, or another shard has them. */
  readonly untried: readonly string[]
  /** The one that led to the violation. */
  readonly violated: string | null
}

export function reportStoredTraces(plan: SearchPlan, { traces = {}, broken }: SearchTally): StoredTraceReport | null {
  const names = newFittedTraces(plan).names()
  const untried = names.filter((name) => traces[name] === undefined)
  const skipped = names.filter((name) => traces[name] === "skipped")
  return names.length === 0
    ? null
    : { replayed: names.length - skipped.length - untried.length, skipped, untried, violated: broken?.trace ?? null }
}

/** The report of `search`. Its counts are sums over all clusters. */
export interface SearchReport extends RandomReport {
  /** The number of distinct cluster configurations that the runs used. */
  readonly clusters: number
  /** Null where the search was too short to begin the sweep. */
  readonly sweep: SweepReport | null
  /** The sweep of the quorum alone, where the system has one. */
  readonly quorumSweep?: SweepReport | null
  /** The exhaustive search of the scenario as it is written. It covered every run of up to `steps` steps. */
  readonly shortSearch?: Pick<BoundedSearchResult, "states" | "steps" | "isComplete"> | null
  /** Null where the search was too short for them, or the system has none. */
  readonly storedTraces?: StoredTraceReport | null
  readonly knownDefects: readonly MetDefect[]
  /** The rules that differ from the release's, and how often each made a difference. */
  readonly changedRules: readonly ChangedRuleReport[]
  /** The runs that continued from such a difference, in addition to `runs`. */
  readonly directedRuns: number
  /** Absent after a violation, and if the search was stopped. */
  readonly unused?: UnusedCheckInput
  /** `violation`, with the cluster in which it happens. */
  readonly counterexample?: Counterexample
}

export function buildCounterexample(
  plan: SearchPlan,
  build: ClusterBuilder,
  { spec, violation }: SearchFinding,
): Counterexample {
  const cluster = build(spec)
  invariant(cluster, "a finding has settings that fit together")
  const { config, model, properties } = cluster
  const settings = [...listClusterSettings(plan, spec), ...listFixSettings(plan, spec)]
    .filter(({ path }, at, all) => all.slice(at + 1).every((later) => !sameData(later.path, path)))
    .filter(({ path }) => !sameData(partAt(config, path), partAt(plan.config, path)))
    .map(({ text }) => text)
  return { config, model, properties, violation, settings }
}

/** A known bug with a trace that has no budget and no fix that it does not need. */
export function reportKnownBugHit(
  plan: SearchPlan,
  build: ClusterBuilder,
  { id, says }: KnownBug,
  found: SearchFinding,
): MetDefect {
  return {
    id,
    says,
    ...buildCounterexample(plan, build, dropNeedlessFixes(build, withOwnBudgets(build, found))),
  }
}

/** How a search ended, besides its tally. */
export interface SearchEnding {
  readonly properties: readonly Property<object>[]
  readonly isStopped: boolean
  readonly violation: Violation | undefined
}

/** The part of a report that random runs have too. `own` is the scenario's own cluster. */
export function reportRandomRuns(
  { seed }: SearchPlan,
  own: BuiltCluster,
  { tally, states }: ResultCollector,
  ending: SearchEnding,
): RandomReport {
  const { runs, steps, depth, judged, healed } = tally
  const { properties, isStopped, violation } = ending
  const goals = properties
    .filter(({ kind }) => kind === "sometimes")
    .map(({ name }) => [name, judged[name] ?? 0] as const)
  const report = buildRandomReport(properties, { seed, statesSeenMax }, violation, {
    runs,
    steps,
    depth,
    isStopped,
    distinct: states.count(),
    isFull: states.isFull(),
    reached: new Map(goals.filter(([, times]) => times > 0)),
    coverage: { ...reportActions(tally, own), goals: Object.fromEntries(goals), healed },
  })
  // Not every cluster has every property.
  return { ...report, properties: report.properties.map((one) => ({ ...one, runs: judged[one.name] ?? 0 })) }
}

/** The properties of the scenario's own cluster, the properties of the others, and their goals as far as runs have reached them. */
export function collectProperties(
  { specByProperty, judged }: SearchTally,
  own: BuiltCluster,
  build: ClusterBuilder,
): readonly Property<object>[] {
  const others = Object.entries(specByProperty)
    .filter(([name]) => own.properties.every((one) => one.name !== name))
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, spec]) => build(spec, true)?.properties.filter((one) => one.name === name) ?? [])
  return [...own.properties, ...others.filter(({ name, kind }) => kind !== "sometimes" || (judged[name] ?? 0) > 0)]
}

function reportActions(
  { taken, possible }: SearchTally,
  { model }: BuiltCluster,
): Pick<Coverage, "actions" | "neverEnabled" | "withoutBudget"> {
  const names = [...new Set([...model.actions.map(({ name }) => name), ...Object.keys(taken).sort()])]
  const withoutBudget = model.actions
    .filter((action) => isOutOfBudget(action, model.initial) && !taken[action.name])
    .map(({ name }) => name)
  return {
    actions: Object.fromEntries(names.map((name) => [name, taken[name] ?? 0])),
    neverEnabled: names.filter((name) => withoutBudget.includes(name) || possible[name] === 0),
    ...(withoutBudget.length > 0 && { withoutBudget }),
  }
}
