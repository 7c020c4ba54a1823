// Builds the entries of a DescribeConfigs response, with their sources and synonyms.

import {
  baseName,
  type SettingDefinition,
  type SettingScope,
} from "../../../src/deployment/kafka-settings/catalogue.ts"
import { normalizeValue, splitList, types } from "../../../src/deployment/kafka-settings/values.ts"
import { allBrokers, type ServedSettings, type SettingOverrides, type SourcedValue, sources } from "../settings.ts"

/** An entry of a DescribeConfigs response. */
export interface DescribedSetting {
  readonly name: string
  readonly value: string | null
  readonly readOnly: boolean
  readonly configSource: number
  readonly isSensitive: boolean
  readonly configType: number
  readonly synonyms: readonly (Omit<SourcedValue, "value"> & Pick<DescribedSetting, "value">)[]
}

/** The settings of a topic, a group or a subscription, as a broker sees them. */
export function describeResource(
  settings: ServedSettings,
  kind: SettingScope,
  resource: string,
  broker: string,
): readonly DescribedSetting[] {
  const overrides = settings.overrides(kind, resource)
  // Before 4.0, a subscription shows only what was set, as plain text.
  if (kind === "metrics" && settings.release < 400)
    return [...overrides].map(([name, value]) => ({
      ...describeSetting(name, undefined, value, []),
      value,
      isSensitive: false,
      configSource: sources.metrics,
    }))
  const shown = [...settings.catalogue(kind).values()].filter(
    ({ name, isInternal, synonym = "" }) => !isInternal || overrides.has(name) || settings.static.has(synonym),
  )
  return shown.map((setting) => {
    const { name, synonym, fallback } = setting
    const value = formatValue(
      settings,
      setting,
      overrides.get(name) ?? (synonym ? settings.inherited(synonym, broker)?.value : fallback),
    )
    const own = overrides.has(name) ? [{ name, value, source: sources[kind] }] : []
    const last = kind === "group" && fallback !== null ? [{ name, value: fallback, source: sources.fallback }] : []
    return describeSetting(name, setting, value, [...own, ...(synonym ? synonymsOf(settings, synonym, broker) : last)])
  })
}

/**
 * The settings of one broker, or the dynamic defaults of all. `identity` has the static settings in which brokers
 * differ.
 */
export function describeBroker(
  settings: ServedSettings,
  broker: string,
  identity: SettingOverrides,
): readonly DescribedSetting[] {
  const catalogue = settings.catalogue("broker")
  const listed = [...catalogue.values()].filter(({ isInternal }) => !isInternal).map(({ name }) => name)
  const own =
    broker === allBrokers ? [] : [...listed, ...settings.static.keys(), ...settings.overrides("broker", broker).keys()]
  return [...new Set([...own, ...settings.overrides("broker", allBrokers).keys()])].map((name) => {
    const setting = catalogue.get(baseName(name))
    const fixed = identity.get(name)
    const all = synonymsOf(settings, name, broker).filter(
      ({ source }) => broker !== allBrokers || source === sources.cluster,
    )
    const synonyms =
      fixed === undefined
        ? all
        : [{ name, value: fixed, source: sources.static }, ...all.filter(({ source }) => source === sources.fallback)]
    const value = synonyms[0]?.value ?? null
    const isParsed = broker !== allBrokers && setting?.name === name
    return {
      ...describeSetting(name, setting, isParsed ? formatValue(settings, setting, value) : value, synonyms),
      readOnly: !catalogue.get(name)?.isDynamic,
    }
  })
}

/** The values of a setting in their order of precedence. Kafka's list begins at the first value under the setting's own name. */
function synonymsOf(settings: ServedSettings, name: string, broker: string): readonly SourcedValue[] {
  const all = settings.layers(name, broker)
  const first = all.findIndex((one) => one.name === name)
  return first < 0 ? [] : all.slice(first)
}

/** Kafka prints the parsed value, and from 4.2 on drops the repeated items of a list. */
function formatValue(
  { release }: ServedSettings,
  setting: SettingDefinition,
  value: string | null = null,
): string | null {
  if (value === null || setting.isInternal) return value
  const isSet = setting.type === "list" && release >= 402 && !setting.name.endsWith("throttled.replicas")
  return isSet ? [...new Set(splitList(value))].join() : (normalizeValue(setting, value) ?? value)
}

/** A setting of unknown type may be a password. */
function describeSetting(
  name: string,
  setting: SettingDefinition | undefined,
  value: string | null,
  synonyms: DescribedSetting["synonyms"],
): DescribedSetting {
  const type = setting?.type ?? "unknown"
  const isSensitive = type === "unknown" || type === "password"
  return {
    name,
    value: isSensitive ? null : value,
    readOnly: false,
    configSource: synonyms[0]?.source ?? sources.fallback,
    isSensitive,
    configType: types.indexOf(type),
    synonyms: isSensitive ? synonyms.map((one) => ({ ...one, value: null })) : synonyms,
  }
}
