import { sameData } from "../../../engine/data.ts"
import { varied } from "../../../formats/spec/variations.ts"
import { readStoredTrace, type StoredTrace, storedTraceNames } from "../../../formats/trace/stored.ts"
import { cached } from "../../../support/collections.ts"
import { partAt } from "../../../support/validate.ts"
import { newNearestCluster } from "./nearest-cluster.ts"
import type { Plan } from "./plan.ts"
import { budgetsIn, clusterOf, type Variation } from "./subjects.ts"

/** A stored trace, and the variation of the scenario that comes closest to its own configuration. */
export interface FittedTrace {
  readonly trace: StoredTrace
  readonly variation: Variation
}

/** A trace to replay, or the name of one that does not fit. */
export type Replay = FittedTrace | { readonly skipped: string }

/** The stored traces of a plan. They are read when they are needed. */
export interface Corpus {
  names(): readonly string[]
  /** Undefined where the scenario has no cluster of that size. */
  fitted(name: string): FittedTrace | undefined
}

/** A trace brings its steps and its timing. The rules are always those of the scenario. */
export function newCorpus(plan: Plan): Corpus {
  const { system, goal, withoutTraces = "all" } = plan
  const isOff = withoutTraces === "all" || goal !== undefined || system.storedTraces === undefined
  const known = new Map<string, FittedTrace | undefined>()
  let names: readonly string[] | undefined
  let nearest: ReturnType<typeof newNearestCluster> | undefined
  return {
    names: () => (names ??= isOff ? [] : storedTraceNames(system.name).filter((one) => !withoutTraces.includes(one))),
    fitted: (name) =>
      cached(known, name, () => {
        nearest ??= newNearestCluster(plan)
        const trace = readStoredTrace(name)
        return fitted(plan, trace, nearest(trace.config))
      }),
  }
}

function fitted(plan: Plan, trace: StoredTrace, drawn: readonly number[]): FittedTrace | undefined {
  const { system, config } = plan
  const { sizes = [], narrowings = {} } = system.storedTraces ?? {}
  const own = ownSettings(plan, trace)
  const cluster = varied(system, config, clusterOf(plan, { drawn, settings: own, corrected: [] }))
  const both = (key: string) => [cluster, trace.config].map((one) => partAt(one, key.split("."))) as [never, never]
  if (cluster === undefined || !sizes.every((key) => sameData(...both(key)))) return undefined
  const narrowed = Object.entries(narrowings).flatMap(([key, narrow]) => {
    const [allowed, wanted] = both(key)
    const value = allowed === undefined || wanted === undefined ? allowed : narrow(allowed, wanted, cluster as never)
    return sameData(value, allowed) ? [] : [[key, value] as const]
  })
  const settings = { ...own, ...Object.fromEntries(narrowed) }
  const allowed = budgetsIn(cluster)
  const budgets = Object.entries(budgetsIn(trace.config)).map(
    ([name, times]) => [name, Math.min(times, allowed[name] ?? 0)] as const,
  )
  const corrected = fixedFor(plan, trace)
  return {
    trace,
    variation: { drawn, settings, budgets: Object.fromEntries(budgets), corrected },
  }
}

/** A trace's values of `tracesMaySet`. An undefined one undoes what an alternative has set. */
function ownSettings({ config, tracesMaySet = [] }: Plan, trace: StoredTrace): Readonly<Record<string, unknown>> {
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
 * The known bug that a trace shows, and those whose rules it does not have. Any other fix could derail its steps. The trace of a property
 * may show any known bug, so it gets all fixes.
 */
function fixedFor({ knownDefects, config: own }: Plan, { name, config }: StoredTrace): readonly string[] {
  const isOfBug = /^(bugs|real)\//.test(name)
  return knownDefects
    .filter(
      ({ id, correction }) =>
        !isOfBug ||
        name.endsWith(`/${id}`) ||
        correction.every(({ path }) => partAt(config, path) !== partAt(own, path)),
    )
    .map(({ id }) => id)
}
