// Validates and applies the operations of IncrementalAlterConfigs: set, delete, append and subtract.

import type { SettingDefinition, SettingScope } from "../../../src/deployment/kafka-settings/catalogue.ts"
import type { ApiRequest } from "../api.ts"
import type { ServedSettings, SettingOverrides } from "../settings.ts"
import type { ApiError } from "../topics.ts"
import { throttles } from "./checks.ts"

/** One operation on one setting (KIP-339). */
export type ConfigAlteration = ApiRequest<"IncrementalAlterConfigs">["resources"][number]["configs"][number]

/** In the order of their numbers. */
export const operations = ["set", "delete", "append", "subtract"] as const

/** Whether it is an append or a subtract. */
export const isListChange = ({ configOperation }: ConfigAlteration): boolean =>
  configOperation >= operations.indexOf("append")

/** Why a list of changes is malformed, whatever it is applied to. */
export function validateChanges(changes: readonly ConfigAlteration[]): string | undefined {
  if (new Set(changes.map(({ name }) => name)).size < changes.length) return "the request names a setting twice"
  for (const { name, configOperation, value } of changes) {
    const operation = operations[configOperation]
    if (operation === undefined) return `${name}: ${configOperation} is not an operation`
    if (value === null && operation !== "delete") return `${name}: ${operation} needs a value`
  }
  return undefined
}

/** Only lists take append and subtract, and the controller knows only those of brokers and topics. */
export function validateListChanges(
  settings: ServedSettings,
  kind: SettingScope,
  changes: readonly ConfigAlteration[],
): ApiError | null {
  for (const { name } of changes.filter(isListChange)) {
    const type = settings.catalogue(kind).get(name)?.type
    if (type === "list" && (kind === "broker" || kind === "topic")) continue
    // Kafka 3 fails at a name that is not in its table.
    const isUnknown = kind === "broker" && settings.release < 400 && (type === undefined || throttles.test(name))
    return [isUnknown ? "UNKNOWN_SERVER_ERROR" : "INVALID_CONFIG", `${name} takes no append or subtract`]
  }
  return null
}

/** A list without an override begins with Kafka's default, and not with the broker's value. */
export function applyChanges(
  catalogue: ReadonlyMap<string, SettingDefinition>,
  before: SettingOverrides,
  changes: readonly ConfigAlteration[],
): SettingOverrides {
  const after = new Map(before)
  for (const { name, configOperation, value } of changes) {
    const operation = operations[configOperation]
    if (operation === "delete" || value === null) after.delete(name)
    else if (operation === "set") after.set(name, value)
    else {
      // An append skips the items that the list has already. A subtract removes only the first occurrence of each item.
      const items = (before.get(name) ?? catalogue.get(name)?.fallback ?? "").split(",").filter(Boolean)
      const known = new Set(items)
      const given = new Set(value.replace(/,$/, "").split(","))
      const added = [...given].filter((one) => !known.has(one))
      after.set(
        name,
        (operation === "append" ? [...items, ...added] : items.filter((one) => !given.delete(one))).join(),
      )
    }
  }
  return after
}
