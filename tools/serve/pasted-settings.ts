// Parses single settings that a user has pasted from a Compose file, an env file or a `server.properties`.

import { interpolate, type VariableScope } from "../../src/support/interpolation.ts"
import { splitPropertyEntries } from "../../src/support/java-properties.ts"
import { flagError } from "../../src/support/option-error.ts"
import { truncateLine } from "../../src/support/text.ts"
import { refuse } from "./usage.ts"

type Assignment = readonly [name: string, value: string]

interface SettingsContext {
  /** The values for `${NAME}`. Default: none. */
  readonly variables?: VariableScope | undefined
  /** The flag whose value the text is, unless it comes from a file. */
  readonly flag?: string
}

/** Whether a text is more than single lines: YAML with sections, JSON, or the output of a tool. */
export const isDocument = (text: string): boolean =>
  /^[ \t]*(?:(?:services|include|apiVersion|Topic):|[{[]|(?!environment:)[a-z][\w-]*:[ \t]*(?:[#&].*)?\r?$)/m.test(text)

/** The settings in some lines, which may begin with the heading `environment:`. `source` names the text in errors. */
export function parseSettings(
  text: string,
  source: string,
  { variables = () => undefined, flag }: SettingsContext = {},
): Record<string, string> {
  const lines = text.replaceAll(/\r\n?/g, "\n").replace(/^[ \t]*environment:[ \t]*$/m, "")
  try {
    if (isDocument(lines)) refuse("expected single settings, found a whole file. Pass it with --set-file")
    const found = splitPropertyEntries(lines).map((entry) => parseAssignment(entry.text))
    return Object.fromEntries(found.map(([name, value]) => [name, interpolate(value, variables).value.trim()]))
  } catch (error) {
    const says = (error as Error).message.replace(/:?\n.*/s, "")
    if (flag !== undefined) throw flagError(flag, says)
    return refuse(`${source}: ${says}`)
  }
}

/**
 * In Compose, a name without a value takes that of the variable with this name. `${NAME-}` is empty if the variable is
 * not set.
 */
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
  if (/^[|>][-+]?$/.test(value.trim())) refuse(`expected the value of ${name} on the same line, found ${value.trim()}`)
  return [name, stripQuotesAndComment(value.trim())]
}
