import { checkProperties } from "../../engine/check-model.ts"
import { sameData } from "../../engine/data.ts"
import type { Model, Property, Step } from "../../engine/index.ts"
import { isPlainRecord } from "../../engine/intern.ts"
import { describeValue } from "../../engine/return-values.ts"
import { QuorateError } from "../../support/errors.ts"
import { differsOnInvented, guardRule, listReadFields, type RuleFunction } from "./guard-rule.ts"
import { reportCall, reportDifference, unlessContradicted, withSkippedProperties } from "./rule-decisions.ts"
import {
  type AppliedExtension,
  type ModuleSource,
  propertiesByName,
  type ReplaceableRule,
  type RuleFunctions,
  type RuleUsage,
  type System,
} from "./system.ts"

/** What a user adds to a system: the exports of `--module`, or the same in a test. */
export interface SystemExtension {
  readonly properties?: readonly Property<never>[] | undefined
  readonly rules?: object | undefined
  readonly source?: ModuleSource | undefined
  /** The flags of the first thread, in the other threads of a check. */
  readonly differenceFlags?: Uint8Array | undefined
}

/** Extends each system. A rule that one of them lacks is an error only when that system builds a model. */
export const extendSystems = (systems: readonly System[], extension: SystemExtension): readonly System[] =>
  systems.map((system) => extendSystem(system, extension))

/** A system whose models use the given rules, and which also checks the given properties. */
export function extendSystem(
  system: System,
  { properties = [], rules = {}, source, differenceFlags }: SystemExtension,
): System {
  checkExtension({ properties, rules })
  if (properties.length === 0 && Object.keys(rules).length === 0) return system
  const earlier = system.extension
  const allRules: RuleFunctions = { ...earlier?.rules, ...rules }
  const names = Object.keys(allRules)
  const base = earlier?.base ?? system
  const restated = restatedProperties({ base, rules: allRules })
  const extension: AppliedExtension = {
    base,
    properties: [...new Set([...(earlier?.properties ?? []), ...(properties as readonly Property<object>[])])],
    rules: allRules,
    usage: Object.fromEntries(names.map((name) => [name, { calls: 0, differences: 0 }])),
    differenceFlags: differenceFlags ?? new Uint8Array(new SharedArrayBuffer(names.length + restated.length)),
    source,
  }
  return {
    ...base,
    extension,
    ...partsWithRules(extension, names),
    needOf: (property) => (restated.includes(property) ? "the original rule" : base.needOf?.(property)),
  }
}

/** The same system and properties, but with the original of these rules, or of all. */
export function withoutRules(system: System, names: readonly string[] = replacedRules(system)): System {
  const { extension } = system
  if (extension === undefined) return system
  const kept = replacedRules(system).filter((name) => !names.includes(name))
  return { ...system, ...partsWithRules(extension, kept) }
}

/** Properties need the rules too: some count quorums, and some run a model of their own. */
function partsWithRules(extension: AppliedExtension, names: readonly string[]) {
  const { base, properties } = extension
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
      ...properties,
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

/** The restated properties that some run has skipped, in any thread. */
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

/** Fails with BAD_MODEL unless these are an array of properties and an object of functions. */
export function checkExtension({ properties = [], rules = {} }: SystemExtension): void {
  const stray = Array.isArray(properties) ? properties.findIndex((one) => typeof one?.kind !== "string") : -1
  if (stray >= 0)
    throw new QuorateError(
      "BAD_MODEL",
      `properties[${stray}] is ${describeValue(properties[stray])}, but not a property. Define it with always({ name, says, broken })`,
    )
  checkProperties(properties)
  if (!isPlainRecord(rules))
    throw new QuorateError(
      "BAD_MODEL",
      `rules is ${describeValue(rules)}; it must be an object with one function per rule`,
    )
  for (const [name, rule] of Object.entries(rules))
    if (typeof rule !== "function")
      throw new QuorateError(
        "BAD_MODEL",
        `rule ${name} is ${describeValue(rule)}; it must be a function, (input, original) => result`,
      )
}

function buildModel(extension: AppliedExtension, config: unknown, names: readonly string[]): Model<object> {
  checkNames(extension, config)
  const { base } = extension
  const plain = names.length === 0 ? base.model(config) : base.model(config, observeRules(extension, names))
  const maySkip = names.some((name) => listRestating(base.replaceableRules?.[name]).length > 0)
  const model = maySkip ? withSkippedProperties(plain, flagSkipped(extension)) : plain
  return { ...model, symmetry: { none: "your own properties and rules may treat some servers differently" } }
}

function checkNames({ base, rules, properties, source }: AppliedExtension, config: unknown): void {
  const valid = Object.keys(base.replaceableRules ?? {})
  const unknown = Object.keys(rules).find((name) => !valid.includes(name))
  if (unknown !== undefined) {
    const hint = valid.length === 0 ? "; it has none that can be replaced" : `; it has ${valid.join(", ")}`
    throw new QuorateError(
      "BAD_MODEL",
      `${source ? `${source.file} replaces the ` : ""}rule ${unknown}: the model ${base.name} has no such rule${hint}`,
    )
  }
  if (properties.length === 0) return
  const taken = propertiesByName(base, config).find(({ name }) => properties.some((own) => own.name === name))
  if (taken !== undefined)
    throw new QuorateError(
      "BAD_MODEL",
      `property ${taken.name}: the model ${base.name} has a property of that name. Rename yours`,
    )
}

const listRestating = (rule: ReplaceableRule | undefined): readonly string[] => [
  ...(rule?.restatedBy ?? []),
  ...(rule?.partlyRestatedBy ?? []),
]

const observeRules = (extension: AppliedExtension, names: readonly string[]): RuleFunctions =>
  Object.fromEntries(names.map((name) => [name, observeRule(extension, name)]))

/** A user's rule that counts its calls, and reports each result that differs from the original's. */
function observeRule({ base, rules, usage, differenceFlags }: AppliedExtension, name: string): RuleFunction {
  const counts = usage[name] as RuleUsage
  const index = Object.keys(rules).indexOf(name)
  const given = rules[name] as RuleFunction
  const guarded = guardRule(name, given)
  const definition = base.replaceableRules?.[name]
  const restating = listRestating(definition)
  return (input, original) => {
    const inputText = JSON.stringify(input)
    const result = guarded(inputText, original)
    const usual = original(input)
    counts.calls += 1
    const differs = !sameData(result, usual)
    reportCall({ rule: name, inputText, differs, differsOn: (other) => differsOnInvented(given, other, original) })
    if (!differs) return result
    counts.differences += 1
    differenceFlags[index] = 1
    reportDifference({
      rule: name,
      result,
      original: usual,
      contradicted: restating.filter((one) => definition?.contradicts?.(one, result as never, usual as never) ?? true),
      listInputs() {
        const shown = [...(definition?.keyInputs ?? []), ...listReadFields(given, input as object, usual)]
        return Object.fromEntries(Object.entries(input as object).filter(([field]) => shown.includes(field)))
      },
    })
    return result
  }
}
