import { ruleChoices } from "../../formats/spec/choices.ts"
import type { System } from "../../formats/spec/system.ts"
import type { MutantTrace } from "./kept-traces.ts"
import type { KnockoutRow, SearchWatch } from "./row.ts"
import { buildChangedModel, type RuleChange, withCurrentValues } from "./rule-change.ts"
import { findViolations } from "./violations.ts"

/** The settings of runs in a small scenario: enough to find most violations. With `healEvery: 1`, every run checks liveness. */
const settings = { engine: "random", runs: 300, depth: 80, seed: 1, healEvery: 1 } as const

/**
 * Tries a change that has violated nothing so far in the small scenarios of the stored traces, each with the current
 * rules otherwise. Scenarios whose trace changes the same rule come first. `names` are the properties to check.
 */
export function trySmallScenarios(
  row: KnockoutRow,
  scenarios: readonly MutantTrace[],
  names: ReadonlySet<string>,
  system: System,
  watch: SearchWatch,
): KnockoutRow {
  const { change } = row
  const touching = scenarios.filter(({ set }) => set[change.rule.id] !== undefined)
  let tried = 0
  for (const scenario of [...touching, ...scenarios.filter((one) => !touching.includes(one))]) {
    if (watch.shouldStop()) break
    tried += 1
    const current = withCurrentRules(scenario)
    const breaks = findViolationsWith(system, current, change, names, watch)
    const suspects = new Set(breaks.map(({ property }) => property))
    // A property that the scenario violates without the change says nothing about the change.
    const alwaysBroken = new Set(
      suspects.size === 0
        ? []
        : findViolationsWith(system, current, null, suspects, watch).map(({ property }) => property),
    )
    const broken = breaks.filter(({ property }) => !alwaysBroken.has(property))
    if (broken.length > 0) return { ...row, broken: broken.map((one) => ({ ...one, by: "runs", file: scenario.file })) }
  }
  return { ...row, small: { tried, of: scenarios.length } }
}

function findViolationsWith(
  system: System,
  config: unknown,
  change: RuleChange | null,
  names: ReadonlySet<string>,
  watch: SearchWatch,
) {
  const built = buildChangedModel(system, config, change)
  if (built === undefined) return []
  return findViolations(
    { ...built, properties: built.properties.filter(({ name }) => names.has(name)) },
    settings,
    watch,
  ).breaks
}

/** One trace of each small scenario. */
export function listSmallScenarios(mutantTraces: readonly MutantTrace[]): readonly MutantTrace[] {
  const byConfig = new Map<string, MutantTrace>()
  for (const one of mutantTraces) {
    const key = JSON.stringify(withCurrentRules(one))
    if (!byConfig.has(key)) byConfig.set(key, one)
  }
  return [...byConfig.values()]
}

/** The configuration of a trace with the current rules. */
function withCurrentRules({ system, config, set }: MutantTrace): unknown {
  const rules = ruleChoices(system).filter(({ id }) => set[id] !== undefined)
  return withCurrentValues(system, config, rules)
}
