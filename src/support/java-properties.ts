import { findSecretsInValue } from "./secrets/find.ts"
import { rememberSecrets } from "./secrets/known.ts"

interface Setting {
  readonly file: string
  readonly line: number
  readonly name: string
  readonly value: string
}

/** An entry of a properties file, joined from its lines. */
export interface PropertiesEntry {
  readonly text: string
  readonly line: number
}

/** The entries of a file in the format of `java.util.Properties`. A line that ends with a backslash continues in the next one. */
export function splitPropertyEntries(text: string): readonly PropertiesEntry[] {
  const entries: PropertiesEntry[] = []
  const lines = text.split("\n")
  for (let index = 0; index < lines.length; index += 1) {
    const line = index + 1
    let part = (lines[index] ?? "").trimStart()
    if (part === "" || /^[#!]/.test(part)) continue
    let before = ""
    while (isContinued(part)) {
      before += part.slice(0, -1)
      index += 1
      part = (lines[index] ?? "").trimStart()
    }
    entries.push({ text: before + part, line })
  }
  return entries
}

/** The settings of such a file: `name=value`, `name: value` or `name value`. Of two with the same name, the last one wins. */
export function parseJavaProperties(text: string, file: string): readonly Setting[] {
  const settings = new Map<string, Setting>()
  for (const { text: entry, line } of splitPropertyEntries(text)) {
    let end = 0
    while (end < entry.length && !/[\s=:]/.test(entry.charAt(end))) end += entry[end] === "\\" ? 2 : 1
    const name = unescapeProperty(entry.slice(0, end))
    const value = unescapeProperty(entry.slice(end).trimStart().replace(/^[=:]/, "")).trim()
    rememberSecrets(findSecretsInValue(name, value))
    if (name !== "") settings.set(name, { name, value, file, line })
  }
  return [...settings.values()]
}

function isContinued(line: string): boolean {
  let backslashes = 0
  while (line[line.length - 1 - backslashes] === "\\") backslashes += 1
  return backslashes % 2 === 1
}

const escapes: Readonly<Record<string, string>> = { t: "\t", n: "\n", r: "\r", f: "\f" }

const unescapeProperty = (text: string): string =>
  text.replaceAll(/\\(?:u([\da-fA-F]{4})|(.))/g, (_, code?: string, sign = "") =>
    code === undefined ? (escapes[sign] ?? sign) : String.fromCharCode(Number.parseInt(code, 16)),
  )

const signs: Readonly<Record<string, string>> = { _: ".", __: "_", ___: "-" }

/** The property that Kafka's images make of a variable after its prefix. One underscore is a dot, two are an underscore, and three a hyphen. */
export const propertyName = (variable: string): string =>
  variable.toLowerCase().replaceAll(/_{1,3}/g, (sign) => signs[sign] ?? sign)
