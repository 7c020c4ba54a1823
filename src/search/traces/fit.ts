// Adapts the stored counterexamples of past bugs to the user's scenario, so that a search can replay them and start
// runs from them. Each trace was found in a cluster of its own. It gets the closest cluster that the scenario allows,
// with the budgets that the trace needs, but always with the scenario's rules.

import { sameData } from "../../engine/data.ts"
import { replacedRules } from "../../formats/spec/extension.ts"
import type { System } from "../../formats/spec/system.ts"
import { tryOverrides } from "../../formats/spec/variations.ts"
import { listStoredTraces, readStoredTrace, type StoredTrace } from "../../formats/trace/stored.ts"
import { cached } from "../../support/collections.ts"
import { partAt } from "../../support/validate.ts"
import { budgetsIn, type ClusterSpec, limitBudgets, listClusterSettings } from "../clusters/build.ts"
import type { SearchPlan } from "../plan.ts"
import { newNearestCluster } from "./nearest-cluster.ts"

/** A stored trace, and the cluster of the scenario that comes closest to its own configuration. */
export interface FittedTrace {
  readonly trace: StoredTrace
  readonly spec: ClusterSpec
}

/** The stored traces of a plan. They are read when they are needed. */
export interface FittedTraces {
  names(): readonly string[]
  /** Undefined where the scenario has no cluster of that size. */
  fitted(name: string): FittedTrace | undefined
}

/** A trace brings its steps and its timing. The rules are always those of the scenario. */
export function newFittedTraces(plan: SearchPlan): FittedTraces {
  const { system, goal, withoutTraces = "all" } = plan
  const isOff = withoutTraces === "all" || goal !== undefined || system.storedTraces === undefined
  const known = new Map<string, FittedTrace | undefined>()
  let names: readonly string[] | undefined
  let nearest: ReturnType<typeof newNearestCluster> | undefined
  return {
    names: () => (names ??= isOff ? [] : listTraces(system).filter((one) => !withoutTraces.includes(one))),
    fitted: (name) =>
      cached(known, name, () => {
        nearest ??= newNearestCluster(plan)
        const stored = readStoredTrace(name)
        const trace =
          stored.model === system.name ? stored : { ...stored, ...system.storedTraces?.borrowed?.port(stored as never) }
        return fitTrace(plan, trace, nearest(trace.config))
      }),
  }
}

/**
 * The system's own traces. If the user has replaced a rule that it shares with another model, that model's traces are
 * borrowed too, as far as `port` can translate them.
 */
function listTraces(system: System): readonly string[] {
  const borrowed = system.storedTraces?.borrowed
  const foreign = borrowed?.rules.some((rule) => replacedRules(system).includes(rule))
    ? listStoredTraces(borrowed.model)
    : []
  return [...foreign.filter((name) => borrowed?.port(readStoredTrace(name) as never)), ...listStoredTraces(system.name)]
}

/**
 * Undefined if the cluster differs from the trace's in one of the `sizes`, the settings that must match. `narrowings`
 * has a function for each setting that a trace may restrict, which combines the scenario's value with the trace's.
 */
function fitTrace(plan: SearchPlan, trace: StoredTrace, picks: readonly number[]): FittedTrace | undefined {
  const { system, config } = plan
  const { sizes = [], narrowings = {} } = system.storedTraces ?? {}
  const own = pickTraceSettings(plan, trace)
  const cluster = tryOverrides(system, config, listClusterSettings(plan, { picks, settings: own, fixedBugs: [] }))
  const both = (key: string) => [cluster, trace.config].map((one) => partAt(one, key.split("."))) as [never, never]
  if (cluster === undefined || !sizes.every((key) => sameData(...both(key)))) return undefined
  const narrowed = Object.entries(narrowings).flatMap(([key, narrow]) => {
    const [allowed, wanted] = both(key)
    const value = allowed === undefined || wanted === undefined ? allowed : narrow(allowed, wanted, cluster as never)
    return sameData(value, allowed) ? [] : [[key, value] as const]
  })
  const settings = { ...own, ...Object.fromEntries(narrowed) }
  const budgets = limitBudgets(budgetsIn(trace.config), cluster)
  return { trace, spec: { picks, settings, budgets, fixedBugs: selectFixes(plan, trace) } }
}

/**
 * The trace's values for the keys of `tracesMaySet`, which the scenario lets a stored trace override. `*` in a key
 * stands for any name. A key that neither the trace nor the scenario has gets the value undefined, which undoes what an
 * alternative of `vary` has set.
 */
function pickTraceSettings(
  { config, tracesMaySet = [] }: SearchPlan,
  trace: StoredTrace,
): Readonly<Record<string, unknown>> {
  const keys = tracesMaySet.flatMap((key) => {
    const path = key.split(".")
    const star = path.indexOf("*")
    if (star < 0) return [path]
    return Object.keys(partAt(trace.config, path.slice(0, star)) ?? {}).map((name) => path.with(star, name))
  })
  return Object.fromEntries(
    keys
      .filter((path) => partAt(trace.config, path) !== undefined || partAt(config, path) === undefined)
      .map((path) => [path.join("."), partAt(trace.config, path)]),
  )
}

/**
 * The known bugs to fix for a replay. The trace of a bug gets the fix of that bug, and the fixes for rule choices in
 * which it differs from the scenario. Any other fix could derail its steps. The trace of a property may show any known
 * bug, so it gets all fixes.
 */
function selectFixes({ knownBugs, config: own }: SearchPlan, { name, config }: StoredTrace): readonly string[] {
  const isOfBug = /^(bugs|real)\//.test(name)
  return knownBugs
    .filter(
      ({ id, correction }) =>
        !isOfBug ||
        name.endsWith(`/${id}`) ||
        correction.every(({ path }) => partAt(config, path) !== partAt(own, path)),
    )
    .map(({ id }) => id)
}
