import type { Model, Property } from "../../engine/index.ts"
import { type RuleChoice, ruleChoicesIn } from "../../formats/spec/choices.ts"
import { applyOverrides } from "../../formats/spec/overrides.ts"
import type { System } from "../../formats/spec/system.ts"
import { QuorateError } from "../../support/errors.ts"
import { partAt } from "../../support/validate.ts"

/** A rule with another value than the scenario gives it. */
export interface RuleChange {
  readonly rule: RuleChoice
  readonly value: string
  /** The value in the scenario. */
  readonly instead: string
}

/** A change as an argument of `--set`. */
export const formatRuleChange = ({ rule, value }: RuleChange): string => `${rule.id}=${value}`

/** Every rule of a configuration with each of its other values, one change at a time. */
export const listRuleChanges = (system: System, config: unknown): readonly RuleChange[] =>
  ruleChoicesIn(system, config).flatMap((rule) => {
    const instead = String(partAt(config, rule.path))
    return rule.values.filter((value) => value !== instead).map((value) => ({ rule, value, instead }))
  })

/** A configuration in which these rules have their current values. */
export const withCurrentValues = (system: System, config: unknown, rules: readonly RuleChoice[]): unknown =>
  applyOverrides(
    system,
    config,
    rules.map(({ id, path, values }) => ({ text: `${id}=${values[0]}`, path, value: values[0] })),
  )

/** A model and its properties, without its goals, which nothing can violate. */
export interface ModelWithProperties {
  readonly model: Model<object>
  readonly properties: readonly Property<object>[]
}

/** The model of a configuration with one rule changed, or as it is for null; undefined if it cannot be built. */
export function buildChangedModel(
  system: System,
  config: unknown,
  change: RuleChange | null,
): ModelWithProperties | undefined {
  try {
    const { rule, value = "" } = change ?? {}
    const changed =
      rule === undefined
        ? config
        : applyOverrides(system, config, [{ text: `${rule.id}=${value}`, path: rule.path, value }])
    const properties = system.properties(changed).filter(({ kind }) => kind !== "sometimes")
    return { model: system.model(changed), properties }
  } catch (error) {
    if (error instanceof QuorateError) return undefined
    throw error
  }
}
