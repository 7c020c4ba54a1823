// Takes secrets out of a configuration that is stored, and must still be read afterwards. No model uses their values.

import { isPlainRecord } from "../collections.ts"
import { findSecretsInText, hidden, isSecretSetting, splitAtSecrets } from "./find.ts"

const hideIn = (text: string): string =>
  splitAtSecrets(text, findSecretsInText(text))
    .map((part) => (typeof part === "string" ? part : hidden))
    .join("")

/**
 * Hides the whole value of a secret setting, and the secrets within the value of any other real setting, whose name has dots.
 * Other keys belong to a model, which needs their values.
 */
const dropFromValue = (name: string, value: string | number): string | number =>
  isSecretSetting(name) ? hidden : typeof value === "string" && name.includes(".") ? hideIn(value) : value

/** Copies a configuration with `***` for each secret. The names stay, so the notes about unused settings do too. */
export function dropSecrets<T>(data: T, name = ""): T {
  if (typeof data === "string" || typeof data === "number") return dropFromValue(name, data) as T
  if (Array.isArray(data)) return data.map((item) => dropSecrets(item, name)) as T
  if (!isPlainRecord(data)) return data
  return Object.fromEntries(Object.entries(data).map(([key, part]) => [key, dropSecrets(part, key)])) as T
}
