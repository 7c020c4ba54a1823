// Takes secrets out of a configuration that is stored, and must still be read afterwards. No model uses their values.

import { loadYaml } from "../yaml/library.ts"
import { findSecretsInText, hidden, isSecretSetting, splitAtSecrets } from "./find.ts"
import { isPlainObject } from "./mask.ts"

const hideIn = (text: string): string =>
  splitAtSecrets(text, findSecretsInText(text))
    .map((part) => (typeof part === "string" ? part : hidden))
    .join("")

/** A setting of a real system has dots in its name. Other keys belong to a model, which needs their values. */
const dropFromValue = (name: string, value: string | number): string | number =>
  isSecretSetting(name) ? hidden : typeof value === "string" && name.includes(".") ? hideIn(value) : value

/** Copies a configuration with `***` for each secret. The names stay, so the notes about unused settings do too. */
export function dropSecrets<T>(data: T, name = ""): T {
  if (typeof data === "string" || typeof data === "number") return dropFromValue(name, data) as T
  if (Array.isArray(data)) return data.map((item) => dropSecrets(item, name)) as T
  if (!isPlainObject(data)) return data
  return Object.fromEntries(Object.entries(data).map(([key, part]) => [key, dropSecrets(part, key)])) as T
}

/** The same for the text of a YAML file. Its comments go too, because they may have an old password. */
export function dropSecretsFromYaml(text: string): string {
  const yaml = loadYaml()
  const document = yaml.parseDocument(text, { schema: "core" })
  yaml.visit(document, {
    Node(_key, node, path) {
      node.comment = node.commentBefore = null
      const pair = path.findLast(yaml.isPair)
      if (!yaml.isScalar(node) || pair === undefined || pair.key === node) return
      const value = dropSecrets(node.value, String(pair.key))
      if (value !== node.value) Object.assign(node, { value, type: "QUOTE_DOUBLE", format: undefined })
    },
  })
  document.comment = document.commentBefore = null
  return document.toString({ lineWidth: 0 })
}
