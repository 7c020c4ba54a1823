/**
 * Applies a user's extension to a system: their own properties, state and actions, and functions that replace rules of
 * the model. The result is again a `System`, so the commands need not know about extensions.
 *
 * Some built-in properties only restate a rule, so any different rule would violate them. If a user replaces that rule,
 * such a property is checked in a run only until the user's rule has decided against it. `differenceFlags` is memory
 * that the threads of a check share, in which they record that a rule has differed or a property was skipped.
 */
import { extendModel, type ModelExtension } from "../../engine/extend-model.ts"
import type { Action, Model, Property, Step } from "../../engine/index.ts"
import { checkExtension, checkNames } from "./check-extension.ts"
import { customOrigin, isCustom } from "./model-origin.ts"
import { listRestating, observeRules } from "./observe-rules.ts"
import type { SettingValues } from "./own-settings.ts"
import { unlessContradicted, withSkippedProperties } from "./rule-decisions.ts"
import type { AppliedExtension, RuleFunctions, System, SystemExtension } from "./system.ts"

/** Extends each system. A rule that one of them lacks is an error only when that system builds a model. */
export function extendSystems(systems: readonly System[], extension: SystemExtension): readonly System[] {
  const own = extension.model === undefined ? [] : [customOrigin(extension.model, extension.settings).system]
  return [...systems, ...own].map((system) => extendSystem(system, extension))
}

/** A system whose models have the given rules, state and actions, and which also checks the given properties. */
export function extendSystem(
  system: System,
  { properties = [], settings, rules = {}, state, actions = [], source, differenceFlags }: SystemExtension,
): System {
  checkExtension({ properties, rules, state, actions })
  const adds = state !== undefined || actions.length > 0
  if (properties.length === 0 && Object.keys(rules).length === 0 && !adds && source === undefined) return system
  const earlier = system.extension
  const allRules: RuleFunctions = { ...earlier?.rules, ...rules }
  const names = Object.keys(allRules)
  const base = earlier?.base ?? system
  const restated = restatedProperties({ base, rules: allRules })
  const extension: AppliedExtension = {
    base,
    properties: [...new Set([...(earlier?.properties ?? []), ...(properties as readonly Property<object>[])])],
    settings: isCustom(base) ? settings : undefined,
    rules: allRules,
    added: adds ? mergeAdded(earlier?.added, state, actions) : earlier?.added,
    usage: Object.fromEntries(names.map((name) => [name, { calls: 0, differences: 0 }])),
    differenceFlags: differenceFlags ?? new Uint8Array(new SharedArrayBuffer(names.length + restated.length)),
    source,
  }
  return {
    ...base,
    extension,
    ...partsWithRules(extension, names),
    needOf: (property) => (restated.includes(property) ? "the original rule" : base.needOf?.(property)),
    // The search over the quorum is restricted to `actions`. The user's actions join them, because a replaced rule of
    // the quorum may wait for one.
    quorum(config) {
      const setup = base.quorum?.(config)
      return setup?.actions ? { ...setup, actions: [...setup.actions, ...addedActions({ extension })] } : setup
    },
  }
}

const mergeAdded = (
  earlier: ModelExtension | undefined,
  state: object | undefined,
  actions: readonly object[],
): ModelExtension => ({
  state: structuredClone({ ...earlier?.state, ...state }),
  actions: [...(earlier?.actions ?? []), ...(actions as readonly Action<object>[])],
})

/** The names of the actions that a user has added. */
export const addedActions = ({ extension }: Pick<System, "extension">): readonly string[] =>
  extension?.added?.actions.map(({ name }) => name) ?? []

/** The same system and properties, in which the named rules are the original ones again. By default all are. */
export function withoutRules(system: System, names: readonly string[] = replacedRules(system)): System {
  const { extension } = system
  if (extension === undefined) return system
  const kept = replacedRules(system).filter((name) => !names.includes(name))
  return { ...system, ...partsWithRules(extension, kept) }
}

/**
 * The functions of a system that build its model and its properties, with the named rules replaced. Properties get the
 * rules too, because some count quorums, and some run a model of their own. A restated property moves from `properties`
 * to `unpromised`, and gets a conditional form.
 */
function partsWithRules(extension: AppliedExtension, names: readonly string[]) {
  const { base, properties, settings } = extension
  const rules = observeRules(extension, names)
  const restated = restatedProperties(extension)
  const partly = names.flatMap((name) => base.replaceableRules?.[name]?.partlyRestatedBy ?? [])
  const isRestated = ({ name }: Property<object>): boolean => restated.includes(name)
  const untilContradicted = (config: unknown, property: Property<object>): Property<object> =>
    unlessContradicted(property, () => base.model(config, rules), flagSkipped(extension))

  /** Adds the part that restates the original rule, for the runs in which no rule has decided against it. */
  function withRestatedPart(config: unknown, rest: Property<object>): Property<object> {
    const whole = partly.includes(rest.name)
      ? base.properties(config).find(({ name }) => name === rest.name)
      : undefined
    const part = whole && untilContradicted(config, whole)
    if (part?.kind !== "alwaysNext" || rest.kind !== "alwaysNext") return rest
    return {
      ...rest,
      broken: (before: object, after: object, step: Step) =>
        rest.broken(before, after, step) ?? part.broken(before, after, step),
    }
  }

  return {
    model: (config) => buildModel(extension, config, names),
    properties: (config) => [
      ...base
        .properties(config, rules)
        .filter((one) => !isRestated(one))
        .map((one) => withRestatedPart(config, one)),
      ...(settings?.build(config as SettingValues).properties ?? properties),
    ],
    unpromised: (config) => [
      ...(base.unpromised?.(config, rules) ?? []),
      ...base.properties(config, rules).filter(isRestated),
    ],
    conditional: (config) =>
      [...base.properties(config, rules).filter(isRestated), ...(base.conditional?.(config, rules) ?? [])].map((one) =>
        isRestated(one) ? { ...untilContradicted(config, one), isConditional: true } : one,
      ),
  } satisfies Partial<System>
}

/** The names of the rules that a user has replaced. */
export const replacedRules = ({ extension }: System): readonly string[] => Object.keys(extension?.rules ?? {})

/** The names of the properties that only restate a replaced rule. */
const restatedProperties = ({ base, rules }: Pick<AppliedExtension, "base" | "rules">): readonly string[] => [
  ...new Set(Object.keys(rules).flatMap((name) => base.replaceableRules?.[name]?.restatedBy ?? [])),
]

/**
 * The restated properties that some run has skipped, in any thread. `inShards` has those that other shards have
 * reported.
 */
export function listContradictedProperties({ extension }: System, inShards: readonly string[] = []): readonly string[] {
  if (extension === undefined) return []
  const flags = extension.differenceFlags.subarray(Object.keys(extension.rules).length)
  return restatedProperties(extension).filter((name, index) => flags[index] === 1 || inShards.includes(name))
}

function flagSkipped(extension: AppliedExtension): (property: string) => void {
  const restated = restatedProperties(extension)
  const flags = extension.differenceFlags.subarray(Object.keys(extension.rules).length)
  return (property) => {
    if (restated.includes(property)) flags[restated.indexOf(property)] = 1
  }
}

function buildModel(extension: AppliedExtension, config: unknown, names: readonly string[]): Model<object> {
  checkNames(extension, config)
  const { base, added } = extension
  const isUnchanged = names.length === 0 && added === undefined
  const built = isUnchanged ? base.model(config) : base.model(config, observeRules(extension, names))
  // A model with replaceable rules adds the extension itself.
  const plain = added && base.replaceableRules === undefined ? extendModel(built, added) : built
  // A user's own model keeps its `symmetry`, because its author knows which servers are interchangeable.
  if (isUnchanged && isCustom(base)) return plain
  const maySkip = names.some((name) => listRestating(base.replaceableRules?.[name]).length > 0)
  const model = maySkip ? withSkippedProperties(plain, flagSkipped(extension)) : plain
  return {
    ...model,
    // Without `components`, the engine makes trial runs to choose how to split the state. Those would count as calls of
    // a replaced rule.
    ...(names.length > 0 && { components: model.components ?? {} }),
    ...(added && model.story && { story: { ...model.story, addedActions: addedActions({ extension }) } }),
    symmetry: { none: "your own properties and rules may treat some servers differently" },
  }
}
