// The settings of a served cluster's brokers, topics and groups, and the lookup of their effective values.

import {
  familyOf,
  loadCatalogue,
  loadTable,
  type SettingDefinition,
  type SettingScope,
} from "../../src/deployment/kafka-settings/catalogue.ts"
import { cached } from "../../src/support/collections.ts"
import type { MinorReleaseNumber } from "./releases.ts"

/** The broker settings that have an effect. All others are only checked, stored and described. */
export const effectiveSettings = [
  "auto.create.topics.enable",
  "auto.leader.rebalance.enable",
  "broker.session.timeout.ms",
  "default.replication.factor",
  "delete.topic.enable",
  "group.consumer.heartbeat.interval.ms",
  "group.consumer.max.heartbeat.interval.ms",
  "group.consumer.max.session.timeout.ms",
  "group.consumer.min.heartbeat.interval.ms",
  "group.consumer.min.session.timeout.ms",
  "group.consumer.session.timeout.ms",
  "group.initial.rebalance.delay.ms",
  "group.max.session.timeout.ms",
  "group.min.session.timeout.ms",
  "leader.imbalance.check.interval.seconds",
  "log.cleaner.backoff.ms",
  "log.cleaner.delete.retention.ms",
  "log.cleaner.enable",
  "log.cleaner.max.compaction.lag.ms",
  "log.cleaner.min.cleanable.ratio",
  "log.cleaner.min.compaction.lag.ms",
  "log.cleanup.policy",
  "log.message.timestamp.after.max.ms",
  "log.message.timestamp.before.max.ms",
  "log.message.timestamp.difference.max.ms",
  "log.message.timestamp.type",
  "log.retention.bytes",
  "log.retention.check.interval.ms",
  "log.retention.hours",
  "log.retention.minutes",
  "log.retention.ms",
  "log.roll.hours",
  "log.roll.ms",
  "log.segment.bytes",
  "max.connections",
  "max.request.partition.size.limit",
  "message.max.bytes",
  "min.insync.replicas",
  "num.partitions",
  "offset.metadata.max.bytes",
  "offsets.retention.check.interval.ms",
  "offsets.retention.minutes",
  "offsets.topic.replication.factor",
  "producer.id.expiration.check.interval.ms",
  "producer.id.expiration.ms",
  "replica.lag.time.max.ms",
  "transaction.max.timeout.ms",
  "transaction.state.log.min.isr",
  "transaction.state.log.replication.factor",
  "unclean.leader.election.enable",
  "unclean.leader.election.interval.ms",
] as const

export type BrokerSetting = (typeof effectiveSettings)[number]

/** The values that are set for one broker, topic or group. */
export type SettingOverrides = ReadonlyMap<string, string>

/** The numbers of Kafka's `ConfigSource`. */
export const sources = { topic: 1, broker: 2, cluster: 3, static: 4, fallback: 5, metrics: 7, group: 8 }

/** A value, and where it is set. */
export interface SourcedValue {
  readonly name: string
  readonly value: string
  readonly source: number
}

/** The name of the broker resource that holds the dynamic defaults of all brokers. */
export const allBrokers = ""

const none: SettingOverrides = new Map()
const units: Readonly<Record<string, number>> = { minutes: 60_000, hours: 3_600_000 }

/** The static and dynamic settings of a cluster, with Kafka's order of precedence. */
export class ServedSettings {
  readonly release: MinorReleaseNumber
  readonly static: SettingOverrides
  readonly #dynamic: Record<SettingScope, Map<string, SettingOverrides>> = {
    broker: new Map(),
    topic: new Map(),
    group: new Map(),
    metrics: new Map(),
  }
  /**
   * A cache for `defaultOf`, because each write reads several defaults. The name alone is the key, because no name has
   * different defaults in two kinds of resources.
   */
  readonly #defaults = new Map<string, string>()
  #size = 0
  #version = 0

  constructor(release: MinorReleaseNumber, fixed: SettingOverrides) {
    this.release = release
    this.static = fixed
  }

  /** About the bytes that the dynamic settings take. */
  get size(): number {
    return this.#size
  }

  /** Grows with each change, so that readers know when a value that they have derived is out of date. */
  get version(): number {
    return this.#version
  }

  text(name: BrokerSetting): string {
    return this.defaultOf("broker", name)
  }

  number(name: BrokerSetting): number {
    return Number(this.text(name))
  }

  flag(name: BrokerSetting): boolean {
    return isTrue(this.text(name))
  }

  ofTopic(topic: string, name: string): string {
    return this.overrides("topic", topic).get(name)?.trim() ?? this.defaultOf("topic", name)
  }

  ofGroup(group: string, name: "consumer.session.timeout.ms" | "consumer.heartbeat.interval.ms"): number {
    return Number(this.overrides("group", group).get(name) ?? this.defaultOf("group", name))
  }

  /**
   * The value for a resource that has no override. If the release lacks the setting, the default is that of the first
   * release that has it.
   */
  defaultOf(kind: SettingScope, name: string): string {
    return cached(this.#defaults, name, () => {
      const setting = this.catalogue(kind).get(name) ?? loadTable(kind).find((one) => one.name === name)
      return (this.inherited(setting?.synonym ?? name)?.value ?? setting?.fallback ?? "").trim()
    })
  }

  catalogue(kind: SettingScope): ReadonlyMap<string, SettingDefinition> {
    return loadCatalogue(kind, this.release)
  }

  /** The resources that have overrides. */
  resources(kind: SettingScope): readonly string[] {
    return [...this.#dynamic[kind].keys()]
  }

  overrides(kind: SettingScope, resource: string): SettingOverrides {
    return this.#dynamic[kind].get(resource) ?? none
  }

  replace(kind: SettingScope, resource: string, overrides = none): void {
    this.#version += 1
    this.#size += sizeOf(resource, overrides) - sizeOf(resource, this.overrides(kind, resource))
    if (overrides.size === 0) this.#dynamic[kind].delete(resource)
    else this.#dynamic[kind].set(resource, overrides)
    if (kind === "broker") this.#defaults.clear()
  }

  /**
   * All values of a broker setting, in their order of precedence. Its family includes its synonyms, such as
   * `log.retention.hours`.
   */
  layers(setting: string, broker = allBrokers): readonly SourcedValue[] {
    const layer = (source: number, valueAt: (name: string) => string | null | undefined): readonly SourcedValue[] =>
      familyOf(setting).flatMap((name) => {
        const value = valueAt(name)
        return typeof value === "string" ? { name, value, source } : []
      })
    return [
      ...(broker === allBrokers ? [] : layer(sources.broker, (name) => this.overrides("broker", broker).get(name))),
      ...layer(sources.cluster, (name) => this.overrides("broker", allBrokers).get(name)),
      ...layer(sources.static, (name) => this.static.get(name)),
      ...layer(sources.fallback, (name) => this.catalogue("broker").get(name)?.fallback),
    ]
  }

  /** The value that a topic or a group inherits from a broker setting, in the unit of that setting. */
  inherited(setting: string, broker = allBrokers): SourcedValue | undefined {
    const [first] = this.layers(setting, broker)
    if (first === undefined) return undefined
    if (setting === "log.retention.ms" && Number(first.value) < 0) return { ...first, value: "-1" }
    const unit = first.name !== setting && units[first.name.replace(/.*\./, "")]
    return unit ? { ...first, value: `${Number(first.value) * unit}` } : first
  }
}

const sizeOf = (resource: string, overrides: SettingOverrides): number =>
  [...overrides].reduce((sum, [name, value]) => sum + 100 + resource.length + name.length + value.length, 0)

export const isTrue = (text: string): boolean => text.trim().toLowerCase() === "true"
