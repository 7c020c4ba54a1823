/**
 * The types that connect the name of a built-in model, such as `"kraft"`, to its state, its steps and its
 * configuration, so that a user's tests are checked by the compiler.
 */
import type * as z from "zod"
import type { Action, Model, Property, Step, Violation } from "../engine/index.ts"
import type { Scenario } from "../formats/spec/scenario.ts"
import type { compactionConfig } from "../model/compaction/config.ts"
import type { compaction } from "../model/compaction/model.ts"
import type { groupsConfig } from "../model/groups/config.ts"
import type { exactlyOnceConfig } from "../model/groups/exactly-once/config.ts"
import type { exactlyOnce } from "../model/groups/exactly-once/model.ts"
import type { consumerGroups } from "../model/groups/model.ts"
import type { ExtendedRules, Rules } from "../model/rules.ts"
import type { oneLogConfig } from "../model/transactions/one-log/config.ts"
import type { oneLogCluster } from "../model/transactions/one-log/model.ts"
import type { ClusterChoices } from "./generated/cluster-choices.ts"
import type { KraftChoices } from "./generated/kraft-choices.ts"
import type { BundledScenarios } from "./generated/scenarios.ts"
import type { RealSettings } from "./generated/settings.ts"
import type { UnusedSettings } from "./generated/unused-settings.ts"
import type { ZooKeeperChoices } from "./generated/zookeeper-choices.ts"
import type { cluster, clusterConfig, kraftCluster, kraftClusterConfig, zooKeeper, zooKeeperConfig } from "./models.ts"

type StepAmong<Choices> = {
  [Name in keyof Choices & string]: { readonly action: Name; readonly choice: Readonly<Choices[Name]> }
}[keyof Choices & string]

interface TypedModels {
  kraft: { config: typeof kraftClusterConfig; build: typeof kraftCluster; step: StepAmong<KraftChoices> }
  cluster: { config: typeof clusterConfig; build: typeof cluster; step: StepAmong<ClusterChoices> }
  zookeeper: { config: typeof zooKeeperConfig; build: typeof zooKeeper; step: StepAmong<ZooKeeperChoices> }
  transactions: { config: typeof oneLogConfig; build: typeof oneLogCluster; step: Step }
  "consumer-groups": { config: typeof groupsConfig; build: typeof consumerGroups; step: Step }
  "exactly-once": { config: typeof exactlyOnceConfig; build: typeof exactlyOnce; step: Step }
  compaction: { config: typeof compactionConfig; build: typeof compaction; step: Step }
}

/** The name of a built-in model, as `quorate list` shows it. */
export type ModelName = BundledScenarios[keyof BundledScenarios] | `${string}/published/${string}`

/** The state of a built-in model: `StateOf<"kraft">`. */
export type StateOf<Name extends ModelName> = Name extends keyof TypedModels
  ? ReturnType<TypedModels[Name]["build"]>["initial"]
  : object

/** A step of a built-in model. Comparing its `action` narrows its `choice`. */
export type StepOf<Name extends ModelName> = Name extends keyof TypedModels ? TypedModels[Name]["step"] : Step

/** What a scenario may have under `config`, with Kafka's and ZooKeeper's own keys. */
export type ConfigOf<Name extends ModelName> = Name extends keyof TypedModels
  ? Written<z.input<TypedModels[Name]["config"]>, Name>
  : Readonly<Record<string, unknown>>

/**
 * Adds the short forms of scenario files: one item for a list, names for a map, `true` for "on", and 1 for "1". `Path` is the
 * model's name and the dotted path so far, by which `RealSettings` adds Kafka's own keys, such as `min.insync.replicas`.
 */
type Written<Value, Path extends string> = Value extends readonly (infer Item)[]
  ? readonly Written<Item, Path>[] | Written<Exclude<Item, object>, Path>
  : Value extends object
    ? string extends keyof Value
      ? Readonly<Record<string, Written<Value[keyof Value], `${Path}.*`>>> | readonly string[]
      : WrittenSection<Value, Path, Path extends keyof RealSettings ? RealSettings[Path] : unknown> & UnusedIn<Path>
    : Value | (Value extends "on" | "off" ? boolean : Value extends `${infer N extends number}` ? N : never)

/** The settings that a cluster accepts without using them. */
type UnusedIn<Path> = Path extends `${"kraft" | "cluster"}.kafka`
  ? Readonly<UnusedSettings["kafka"]>
  : Path extends `${"kraft" | "cluster"}.kafka.topics.*`
    ? Readonly<UnusedSettings["topic"]>
    : unknown

type WrittenSection<Section, Path extends string, Real> = {
  readonly [Key in keyof Section]: Written<Section[Key], `${Path}.${Key & string}`> | Real[Key & keyof Real]
} & { readonly [Key in keyof Real as Exclude<Key, keyof Section>]: Real[Key] }

/** A model whose action names and choices the compiler knows. Any `Model` fits, with untyped steps. */
export interface TypedModel<S extends object, T extends Step = Step> extends Model<S> {
  /** Only carries the type. It has no value. */
  readonly stepType?: T
}

/** A scenario whose states and steps the compiler knows. */
export interface TypedScenario<S extends object, T extends Step = Step>
  extends Omit<Scenario, "model" | "properties" | "allProperties"> {
  readonly model: TypedModel<S, T>
  readonly properties: readonly Property<S>[]
  readonly allProperties: readonly Property<S>[]
}

/** A report or a run whose violation has typed steps. */
export type WithSteps<Result, T extends Step> = Omit<Result, "violation"> & {
  readonly violation?: Omit<Violation, "steps"> & { readonly steps: readonly T[] }
}

/** The exports of a module with its own state, as other functions than `defineScenario` take them. */
export interface ExtensionOptions<Own> {
  readonly state?: Own
  readonly actions?: readonly Pick<Action<never>, "name" | "kind">[]
  /** The replaced rules. */
  readonly rules?: NoInfer<[Own] extends [never] ? Rules : ExtendedRules<Own>>
}

/** The model of a scenario, which tells a simulation of that scenario the types of its events and states. */
export interface NamedModel<Name> {
  readonly name: string
  /** Only carries the type. It has no value. */
  readonly modelName?: Name
}
