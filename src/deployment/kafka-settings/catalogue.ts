/**
 * Reads the tables in spec/settings, which list Kafka's settings with their types, defaults and valid values, and the
 * releases that have them. Each table is read once.
 */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { cached } from "../../support/collections.ts"
import { packageRoot } from "../../support/package-root.ts"
import { type AllowedSettingValues, isInRange } from "./values.ts"

/** What has settings. `metrics` is a subscription to client metrics. */
export type SettingScope = "broker" | "topic" | "group" | "metrics"

/** A line of a table in spec/settings, whose README explains the columns. */
export interface SettingDefinition extends AllowedSettingValues {
  readonly name: string
  readonly releases: string
  readonly fallback: string | null
  readonly isDynamic: boolean
  readonly isPerBroker: boolean
  readonly isInternal: boolean
  readonly synonym: string | undefined
}

const tables = new Map<SettingScope, readonly SettingDefinition[]>()
const catalogues = new Map<string, ReadonlyMap<string, SettingDefinition>>()

/** The settings of all releases. */
export const loadTable = (kind: SettingScope): readonly SettingDefinition[] =>
  cached(tables, kind, () =>
    readFileSync(join(packageRoot, `spec/settings/${kind}.tsv`), "utf8")
      .trim()
      .split(/\r?\n/)
      .slice(1)
      .map(parseSetting),
  )

/** The settings of one release, by name. `release` is 100 × major + minor, such as 309 for Kafka 3.9. */
export const loadCatalogue = (kind: SettingScope, release: number): ReadonlyMap<string, SettingDefinition> =>
  cached(catalogues, `${kind} ${release}`, () => {
    const own = loadTable(kind).filter(({ releases }) => isInRange(release, releases))
    return new Map(own.map((one) => [one.name, one]))
  })

function parseSetting(line: string): SettingDefinition {
  const [name = "", releases = "", type, fallback = "", valid = "", flags = "", synonym] = line.split("\t")
  const isPerBroker = flags.includes("per-broker")
  return {
    name,
    releases,
    type: type as AllowedSettingValues["type"],
    fallback: fallback === "null" ? null : fallback,
    valid,
    isDynamic: isPerBroker || flags.includes("cluster-wide"),
    isPerBroker,
    isInternal: flags.includes("internal"),
    synonym,
  }
}

/** Broker settings that give the same time in different units. The first one that is set wins. */
const families = [
  ["log.retention.ms", "log.retention.minutes", "log.retention.hours"],
  ["log.roll.ms", "log.roll.hours"],
  ["log.roll.jitter.ms", "log.roll.jitter.hours"],
  ["log.flush.interval.ms", "log.flush.scheduler.interval.ms"],
]

/** The name of a broker setting without the prefix that limits it to one listener. */
export const baseName = (name: string): string => name.replace(/^listener\.name\.[^.]*\./, "")

/** The broker settings that stand for each other (DynamicBrokerConfig.brokerConfigSynonyms). */
export const familyOf = (name: string): readonly string[] =>
  families.find((one) => one.includes(name)) ?? [...new Set([name, baseName(name)])]
