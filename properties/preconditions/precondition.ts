import { derived } from "../../src/engine/derived.ts"
import { budgetLeft, type Property, unless } from "../../src/engine/index.ts"
import { type SitesConfig, siteBudgets, withSiteBudgets } from "../../src/model/network/sites.ts"
import type { Rules } from "../../src/model/rules.ts"
import { cached } from "../../src/support/collections.ts"

/** A property or goal is checked by default only if the configuration meets this condition. */
export interface Precondition<Config> {
  /** Completes "It needs …". */
  readonly description: string
  isMet(config: Config): boolean
  /** Where only the budgets rule a property out: the runs that skip it. By default those whose own faults do not meet the condition. */
  isExempt?(state: never): boolean
  /** Set if the property says something also without the condition, so that a check that names it can pass. */
  readonly isOptional?: true
}

/** Preconditions by the name of their property. A property without one is checked in every configuration. */
export type Preconditions<Config> = Readonly<Record<string, Precondition<Config>>>

export const definePrecondition = <Config>(
  description: string,
  isMet: (config: Config) => boolean,
): Precondition<Config> => ({ description, isMet })

export const asOptional = <Config>(precondition: Precondition<Config>): Precondition<Config> => ({
  ...precondition,
  isOptional: true,
})

interface SplitProperties<Config, S> {
  properties(config: Config, rules?: Rules): readonly Property<S>[]
  unpromised(config: Config, rules?: Rules): readonly Property<S>[]
  conditional(config: Config, rules?: Rules): readonly Property<S>[]
  needOf(property: string): string | undefined
  isOptional(property: string): boolean
}

/**
 * Divides the properties of a system. `check` includes those whose precondition is met. If it is met only with smaller budgets, `check`
 * includes the property in the runs that stay within such budgets. The others are checked only on request.
 */
export function splitByPreconditions<Config extends Budgeted, S extends object>(
  all: (config: Config, rules: Rules) => readonly Property<S>[],
  preconditions: Preconditions<Config>,
): SplitProperties<Config, S> {
  function select(isMet: boolean, given: Config, rules: Rules = {}): readonly Property<S>[] {
    // Preconditions cache by object identity, and the caller may have changed its object since the last call.
    const config = { ...given }
    return all(given, rules).filter(({ name }) => (preconditions[name]?.isMet(config) ?? true) === isMet)
  }
  function conditional(config: Config, rules?: Rules): readonly Property<S>[] {
    const ruledOut = select(false, config, rules).filter(({ kind }) => kind !== "sometimes")
    const possible = new Set<string>()
    for (const smaller of listSmallestConfigs(config))
      for (const { name } of ruledOut)
        if (!possible.has(name) && preconditions[name]?.isMet(smaller)) possible.add(name)
    const spendingIn = newSpendingReader(config)
    return ruledOut
      .filter(({ name }) => possible.has(name))
      .map((property) => {
        const { isMet, isExempt = exceedsCondition(spendingIn, isMet) } = preconditions[
          property.name
        ] as Precondition<Config>
        const skips = isExempt as (state: S) => boolean
        return {
          ...unless(property, skips),
          isConditional: true,
          ...(property.kind === "afterHealing" && { isExempt: skips }),
        }
      })
  }
  return {
    conditional,
    properties: (config, rules) => select(true, config, rules),
    unpromised: (config, rules) => select(false, config, rules),
    isOptional: (name) => preconditions[name]?.isOptional === true,
    needOf: (name) => preconditions[name]?.description,
  }
}

interface Budgeted {
  readonly budgets: Readonly<Record<string, number | undefined>>
  readonly sites?: SitesConfig
}

/** All budgets of a configuration that are above 0, by their names in a state. */
const listBudgets = ({ budgets, sites }: Budgeted): readonly (readonly [string, number])[] =>
  Object.entries({ ...budgets, ...siteBudgets(sites) }).flatMap(([name, most = 0]) =>
    most > 0 ? [[name, most] as const] : [],
  )

const withBudgets = <Config extends Budgeted>(config: Config, given: Readonly<Record<string, number>>): Config => ({
  ...config,
  budgets: Object.fromEntries(Object.keys(config.budgets).map((name) => [name, given[name] ?? 0])),
  ...(config.sites && { sites: withSiteBudgets(config.sites, given) }),
})

/** The requests that some property needs, although it does not hold with every fault. */
const enablingBudgets = ["reads", "configsAltered", "reassignments"]

/** The configuration without any fault or request, and with each of those requests alone. */
function listSmallestConfigs<Config extends Budgeted>(config: Config): readonly Config[] {
  const singles = enablingBudgets.filter((name) => config.budgets[name]).map((name) => ({ [name]: 1 }))
  return [{}, ...singles].map((budgets) => withBudgets(config, budgets))
}

/** What a run has spent so far. */
interface Spending<Config> {
  /** The configuration that allows exactly that. */
  readonly config: Config
  /** By condition that was asked: whether this configuration meets it. */
  readonly answers: Map<unknown, boolean>
}

/** An exhaustive search has few combinations of spent budgets. Random runs can have a new one in each run. */
const spendingsKeptMax = 4_096

/** All conditional properties of a cluster share one reader, because they ask about the same state, one after another. */
function newSpendingReader<Config extends Budgeted>(config: Config): (state: object) => Spending<Config> {
  const budgets = listBudgets(config)
  const known = new Map<string, Spending<Config>>()
  const readSpent = derived((state: object) => budgets.map(([name, most]) => most - budgetLeft(state, name)).join())
  return (state) => {
    const key = readSpent(state)
    if (known.size === spendingsKeptMax) known.clear()
    return cached(known, key, () => {
      const times = key.split(",").map(Number)
      const spent = budgets.map(([name], index) => [name, times[index]])
      return { config: withBudgets(config, Object.fromEntries(spent)), answers: new Map() }
    })
  }
}

/** Whether a run has spent more than a condition allows. Otherwise it is also a run of a configuration that meets the condition. */
const exceedsCondition =
  <Config>(spendingIn: (state: object) => Spending<Config>, isMet: (config: Config) => boolean) =>
  (state: object): boolean => {
    const { config, answers } = spendingIn(state)
    return !cached(answers, isMet, () => isMet(config))
  }
