// Validates dynamic settings as Kafka does, so that an invalid change gets the same error.

import { baseName, type SettingScope } from "../../../src/deployment/kafka-settings/catalogue.ts"
import { splitList, validateValue } from "../../../src/deployment/kafka-settings/values.ts"
import { allBrokers, isTrue, type ServedSettings, type SettingOverrides } from "../settings.ts"

const valueLengthMax = 32_767

/** Why the controller refuses these settings of a topic, a group or a subscription. */
export function validateOverrides(
  settings: ServedSettings,
  kind: SettingScope,
  overrides: ReadonlyMap<string, string | null>,
): string | undefined {
  for (const [name, value] of overrides) {
    const setting = settings.catalogue(kind).get(name)
    if (setting === undefined) return `Unknown ${kind} config name: ${name}`
    if (value !== null && value.length > valueLengthMax) return `${name}: expected up to ${valueLengthMax} characters`
    const valid = (kind === "group" && groupRange(settings, name)) || setting.valid
    const problem = validateValue(name, setting, value) ?? validateValue(name, { ...setting, valid }, value)
    if (problem !== undefined) return problem
  }
  const value = (name: string): string => overrides.get(name) ?? settings.defaultOf(kind, name)
  if (kind === "topic") return findTopicConflict(value)
  return kind === "group" ? findGroupConflict(value) : undefined
}

/**
 * The range that the brokers allow for a group's setting, as `MIN..MAX`. For example,
 * `group.consumer.min.session.timeout.ms` and its `max` bound `consumer.session.timeout.ms`.
 */
function groupRange(settings: ServedSettings, name: string): string | undefined {
  const [least = "0", most] = ["min", "max"].map(
    (end) => settings.inherited(`group.${name.replace(/\.(num\.)?/, `.${end}.`)}`)?.value,
  )
  return least === "0" && most === undefined ? undefined : `${least}..${most ?? ""}`
}

function findTopicConflict(value: (name: string) => string): string | undefined {
  if (BigInt(value("min.compaction.lag.ms")) > BigInt(value("max.compaction.lag.ms")))
    return "min.compaction.lag.ms must not be above max.compaction.lag.ms"
  return isTrue(value("remote.storage.enable")) ? "a served cluster has no tiered storage" : undefined
}

const isSet = (list: string): boolean => new Set(splitList(list).filter(Boolean)).size === splitList(list).length

function findGroupConflict(value: (name: string) => string): string | undefined {
  if (value("errors.deadletterqueue.topic.name").startsWith("__")) return "a dead-letter topic cannot be internal"
  if (!isSet(value("streams.rack.aware.assignment.tags"))) return "a tag is empty or repeated"
  const protocol = ["consumer", "share", "streams"].find(
    (one) => Number(value(`${one}.session.timeout.ms`)) <= Number(value(`${one}.heartbeat.interval.ms`)),
  )
  return protocol && `${protocol}.session.timeout.ms must be above ${protocol}.heartbeat.interval.ms`
}

/** These have always been dynamic, although Kafka called them read-only before 4.3. */
export const throttles = /throttled\.rate$|^replica\.alter\./
const keyStores = /^ssl\.(keystore|truststore|key)\./
const threadPools = /\.threads|\.thread\.pool\.size$|^num\.replica\.fetchers$/

/**
 * Why a broker refuses these dynamic settings (DynamicBrokerConfig.validate). It accepts unknown names, which may be a
 * plugin's.
 */
export function validateBrokerOverrides(
  settings: ServedSettings,
  broker: string,
  overrides: SettingOverrides,
): string | undefined {
  for (const [name, value] of overrides) {
    // `baseName` removes a prefix `listener.name.NAME.`. A name with that prefix may change even if the plain one may not.
    const setting = settings.catalogue("broker").get(baseName(name))
    if (setting === undefined) continue
    if (!setting.isDynamic && name === setting.name && !throttles.test(name))
      return `${name} cannot change while a broker runs`
    if (keyStores.test(name)) return `${name} needs the prefix listener.name.NAME.`
    if (setting.isPerBroker && broker === allBrokers) return `${name} can only be set for a single broker`
    if (setting.type === "list" && settings.release >= 402 && !isSet(value))
      return `${name}: an item is empty or repeated`
    const valid = dynamicRange(settings, broker, name) ?? setting.valid
    const problem = validateValue(name, { ...setting, valid }, value)
    if (problem !== undefined) return problem
  }
  return undefined
}

/** One change can at most halve or double a thread pool. */
function dynamicRange(settings: ServedSettings, broker: string, name: string): string | undefined {
  if (name.startsWith("group.")) return groupRange(settings, name.slice("group.".length))
  const threads = threadPools.test(name) && Number(settings.inherited(name, broker)?.value)
  return threads ? `${Math.max(1, threads >> 1)}..${threads * 2}` : undefined
}
