import { checkProperties } from "../../engine/check-model.ts"
import { sameData } from "../../engine/data.ts"
import type { Model, Property } from "../../engine/index.ts"
import { explainNotPlain, isPlainRecord } from "../../engine/intern.ts"
import { describeValue } from "../../engine/return-values.ts"
import { QuorateError, shouldPropagate } from "../../support/errors.ts"
import {
  type AppliedExtension,
  type ModuleSource,
  propertiesByName,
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
  const extension: AppliedExtension = {
    base: earlier?.base ?? system,
    properties: [...new Set([...(earlier?.properties ?? []), ...(properties as readonly Property<object>[])])],
    rules: allRules,
    usage: Object.fromEntries(names.map((name) => [name, { calls: 0, differences: 0 }])),
    differenceFlags: differenceFlags ?? new Uint8Array(new SharedArrayBuffer(names.length)),
    source,
  }
  const { base } = extension
  const restated = restatedProperties(extension)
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
  const rules = Object.fromEntries(names.map((name) => [name, countRuleCalls(extension, name)]))
  const restated = restatedProperties(extension)
  const isRestated = ({ name }: Property<object>): boolean => restated.includes(name)
  return {
    model: (config) => buildModel(extension, config, names),
    properties: (config) => [...base.properties(config, rules).filter((one) => !isRestated(one)), ...properties],
    unpromised: (config) => [
      ...(base.unpromised?.(config, rules) ?? []),
      ...base.properties(config, rules).filter(isRestated),
    ],
  } satisfies Partial<System>
}

/** The names of the rules that a user has replaced. */
export const replacedRules = ({ extension }: System): readonly string[] => Object.keys(extension?.rules ?? {})

/** The names of the properties that only restate a replaced rule. */
export const restatedProperties = ({ base, rules }: AppliedExtension): readonly string[] => [
  ...new Set(Object.keys(rules).flatMap((name) => base.replaceableRules?.[name]?.restatedBy ?? [])),
]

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
  const rules = Object.fromEntries(names.map((name) => [name, countRuleCalls(extension, name)]))
  const model = names.length === 0 ? extension.base.model(config) : extension.base.model(config, rules)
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

function countRuleCalls({ rules, usage, differenceFlags }: AppliedExtension, name: string): RuleFunction {
  const counts = usage[name] as RuleUsage
  const index = Object.keys(rules).indexOf(name)
  return guardRule(name, rules[name] as RuleFunction, (differs) => {
    counts.calls += 1
    if (!differs) return
    counts.differences += 1
    differenceFlags[index] = 1
  })
}

type RuleFunction = (input: unknown, original: (input: unknown) => unknown) => unknown

/** Results that are kept to detect an impure function. One that is impure shows it long before this limit. */
const resultsMax = 10_000

/**
 * Wraps a user's rule for one model. The engines cache results and replay steps, so a verdict is true only if the function is pure.
 * Fails with BAD_MODEL if it throws, changes its argument, or returns two results for one input. The model validates the result.
 */
function guardRule(name: string, rule: RuleFunction, onCall: (differs: boolean) => void): RuleFunction {
  const results = new Map<string, string>()
  return (input, original) => {
    const inputText = JSON.stringify(input)
    const fail = (problem: string, cause?: unknown): QuorateError =>
      new QuorateError("BAD_MODEL", `rule ${name}: ${problem}. Its input was ${inputText}`, { cause })
    // Outside strict mode, a write to a frozen object is ignored without an error. So the rule gets a copy, which is compared.
    const copy: unknown = JSON.parse(inputText)
    let result: unknown
    try {
      result = rule(copy, (given = copy) => original(given))
    } catch (cause) {
      if (shouldPropagate(cause)) throw cause
      throw fail(`it threw ${String(cause)}`, cause)
    }
    if (explainNotPlain(copy, "input") !== null || JSON.stringify(copy) !== inputText)
      throw fail("it changed its argument. Change a copy instead, for example with toSorted() or { ...input }")
    // The rejection of an async rule would otherwise end the process before the message is printed.
    if (result instanceof Promise) result.catch(() => {})
    if (explainNotPlain(result, "result") !== null)
      throw fail(`it returned ${describeValue(result)}, which is not a valid decision`)
    const resultText = JSON.stringify(result)
    const earlier = results.get(inputText) ?? resultText
    if (earlier !== resultText)
      throw fail(
        `it returned ${earlier} and then ${resultText} for the same input. A rule may depend only on its input`,
      )
    if (results.size < resultsMax) results.set(inputText, resultText)
    onCall(!sameData(result, original(input)))
    return result
  }
}
