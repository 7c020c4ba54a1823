import { Properties } from "properties-file/parser"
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

const parse = (text: string) => new Properties(text).getProperties()

/** The entries of a file in the format of `java.util.Properties`, with their escapes. */
export const splitPropertyEntries = (text: string): readonly PropertiesEntry[] =>
  parse(text).map((one) => ({
    text: [one.escapedKey, one.separatorLeading, one.separatorChar, one.separatorTrailing, one.escapedValue].join(""),
    line: one.startingLineNumber,
  }))

/** The settings of such a file. Of two with the same name, the last one wins. Kafka trims each value. */
export function parseJavaProperties(text: string, file: string): readonly Setting[] {
  const settings = new Map<string, Setting>()
  for (const { key: name, value, startingLineNumber: line } of parse(text)) {
    // The passwords in the file are noted, so that later messages and output mask them.
    rememberSecrets(findSecretsInValue(name, value.trim()))
    if (name !== "") settings.set(name, { name, value: value.trim(), file, line })
  }
  return [...settings.values()]
}

const signs: Readonly<Record<string, string>> = { _: ".", __: "_", ___: "-" }

/** The property that Kafka's images make of a variable after its prefix. One underscore is a dot, two are an underscore, and three a hyphen. */
export const propertyName = (variable: string): string =>
  variable.toLowerCase().replaceAll(/_{1,3}/g, (sign) => signs[sign] ?? sign)
