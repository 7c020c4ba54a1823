// Finds the settings with which a server refuses to start, so that such a cluster gets no ✓.

import { compareVersions } from "../../../formats/spec/versions.ts"
import { truncateLine } from "../../../support/text.ts"
import { placeholder } from "../../files/server-files.ts"
import type { ConfiguredProcess, InputSetting } from "../../files/setting.ts"
import type { Interpretation } from "../interpretation.ts"
import type { HasSettings } from "../values.ts"
import { rolesOf, settingOf, splitItems } from "../values.ts"
import { settingTypes } from "./setting-types.ts"

/** A setting with which a server does not start. */
interface RejectedSetting {
  readonly setting: InputSetting
  readonly expected: string
}

/** Kafka's default for `reserved.broker.max.id`. */
const brokerIdMax = 1000

/** A template, a config provider or wurstmeister's image replaces some values before the server checks them. */
const isLiteral = ({ value }: InputSetting): boolean => !placeholder.test(value) && !value.includes("_{")

/** The first setting of a process that its server rejects at startup. */
export function findRejectedSetting(process: ConfiguredProcess): RejectedSetting | undefined {
  const settings = process.settings.filter((one) => one.suppliedBy === undefined && isLiteral(one))
  for (const setting of settings) {
    const type = settingTypes[process.kind].get(setting.name)
    if (type?.accepts(setting.value.trim()) === false) return { setting, expected: type.expected }
  }
  if (process.kind !== "broker") return undefined
  return (
    checkIds(process) ??
    checkRetention(process) ??
    checkListeners({ settings }) ??
    checkControllerListeners({ settings }, process.version?.value)
  )
}

export function describeRejection({ setting: { name, written = name, value }, expected }: RejectedSetting): string {
  const hint = /\s#/.test(value) ? ". A comment needs a line of its own" : ""
  return `expected ${expected} for ${written}, found ${truncateLine(value, 80) || "nothing"}${hint}`
}

/**
 * A script may still replace such a value, and an old release may not know the setting. So it prevents a ✓, but causes
 * no ✗.
 */
export function noteRejectedSettings(kafka: readonly ConfiguredProcess[], interpretation: Interpretation): void {
  for (const rejected of kafka.flatMap((process) => findRejectedSetting(process) ?? []))
    interpretation.note(
      rejected.setting,
      `Kafka does not start with this value: ${describeRejection(rejected)}`,
      "unseen",
    )
}

function checkIds(process: ConfiguredProcess): RejectedSetting | undefined {
  const setting = settingOf(process, "broker.id")
  const isGenerating = settingOf(process, "broker.id.generation.enable")?.value.toLowerCase() !== "false"
  if (setting === undefined || !isGenerating || settingOf(process, "process.roles")) return undefined
  const limit = Number(settingOf(process, "reserved.broker.max.id")?.value ?? brokerIdMax)
  return Number(setting.value) > limit ? { setting, expected: `at most ${limit} (reserved.broker.max.id)` } : undefined
}

/**
 * From `KafkaConfig.logRetentionTimeMillis`: only the finest unit that is set counts, and any negative time means no
 * limit.
 */
function checkRetention(process: HasSettings): RejectedSetting | undefined {
  const [setting] = ["ms", "minutes", "hours"].flatMap((unit) => settingOf(process, `log.retention.${unit}`) ?? [])
  const isZero = setting !== undefined && Number(setting.value) === 0
  return isZero ? { setting, expected: "at least 1, or -1 for no limit," } : undefined
}

const listenerNames = (setting: InputSetting | undefined): readonly string[] =>
  splitItems(setting?.value.toUpperCase()).map((item) => item.split(":")[0] ?? "")

/** From `KafkaConfig.validateValues`. Only stated settings are compared, because an image may supply the others. */
function checkListeners(process: HasSettings): RejectedSetting | undefined {
  const listeners = settingOf(process, "listeners")
  const advertised = settingOf(process, "advertised.listeners")
  const protocols = settingOf(process, "listener.security.protocol.map")
  const internal = settingOf(process, "inter.broker.listener.name")
  const names = listenerNames(listeners)
  // An IPv4 and an IPv6 address may share a port.
  const ports = listeners?.value.match(/(?<!\]):[1-9]\d*(?=\s*(,|$))/g) ?? []
  if (listeners && [names, ports].some((all) => new Set(all).size < all.length))
    return { setting: listeners, expected: "different names and ports" }
  const unmapped = names.find((name) => !listenerNames(protocols).includes(name))
  if (protocols && unmapped) return { setting: protocols, expected: `an entry ${unmapped}` }
  const protocol = settingOf(process, "security.inter.broker.protocol")
  if (internal?.value && protocol) return { setting: protocol, expected: "no value beside inter.broker.listener.name" }
  if (advertised === undefined || !rolesOf(process).isBroker) return undefined
  if (advertised.value.includes("//0.0.0.0:")) return { setting: advertised, expected: "a host other than 0.0.0.0" }
  if (listeners && listenerNames(advertised).some((name) => !names.includes(name)))
    return { setting: advertised, expected: "only names that listeners has" }
  if (internal && !listenerNames(advertised).includes(internal.value.toUpperCase()))
    return { setting: internal, expected: "the name of an advertised listener" }
  return undefined
}

/** The first release that compares the names of all listeners with the roles. */
const comparingSince = "3.1"
/** The first release in which a controller may advertise its listener (KAFKA-16842). */
const advertisingSince = "3.9"

/**
 * With KRaft, exactly the controllers have a controller listener, and brokers do not use it among themselves.
 * From `KafkaConfig.validateValues` of 2.8 to 3.9.
 */
function checkControllerListeners(process: HasSettings, release: string | undefined): RejectedSetting | undefined {
  const setting = settingOf(process, "controller.listener.names")
  if (setting === undefined || !settingOf(process, "process.roles")) return undefined
  const { isBroker, isController } = rolesOf(process)
  const isBefore = (first: string): boolean => release !== undefined && compareVersions(release, first) < 0
  const ofControllers = listenerNames(setting)
  const isOfController = (name: string): boolean => ofControllers.includes(name)
  const listeners = settingOf(process, "listeners")
  const names = listenerNames(listeners)
  const internal = settingOf(process, "inter.broker.listener.name")
  const advertised = settingOf(process, "advertised.listeners")
  const unadvertised = `no controller listener before Kafka ${advertisingSince}`
  if (listeners && isController && !names.some(isOfController))
    return { setting, expected: "a name that listeners has" }
  if (internal && isBroker && listenerNames(internal).some(isOfController))
    return { setting: internal, expected: "a listener other than the controller's" }
  if (isBefore(comparingSince)) {
    // These releases reject an advertised controller listener only if its address is the same too.
    const bound = splitItems(listeners?.value).filter((_, at) => isOfController(names[at] ?? ""))
    const isRepeated = splitItems(advertised?.value).some((item) => bound.includes(item))
    return advertised && isRepeated ? { setting: advertised, expected: unadvertised } : undefined
  }
  if (listeners && isController && ofControllers.some((name) => !names.includes(name)))
    return { setting, expected: "only names that listeners has" }
  if (listeners && !isController && names.some(isOfController))
    return { setting: listeners, expected: "no controller listener without the controller role" }
  if (listeners && !isBroker && !names.every(isOfController))
    return { setting: listeners, expected: "only controller listeners without the broker role" }
  if (advertised === undefined || !isBefore(advertisingSince)) return undefined
  if (!isBroker)
    return { setting: advertised, expected: `no value without the broker role before Kafka ${advertisingSince}` }
  return listenerNames(advertised).some(isOfController) ? { setting: advertised, expected: unadvertised } : undefined
}
