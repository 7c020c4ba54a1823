import { normaliseName } from "../../../src/support/nearest.ts"
import { editDistance } from "../../../src/support/similar-names.ts"
import { formatAddress } from "../../wire/url.ts"
import type { ChaosSetup } from "./resolved.ts"
import { brokerVariables, instanceVariables, runVariables, zooKeeperVariables } from "./variables.ts"

/* Fills in placeholders such as `{brokers}`, and builds the environment of the instances and the user's commands. */

/** What the placeholders stand for, for one instance or command in one run. */
export interface PlaceholderValues {
  readonly brokers: readonly string[]
  /** The connect string, in a run on ZooKeeper. */
  readonly zookeeper?: string
  readonly port: number
  /** `port2` and so on, for each instance. */
  readonly extraPorts?: ReadonlyMap<number, Readonly<Record<string, number>>>
  readonly run: number
  readonly instance: number
  readonly dir: string
  readonly proxies: readonly { readonly host: string; readonly port: number }[]
}

/** The options that take placeholders. */
export interface TemplateOptions extends Pick<ChaosSetup, "env" | "beforeRun" | "load" | "results"> {
  readonly application: unknown
}

export const listCommandWords = ({ application }: TemplateOptions): readonly string[] =>
  Array.isArray(application) ? application : []

export function listTemplates(options: TemplateOptions): readonly string[] {
  const { env, beforeRun = "", load = "", results = "" } = options
  return [listCommandWords(options).join(" "), ...Object.values(env), beforeRun, load, results]
}

export const isExtraPort = (name: string): boolean => /^port([2-9]|[1-9]\d)$/.test(name)

/** `{{name}}` or `{name}`. A shell's `${name}`, curl's `%{name}` and kafkajs's `Kafka({brokers})` are not ours. */
const braces = /\{\{([\w-]{1,20})\}\}|(?<![$%]|Kafka\()\{([\w-]{1,20})\}/g
const fixedNames = ["brokers", "broker", "broker-host", "broker-port", "port", "run", "instance", "dir", "zookeeper"]

/** The placeholders for the address, the host and the port of a proxy. */
export const proxyNames = (index: number): readonly [string, string, string] => {
  const name = `proxy${index === 0 ? "" : index + 1}`
  return [name, `${name}-host`, `${name}-port`]
}

/** The placeholder that a name is, or misses by one typing error. */
export function findSimilarPlaceholder(name: string): string | undefined {
  if (isExtraPort(normaliseName(name))) return normaliseName(name)
  // A number in the name, as in `proxy2`, says which proxy is meant. `letters` finds names whose letters are swapped.
  const names = [...fixedNames, ...proxyNames(Number(/[1-9]\d*/.exec(name) ?? 1) - 1)]
  const letters = (word: string): string => [...normaliseName(word)].sort().join("")
  return (
    names.find((one) => letters(one) === letters(name)) ??
    names.find((one) => editDistance(normaliseName(name), normaliseName(one)) === 1)
  )
}

function indexByName({
  brokers,
  proxies,
  port,
  extraPorts,
  run,
  instance,
  dir,
  zookeeper,
}: PlaceholderValues): ReadonlyMap<string, unknown> {
  const [broker, brokerHost, brokerPort] = /^(.*):(\d+)$/.exec(brokers[0] ?? "") ?? []
  return new Map<string, unknown>([
    ...Object.entries({ brokers: brokers.join(","), broker, "broker-host": brokerHost, "broker-port": brokerPort }),
    ...Object.entries({ port, run, instance, dir, zookeeper, ...extraPorts?.get(instance) }),
    ...proxies.flatMap((proxy, index) => {
      const values = [formatAddress(proxy), proxy.host, proxy.port]
      return proxyNames(index).map((name, at) => [name, values[at]] as const)
    }),
  ])
}

/** Replaces placeholders such as `{port}`, and turns the escape `{{port}}` into `{port}`. Other braces stay. */
export function fillPlaceholders(text: string, placeholders: PlaceholderValues): string {
  const values = indexByName(placeholders)
  return text.replaceAll(braces, (all, escaped?: string, name = "") =>
    escaped && findSimilarPlaceholder(escaped) ? `{${escaped}}` : `${values.get(name) ?? all}`,
  )
}

/** The unescaped names in braces, whether or not they are placeholders. */
export const namesInBraces = (text = ""): readonly string[] =>
  [...text.matchAll(braces)].flatMap(([, , name]) => name ?? [])

/** Whether a text has one of these placeholders, which are named without braces. */
export const mentions = (text: string | undefined, ...names: string[]): boolean =>
  namesInBraces(text).some((name) => names.includes(name))

/** Whether a text names the folder or an extra port of a run, which end with that run. */
export const usesRunResources = (text: string): boolean =>
  mentions(text, "dir") || text.includes("QUORATE_DIR") || namesInBraces(text).some(isExtraPort)

const interpreter = String.raw`\b(?:node(?:js)?|tsx|bun|deno|py(?:thon|py)?[\d.]*|ruby|perl|php)(?:\.exe)?`
const codeFlag = "(?:-[a-zA-Z]?[cepr]|--eval|--print|eval)"
/** Matches the start of a command whose next word is an inline program, such as `node -e`. */
const beforeCode = new RegExp(`${interpreter} (?:.* )?${codeFlag}$`)
/** Matches an inline program within one word, such as `--eval=…`, or a whole `node -e "…"` after `sh -c`. */
const embeddedCode = new RegExp(String.raw`^--eval=.*|${interpreter} (?:-\S+ )*${codeFlag} (["']).*\1`, "s")

/**
 * Escapes the braces of inline programs, as after `node -e` or `python -c`, so that `fillPlaceholders` restores them.
 */
export function escapeInlineCode(command: readonly string[]): readonly string[] {
  const escaped = (code: string): string =>
    code.replaceAll(braces, (all, twice?: string, once = "") =>
      findSimilarPlaceholder(twice ?? once) ? `{${all}}` : all,
    )
  return command.map((word, at) =>
    /[\s(]/.test(word) && beforeCode.test(command.slice(0, at).join(" "))
      ? escaped(word)
      : word.replace(embeddedCode, escaped),
  )
}

/**
 * The names of inherited variables that seem to hold the address of another Kafka or ZooKeeper, and that nothing
 * replaces.
 */
export function findInheritedAddresses(
  env: Readonly<Record<string, string>>,
  isOnZooKeeper: boolean,
): readonly string[] {
  const replaced = Object.keys(isOnZooKeeper ? zooKeeperVariables : brokerVariables).map(normaliseName)
  return Object.entries(process.env)
    .filter(([name]) => !(name in env) && !replaced.includes(normaliseName(name)) && !name.startsWith("npm_"))
    .filter(([name, value]) =>
      /kafka|bootstrap.?server|brokers|zookeeper|^zk_|:(909\d|2181)\b/i.test(`${name} ${value}`),
    )
    .filter(([, value = ""]) => /[\w\]]:\d{4,5}\b/.test(value))
    .map(([name]) => name)
}

/** The environment of an instance or a command: the inherited variables, the defaults, and the user's. */
export function buildEnvironment(
  env: Readonly<Record<string, string>>,
  placeholders: PlaceholderValues,
): NodeJS.ProcessEnv {
  const addresses = placeholders.zookeeper ? zooKeeperVariables : brokerVariables
  // Spring and .NET also read other spellings, such as SPRING_KAFKA_BOOTSTRAPSERVERS.
  const bySpelling = new Map(Object.entries(addresses).map(([name, value]) => [normaliseName(name), value]))
  const defaults: Record<string, string> = { ...instanceVariables, ...addresses, ...runVariables }
  const all = { ...process.env }
  // An inherited address is replaced, because it may point to a real cluster. An inherited variable such as `PORT`
  // takes precedence over its default. In the second loop, an empty value in `env` removes a default variable.
  for (const name of Object.keys(all)) {
    const address = bySpelling.get(normaliseName(name))
    if (address) defaults[name] = address
    else if (name in instanceVariables && !(name in env)) delete defaults[name]
  }
  for (const [name, value] of Object.entries({ ...defaults, ...env }))
    if (value === "" && name in defaults) delete all[name]
    else all[name] = fillPlaceholders(value, placeholders)
  return all
}
