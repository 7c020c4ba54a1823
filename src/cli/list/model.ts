// Collects the data of `quorate list MODEL`. Some actions and properties exist only with certain settings, so the model
// is built in many configurations ("variants"). An entry's `needs` are the settings of the first variant that has it.
import type { ActionKind, Property } from "../../engine/index.ts"
import { isNotice } from "../../engine/property.ts"
import { addedActions } from "../../formats/spec/extension.ts"
import { isCustom } from "../../formats/spec/model-origin.ts"
import type { System } from "../../formats/spec/system.ts"
import { isRecord } from "../../support/collections.ts"
import { keysAt, shapeOf, shapesAt } from "../../support/shape.ts"
import { type ChoiceField, collectFields, sampleChoices } from "./choices.ts"
import { buildVariants, findInVariants, type ModelVariant } from "./variants.ts"

export interface ListedProperty {
  readonly name: string
  readonly kind: Property<object>["kind"]
  readonly says: string
  /** Whether it is a property that the default configuration checks only where it is named. */
  readonly onRequest: boolean
  /** What a scenario needs so that `check` checks it without being asked. Null if there is no such condition. */
  readonly condition: string | null
  readonly isNotice: boolean
  /** Whether it is a liveness property that must hold even if no fault is repaired. */
  readonly faultsStay: boolean
  readonly needs: readonly string[]
}

export interface ListedAction {
  readonly name: string
  readonly kind: ActionKind
  readonly spends: string | null
  readonly fields: readonly ChoiceField[]
  /** One whole choice. */
  readonly example: unknown
  /** Some choices, if they are no objects with fields. */
  readonly values?: readonly unknown[]
  readonly dependsOnState: boolean
  readonly needs: readonly string[]
}

export interface ListedBudget {
  readonly name: string
  readonly default: number
  readonly says: string
  readonly spentBy: readonly string[]
}

/** All that a model has, in any configuration. `quorate list MODEL --json` prints this. */
export interface ListedModel {
  readonly name: string
  readonly about: string
  readonly properties: readonly ListedProperty[]
  readonly budgets: readonly ListedBudget[]
  readonly actions: readonly ListedAction[]
}

export function describeModel(system: System): ListedModel {
  const variants = buildVariants(system)
  const actions = listActions(system, variants)
  const properties = listProperties(system, variants)
  return { name: system.name, about: system.about, properties, budgets: listBudgets(system, actions), actions }
}

function listProperties(system: System, variants: readonly ModelVariant[]): readonly ListedProperty[] {
  // An empty object parses to the default configuration.
  const unchecked = system.unpromised?.(system.config.parse({})) ?? []
  return findInVariants(variants, ({ properties }) => properties).map(({ all: [one], needs }) => ({
    name: one.name,
    kind: one.kind,
    says: one.says,
    onRequest: one.kind !== "sometimes" && unchecked.some(({ name }) => name === one.name),
    condition: system.needOf?.(one.name) ?? null,
    isNotice: isNotice(one),
    faultsStay: one.kind === "afterHealing" && one.faultsStay === true,
    needs,
  }))
}

function listActions(system: System, variants: readonly ModelVariant[]): readonly ListedAction[] {
  const isUsers = (name: string): boolean => isCustom(system) || addedActions(system).includes(name)
  // A model may keep an action although its settings leave it no choice, and such an action is not listed. A user's
  // actions always are.
  const found = findInVariants(variants, ({ model }) =>
    model.actions
      .map((one) => ({ ...one, examples: sampleChoices(one, model) }))
      .filter(({ name, examples }) => examples.length > 0 || isUsers(name)),
  )
  return found
    .map(({ all, needs }): ListedAction => {
      const [{ name, kind, spends = null, choices, examples }] = all
      const fields = collectFields(all.map((one) => one.examples))
      return {
        name,
        kind,
        spends,
        fields,
        example: examples[0],
        ...(!isRecord(examples[0]) && { values: examples.slice(0, 8) }),
        dependsOnState: typeof choices === "function",
        needs,
      }
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
}

function listBudgets({ config }: System, actions: readonly ListedAction[]): readonly ListedBudget[] {
  const shape = shapeOf(config)
  return keysAt(shape, ["budgets"]).map((name) => {
    const [{ default: standard = 0, description = "" } = {}] = shapesAt(shape, ["budgets", name])
    const spentBy = actions.filter(({ spends }) => spends === name).map((action) => action.name)
    return { name, default: Number(standard), says: description, spentBy }
  })
}
