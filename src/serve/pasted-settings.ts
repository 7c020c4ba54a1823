import { createRequire } from "node:module"
import { interpolate } from "../support/interpolation.ts"
import { splitPropertyEntries } from "../support/java-properties.ts"
import { isMap, truncateLine } from "../support/text.ts"
import { refuse } from "./usage.ts"

type Assignment = readonly [name: string, value: string]

/** Loaded on demand, because most clusters start without it. */
const yaml = (): typeof import("yaml") => createRequire(import.meta.url)("yaml")

/** A heading, an anchor or a value that continues below: lines alone do not show what it means. */
const needsYaml =
  /^[ \t]*(?:(?:services|environment|<<):|[\w.-]+:[ \t]+[|>][-+]?[ \t]*$|[A-Z\d_]+:[ \t][^#\n]*,[ \t]*$)/m

/**
 * The settings in a Compose file, in lines of its `environment`, in an env file or in a server.properties. `${NAME:-default}` takes
 * its default. `source` names the text in errors.
 */
export function parseSettings(text: string, source: string): Record<string, string> {
  const lines = text.replaceAll(/\r\n?/g, "\n")
  try {
    const found = needsYaml.test(lines)
      ? findEnvironment(yaml().parse(lines, { merge: true, intAsBigInt: true, uniqueKeys: false, logLevel: "error" }))
      : splitPropertyEntries(lines).map((entry) => parseAssignment(entry.text))
    return Object.fromEntries(found.map(([name, value]) => [name, interpolate(value, () => undefined).value.trim()]))
  } catch (error) {
    return refuse(`${source}: ${(error as Error).message.replace(/:?\n.*/s, "")}`)
  }
}

/** Without its quotes and its comment. */
const stripQuotesAndComment = (text: string): string =>
  /^(["'])(.*?)\1(?:\s+#.*)?$/s.exec(text)?.[2] ?? text.replace(/(^|\s)#.*/s, "")

function parseAssignment(line: string): Assignment {
  const item = line.trim().replace(/^(-|export)\s+/, "")
  // A variable without a value comes from the shell that runs Compose.
  if (/^[A-Z][A-Z\d_]*$/.test(item)) return [item, ""]
  const assignment = /^(["']?)([\w.-]+)\1\s*[=:](.*)$/s
  const [, , name = "", value = ""] =
    assignment.exec(item) ??
    assignment.exec(stripQuotesAndComment(item)) ??
    refuse(`expected KEY=VALUE, such as num.partitions=3, found ${truncateLine(line, 60)}`)
  return [name, stripQuotesAndComment(value.trim())]
}

/** Of several services, the first broker counts. */
function findEnvironment(part: unknown): readonly Assignment[] {
  if (Array.isArray(part)) return part.map((item) => parseAssignment(`${item}`))
  if (!isMap(part)) return []
  if ("environment" in part) return findEnvironment(part.environment)
  if (!Object.values(part).some(isMap)) return Object.entries(part).map(([name, value]) => [name, `${value ?? ""}`])
  const services = Object.values(isMap(part.services) ? part.services : part).filter(isMap)
  const broker =
    services.find(({ environment }) => services.length === 1 || isOfBroker(findEnvironment(environment))) ??
    services.find(({ image }) => /kafka(-native)?(:|@|$)/.test(`${image}`)) ??
    refuse(
      "expected a service with a broker's environment, such as KAFKA_LISTENERS. Pass only the lines of its settings",
    )
  if (broker.env_file && !broker.environment)
    refuse("the broker's settings are in its env_file. Pass that file instead")
  return findEnvironment(broker.environment)
}

const isOfBroker = (environment: readonly Assignment[]): boolean =>
  environment.some(([name]) => /^KAFKA_(CFG_)?((NODE|BROKER)_ID|LISTENERS|ADVERTISED_\w+)$/.test(name)) &&
  !environment.some(([name, value]) => name.endsWith("_PROCESS_ROLES") && value === "controller")
