// `quorate knockout` has three sources for each change of a rule choice. It searches the user's scenario with the
// change. It looks up the stored traces in `traces/` that have the change, whose changed rules are in `set`. If neither
// shows a violation, and the rule's entry does not say why (`unnoticed`), it tries the change in the small scenarios of
// all stored traces.
import type { Property } from "../../engine/index.ts"
import type { SpecRule } from "../../formats/spec/rules.ts"
import type { RunSettings, Scenario } from "../../formats/spec/scenario.ts"
import type { System } from "../../formats/spec/system.ts"
import { type MutantTrace, readMutantTraces } from "./kept-traces.ts"
import { type KnockoutRow, type KnockoutViolation, type SearchWatch, violatesNothing } from "./row.ts"
import { buildChangedModel, listRuleChanges, type RuleChange } from "./rule-change.ts"
import { listSmallScenarios, trySmallScenarios } from "./small-scenarios.ts"
import { type FoundViolations, findViolations } from "./violations.ts"

/** Which rule protects which property. */
export interface KnockoutResult {
  /** The properties that the scenario violates without any change. The rest leaves them out. */
  readonly unchanged: FoundViolations
  readonly properties: readonly Property<object>[]
  readonly rows: readonly KnockoutRow[]
}

export interface KnockoutOptions {
  /** The folder that `traces/` is in. */
  readonly root: string
  readonly settings: RunSettings
  readonly rules: readonly SpecRule[]
  /**
   * Makes the watch of the next search. The searches that are left share the remaining time, except the share `kept` of
   * the whole time, which is for the small scenarios.
   */
  readonly watch: (searchesLeft: number, kept: number) => SearchWatch
  /** Called when the result of a change is known. */
  readonly onRow?: (row: KnockoutRow) => void
}

/** The share of the time that is kept for small scenarios. */
const reserve = 0.25

/** Changes each rule of a scenario to each of its other values, one at a time, and finds the properties that this violates. */
export function knockout(scenario: Scenario, systems: readonly System[], options: KnockoutOptions): KnockoutResult {
  const { system, config } = scenario
  const changes = listRuleChanges(system, config)
  const judged = new Set(scenario.properties.map(({ name }) => name))
  const properties = system.properties(config).filter(({ name, kind }) => kind !== "sometimes" && judged.has(name))
  const names = new Set(properties.map(({ name }) => name))
  // A trace of another model counts only if it violates a property of this scenario.
  const mutantTraces = readMutantTraces(
    options.root,
    systems,
    (model, property) => model === system.name || judged.has(`${property}`),
  )
  const share = (left: number) => options.watch(left, reserve)
  const unchanged = findViolations({ model: scenario.model, properties }, options.settings, share(changes.length + 1))
  for (const { property } of unchanged.breaks) names.delete(property)

  // Changes without a kept trace come first: if time runs out, the traces still tell something about the others.
  const isInTrace = ({ rule, value }: RuleChange): boolean => mutantTraces.some(({ set }) => set[rule.id] === value)
  const order = [...changes.filter((change) => !isInTrace(change)), ...changes.filter(isInTrace)]
  const known = new Map(
    order.map((change, index) => {
      const row = testChange(change, scenario, names, mutantTraces, options, share(order.length - index))
      options.onRow?.(row)
      return [change, row] as const
    }),
  )
  const rows = changes.flatMap((change) => known.get(change) ?? [])
  const unnoticed = rows.filter((row) => violatesNothing(row) && row.why === null)
  const small = unnoticed.length === 0 ? [] : listSmallScenarios(mutantTraces.filter((one) => one.system === system))
  return {
    unchanged,
    properties,
    rows: rows.map((row) => {
      if (!unnoticed.includes(row)) return row
      const watch = options.watch(unnoticed.length - unnoticed.indexOf(row), 0)
      const found = trySmallScenarios(row, small, names, system, watch)
      if (found.broken.length > 0) options.onRow?.(found)
      return found
    }),
  }
}

function testChange(
  change: RuleChange,
  { system, config }: Scenario,
  names: ReadonlySet<string>,
  mutantTraces: readonly MutantTrace[],
  { settings, rules }: KnockoutOptions,
  watch: SearchWatch,
): KnockoutRow {
  const { id } = change.rule
  const ofChange = mutantTraces.filter(({ set }) => set[id] === change.value)
  const alone = ofChange.filter(({ set, property }) => Object.keys(set).length === 1 && names.has(property))
  const built = buildChangedModel(system, config, change)
  const here =
    built === undefined || watch.shouldStop()
      ? null
      : findViolations(
          { ...built, properties: built.properties.filter(({ name }) => names.has(name)) },
          settings,
          watch,
        )
  const all: readonly KnockoutViolation[] = [
    ...(here?.breaks ?? []).map((one) => ({ ...one, by: "here", file: null }) as const),
    ...alone.map(
      ({ property, length, shortest, file }) => ({ property, length, shortest, by: "trace", file }) as const,
    ),
  ]
  const why = rules.find(({ choice, unnoticed }) => choice === id && unnoticed?.[change.value] !== undefined)
  return {
    change,
    here,
    isPossible: built !== undefined,
    broken: pickBestPerProperty(all),
    together: ofChange.filter(({ set, property }) => Object.keys(set).length > 1 && names.has(property)),
    small: { tried: 0, of: 0 },
    why: why?.unnoticed?.[change.value] ?? null,
  }
}

/** For each property, the trace found in the scenario itself, or else the shortest one. */
function pickBestPerProperty(all: readonly KnockoutViolation[]): readonly KnockoutViolation[] {
  const best = new Map<string, KnockoutViolation>()
  for (const one of all) {
    const known = best.get(one.property)
    if (known === undefined || (known.by !== "here" && one.length < known.length)) best.set(one.property, one)
  }
  return [...best.values()]
}
