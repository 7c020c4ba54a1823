import type { Extended } from "../engine/extend-model.ts"
import type { Action, Property } from "../engine/index.ts"
import { keepValues } from "../formats/spec/chosen.ts"
import type { ClusterSource } from "../formats/spec/cluster-source.ts"
import { extendSystems } from "../formats/spec/extension.ts"
import { findScenario } from "../formats/spec/find-scenario.ts"
import { describeContradiction, normaliseOverrides } from "../formats/spec/normalise-overrides.ts"
import { OverrideError } from "../formats/spec/override-error.ts"
import type { Override } from "../formats/spec/overrides.ts"
import { withValue } from "../formats/spec/profiled-config.ts"
import { buildScenario, type RunSettings, type Scenario } from "../formats/spec/scenario.ts"
import { toOverrides } from "../formats/spec/variations.ts"
import { isBundledScenario } from "../formats/spec/written-values.ts"
import type { FirstLeader } from "../incidents/read/description.ts"
import { withBrokerIds } from "../incidents/resolve/cluster.ts"
import { planLeader } from "../incidents/resolve/leader.ts"
import type { ExtendedRules, Rules } from "../model/rules.ts"
import { isRecord } from "../support/collections.ts"
import { QuorateError } from "../support/errors.ts"
import { packageRoot } from "../support/package-root.ts"
import { type DataPath, formatPath } from "../support/problem.ts"
import { partAt } from "../support/validate.ts"
import { createDocument, readDocument } from "../support/yaml/document.ts"
import { type AnyDefinition, checkKeys, extendsScenario, type FileKeys, readCluster } from "./definition.ts"
import type { BundledScenarios } from "./generated/scenarios.ts"
import { systems } from "./models.ts"
import type { ConfigOf, ModelName, NamedModel, StateOf, StepOf, TypedScenario } from "./types.ts"

/** The keys of a scenario file, with your own properties and rules. */
export interface ScenarioDefinition<Name extends ModelName> extends Omit<FileKeys, "model" | "config" | "properties"> {
  /** The files or folders of a real cluster, as `survive` takes them. `config` overrides them. */
  readonly cluster?: string | readonly string[]
  /** The broker or server that leads at the start, or a broker for each topic. */
  readonly leader?: FirstLeader
  /** What differs from the model's defaults. With `extends`, each value is applied as `--set` applies it. */
  readonly config?: ConfigOf<Name>
  /** Your own properties, and the names of built-in ones. Without a name, the usual ones are checked too; "none" omits them. */
  readonly properties?: "all" | readonly (string | Property<StateOf<Name>>)[]
  /** Functions that replace decisions of the protocol. */
  readonly rules?: Rules
}

/** A definition with your own state and actions, which your rules and properties can read. */
export interface ExtendedScenarioDefinition<Name extends ModelName, Own>
  extends Omit<ScenarioDefinition<Name>, "properties" | "rules"> {
  readonly actions?: readonly Action<Extended<StateOf<Name>, Own>>[]
  readonly properties?: "all" | readonly (string | Property<Extended<StateOf<Name>, Own>>)[]
  readonly rules?: ExtendedRules<Own>
}

/** A bundled scenario and a cluster's files tell their model. A scenario file of your own needs `model` beside it. */
type ScenarioSource<Name, Base> =
  | { readonly model: Name; readonly extends?: string }
  | { readonly model?: undefined; readonly extends: Base }
  | { readonly model?: undefined; readonly cluster: string | readonly string[] }

type BaseName = keyof BundledScenarios | "recommended"

type ModelOf<Name extends ModelName, Base extends BaseName> = [Name] extends [never]
  ? [Base] extends [never]
    ? "kraft" | "cluster"
    : (BundledScenarios & { readonly recommended: "kraft" })[Base]
  : Name

type DefinitionOf<Name extends ModelName, Own> = [Own] extends [never]
  ? ScenarioDefinition<Name>
  : ExtendedScenarioDefinition<Name, Own>

/** The compiler does not know the names of added actions, so such a scenario has untyped steps. */
type ScenarioOf<Name extends ModelName, Own> = [Own] extends [never]
  ? TypedScenario<StateOf<Name>, StepOf<Name>>
  : TypedScenario<Extended<StateOf<Name>, Own>>

/**
 * Builds a scenario in code, from scratch (`model`), from safe settings or another scenario (`extends`), or from the files of a
 * real cluster (`cluster`).
 *
 * @example
 * const scenario = defineScenario({ extends: "recommended", config: { kafka: { brokers: 4 } }, properties: [mine] })
 */
export function defineScenario<
  Name extends ModelName = never,
  Base extends BaseName = never,
  Own extends object = never,
>(
  definition: ScenarioSource<Name, Base> & { readonly state?: Own } & NoInfer<DefinitionOf<ModelOf<Name, Base>, Own>>,
): ScenarioOf<ModelOf<Name, Base>, Own> & { readonly model: NamedModel<ModelOf<Name, Base>> }
export function defineScenario(definition: object): unknown {
  return buildDefinition("defineScenario", definition)
}

/** By the configuration of a scenario: the definition that it was built from. A copy of the scenario keeps that configuration. */
export const definitions = new WeakMap<object, AnyDefinition>()

/** `read` is for a definition whose cluster's files were read already. */
export function buildDefinition(caller: string, given: unknown, read?: ClusterSource): Scenario {
  const { data: definition, source = read } = readCluster(caller, checkKeys(caller, given))
  const { properties = [], rules, state, actions, leader, ...keys } = definition
  const listed = [properties].flat()
  const names = listed.filter((one) => typeof one === "string")
  const extended = extendSystems(systems, {
    properties: listed.filter((one) => typeof one !== "string"),
    rules,
    state,
    actions,
  })
  const named = names.length === 0 ? keys : { ...keys, properties: names.filter((name) => name !== "none") }
  const system = isRecord(keys.config) && systems.find(({ name }) => name === keys.model && isKafkaModel(name))
  const asGiven = createDocument(definition, caller)
  // If the configuration lists the ids of its brokers, `withBrokerIds` adds their number.
  const written = system
    ? { ...named, config: withBrokerIds(asGiven, system, keys.config as Record<string, unknown>) }
    : named
  const document = { ...createDocument({ about: "A scenario in code", ...written }, caller), source }
  const build = (more: readonly Override[]): Scenario =>
    extendsScenario(keys) ? extendScenario(caller, written, extended, more) : buildScenario(document, extended, more)
  // The overrides that make `leader` lead depend on the complete configuration, so the scenario is first built without them.
  const first = build([])
  const isChosen = (path: DataPath): boolean => partAt(keys.config, path) !== undefined
  const ofLeader = planLeader({ leader, document: asGiven }, { config: first.config, isChosen })
  const scenario = ofLeader.length === 0 ? first : build(ofLeader)
  checkRunSettings(caller, keys.run ?? {}, scenario)
  definitions.set(scenario.config as object, definition)
  return scenario
}

const isKafkaModel = (name: string): boolean => name === "kraft" || name === "cluster"

function extendScenario(
  caller: string,
  { extends: name = "", config = {}, ...keys }: AnyDefinition,
  extended: typeof systems,
  more: readonly Override[],
): Scenario {
  const badDefinition = (message: string): QuorateError => new QuorateError("BAD_SPEC", `${caller}: ${message}`)
  const { path } = findScenario(name)
  const base = readDocument(path).data as FileKeys
  if (keys.model !== undefined && keys.model !== base.model)
    throw badDefinition(`model: expected ${base.model}, which is the model of ${name}, found ${keys.model}`)
  if (!isRecord(config)) throw badDefinition("config: expected an object")
  const merged = { ...base, ...keys, ...(isRecord(keys.run) && { run: { ...base.run, ...keys.run } }) }
  // `otherBudgets` sets every budget that this definition does not name, so the budgets of the base scenario are dropped.
  const data = keys.otherBudgets === undefined ? merged : withValue(merged, ["config", "budgets"], undefined)
  const defaults = extended.find((system) => system.name === base.model)?.config.parse({}) as object
  const overrides = flattenToOverrides(config, { ...defaults, ...base.config }, [])
  try {
    const scenario = buildScenario(createDocument(data, caller), extended, [...overrides, ...more])
    // The keys of an object have no order, so none may undo another.
    const [replaced] = normaliseOverrides(scenario.system, scenario.config, overrides).replaced
    if (replaced !== undefined) throw badDefinition(`config.${describeContradiction(replaced)}`)
    // The user has not written the values of a bundled scenario, so only the overrides from this definition count as chosen.
    if (!isBundledScenario(path, packageRoot)) return scenario
    return { ...scenario, chosen: keepValues(scenario.chosen, ({ isOverride }) => isOverride) }
  } catch (error) {
    if (!(error instanceof OverrideError)) throw error
    throw new QuorateError(error.code, error.messageWith(`${caller}: config.`))
  }
}

/** One override per value, so that the alternatives under `vary` cannot replace it. `transactions: {}` is a value too. */
function flattenToOverrides(value: unknown, base: object, path: DataPath): readonly Override[] {
  if (value === undefined) return []
  if (isRecord(value) && (Object.keys(value).length > 0 || partAt(base, path) !== undefined))
    return Object.entries(value).flatMap(([key, part]) => flattenToOverrides(part, base, [...path, key]))
  return toOverrides({ [formatPath(path)]: value })
}

function checkRunSettings(caller: string, given: RunSettings, { run: { engine = "random" } }: Scenario): void {
  const ofOtherEngine: readonly (keyof RunSettings)[] =
    engine === "random" ? ["maxStates"] : ["runs", "seed", "strategy"]
  const unused = ofOtherEngine.find((key) => given[key] !== undefined)
  if (unused !== undefined)
    throw new QuorateError("BAD_SPEC", `${caller}: run.${unused} has no effect with run.engine: ${engine}`)
}
