// Parses broker settings that a user has pasted from a Compose file, an env file or a `server.properties`.

import { createRequire } from "node:module"
import { interpolate, type VariableScope } from "../support/interpolation.ts"
import { splitPropertyEntries } from "../support/java-properties.ts"
import { flagError } from "../support/option-error.ts"
import { isMap, truncateLine } from "../support/text.ts"
import { spaceLookalike, strayPatterns } from "../support/yaml/stray-text.ts"
import { refuse } from "./usage.ts"

type Assignment = readonly [name: string, value: string]

interface SettingsContext {
  /** The values for `${NAME}`. Default: none. */
  readonly variables?: VariableScope | undefined
  /** Told of settings that the text refers to, and that are not read. */
  readonly note?: ((line: string) => void) | undefined
  /** The flag whose value the text is, unless it comes from a file. */
  readonly flag?: string
}

/** Loaded on demand, because most clusters start without it. */
const yaml = (): typeof import("yaml") => createRequire(import.meta.url)("yaml")

/** A heading, an anchor or a value that continues below: lines alone do not show what it means. */
const needsYaml =
  /^[ \t]*(?:(?:services|environment|<<):|[\w.-]+:[ \t]+[|>][-+]?[ \t]*$|[A-Z\d_]+:[ \t][^#\n]*,[ \t]*$)/m

/**
 * The settings in a Compose file, in lines of its `environment`, in an env file or in a server.properties.
 * `source` names the text in errors.
 */
export function parseSettings(
  text: string,
  source: string,
  { variables = () => undefined, note, flag }: SettingsContext = {},
): Record<string, string> {
  const noteUnread = (key: string): void =>
    note?.(`${source}: the broker's ${key} entry is not followed. Its settings apply only if you pass them too.`)
  const lines = text.replaceAll(/\r\n?/g, "\n")
  try {
    const found = needsYaml.test(lines)
      ? findEnvironment(parseYaml(lines), noteUnread)
      : splitPropertyEntries(lines).map((entry) => parseAssignment(entry.text))
    return Object.fromEntries(found.map(([name, value]) => [name, interpolate(value, variables).value.trim()]))
  } catch (error) {
    const says = (error as Error).message.replace(/:?\n.*/s, "")
    if (flag !== undefined) throw flagError(flag, says)
    return refuse(`${source}: ${says}`)
  }
}

function parseYaml(text: string): unknown {
  const lines = text.split("\n")
  const document = yaml().parseDocument(text, { merge: true, intAsBigInt: true, uniqueKeys: false, logLevel: "error" })
  for (const { linePos = [] } of document.errors) for (const { line } of linePos) rejectStrayText(lines, line)
  if (document.errors.length > 0) throw document.errors[0]
  // A line that is indented with no-break spaces can be valid YAML, in which the setting is no longer the broker's.
  yaml().visit(document, {
    Scalar(role, { source = "" }) {
      if (role === "key" && spaceLookalike.test(source))
        rejectStrayText(lines, lines.findIndex((line) => line.includes(source)) + 1)
    },
  })
  return document.toJS()
}

function rejectStrayText(lines: readonly string[], lineNumber: number): void {
  for (const [pattern, message] of strayPatterns)
    if (pattern.test(lines[lineNumber - 1] ?? "")) refuse(`line ${lineNumber}: ${message}`)
}

/** In Compose, a name without a value takes that of the variable with this name. */
const inheritVariable = (name: string): Assignment => [name, /^[A-Z]\w*$/.test(name) ? `\${${name}-}` : ""]

/** Without its quotes and its comment. */
const stripQuotesAndComment = (text: string): string =>
  /^(["'])(.*?)\1(?:\s+#.*)?$/s.exec(text)?.[2] ?? text.replace(/(^|\s)#.*/s, "")

function parseAssignment(line: string): Assignment {
  const item = line.trim().replace(/^(-|export)\s+/, "")
  if (/^[A-Z][A-Z\d_]*$/.test(item)) return inheritVariable(item)
  const assignment = /^(["']?)([\w.-]+)\1\s*[=:](.*)$/s
  const [, , name = "", value = ""] =
    assignment.exec(item) ??
    assignment.exec(stripQuotesAndComment(item)) ??
    refuse(`expected KEY=VALUE, such as num.partitions=3, found ${truncateLine(line, 60)}`)
  return [name, stripQuotesAndComment(value.trim())]
}

/** Of several services, the first broker counts. */
function findEnvironment(part: unknown, noteUnread?: (key: string) => void): readonly Assignment[] {
  if (Array.isArray(part)) return part.map((item) => parseAssignment(`${item}`))
  if (!isMap(part)) return []
  if ("environment" in part) return findEnvironment(part.environment)
  if (!Object.values(part).some(isMap))
    return Object.entries(part).map(([name, value]) => (value === null ? inheritVariable(name) : [name, `${value}`]))
  const services = Object.values(isMap(part.services) ? part.services : part).filter(isMap)
  const broker =
    services.find(({ environment }) => services.length === 1 || isOfBroker(findEnvironment(environment))) ??
    services.find(({ image }) => /kafka(-native)?(:|@|$)/.test(`${image}`)) ??
    refuse(
      "expected a service with a broker's environment, such as KAFKA_LISTENERS. Pass only the lines of its settings",
    )
  if (broker.env_file && !broker.environment)
    refuse("the broker's settings are in its env_file. Pass that file instead")
  for (const key of ["env_file", "extends"]) if (broker[key]) noteUnread?.(key)
  return findEnvironment(broker.environment)
}

const isOfBroker = (environment: readonly Assignment[]): boolean =>
  environment.some(([name]) => /^KAFKA_(CFG_)?((NODE|BROKER)_ID|LISTENERS|ADVERTISED_\w+)$/.test(name)) &&
  !environment.some(([name, value]) => name.endsWith("_PROCESS_ROLES") && value === "controller")
