import { truncateLine } from "../../../support/text.ts"
import { mistakeAt } from "../files/mistake.ts"
import type { Configured, Setting } from "../files/setting.ts"

/** Something that has settings. If a name occurs twice, the first one wins. */
export interface HasSettings {
  readonly settings: readonly Setting[]
}

export const settingOf = ({ settings }: HasSettings, name: string): Setting | undefined =>
  settings.find((setting) => setting.name === name && setting.value.trim() !== "")

/** The items of a setting that is a list with commas. */
export const itemsOf = (text = ""): readonly string[] => text.split(/[\s,]+/).filter((item) => item !== "")

/** The error for an invalid setting. */
export const mistakeIn = (setting: Setting, expected: string): Error =>
  mistakeAt(
    setting,
    `${setting.written ?? setting.name}: expected ${expected}, found ${truncateLine(setting.value, 80)}`,
  )

/** A positive whole number. */
export function countOf(setting: Setting): number {
  const value = setting.value.trim()
  if (/^\+?0*[1-9]\d{0,5}$/.test(value)) return Number(value)
  throw mistakeIn(setting, "a whole number of at least 1")
}

/** `true` or `false`, however it is written. */
export function switchOf(setting: Setting): boolean {
  const value = setting.value.trim().toLowerCase()
  if (value === "true" || value === "false") return value === "true"
  throw mistakeIn(setting, "true or false")
}

/** The id in a setting. Undefined for `-1`, which lets Kafka choose one. */
export function idIn(setting: Setting | undefined): number | undefined {
  const value = setting?.value.trim() ?? ""
  return /^\d{1,10}$/.test(value) ? Number(value) : undefined
}

/** The roles of a Kafka process. Without `process.roles` it is a broker. */
export function rolesOf(process: HasSettings): { readonly isBroker: boolean; readonly isController: boolean } {
  const setting = settingOf(process, "process.roles")
  if (setting === undefined) return { isBroker: true, isController: false }
  const roles = itemsOf(setting.value.toLowerCase().replaceAll(/["']/g, ""))
  if (roles.some((role) => role !== "broker" && role !== "controller"))
    throw mistakeIn(setting, "broker, controller or both")
  return { isBroker: roles.length === 0 || roles.includes("broker"), isController: roles.includes("controller") }
}

/** Where a process runs. */
export const rackOf = (process: HasSettings): Setting | undefined =>
  settingOf(process, "broker.rack") ?? settingOf(process, "zone")

/** The ids of the ZooKeeper servers that a process stands for. */
export const serverIds = (server: Configured): readonly (number | undefined)[] =>
  server.ids ?? [idIn(settingOf(server, "myid"))]

/** The N of `server.N` or `weight.N`. */
export const numberIn = ({ name }: Setting): number => Number(name.slice(name.lastIndexOf(".") + 1))
