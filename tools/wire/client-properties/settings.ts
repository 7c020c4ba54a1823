import { readFileSync, statSync } from "node:fs"
import { dirname } from "node:path"
import { decode } from "../../../src/support/encoding.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { describeFileError } from "../../../src/support/file.ts"
import { parseJavaProperties, splitPropertyEntries } from "../../../src/support/java-properties.ts"

/** The path of a `client.properties`, or its settings. */
export type ClientProperties = string | Readonly<Record<string, string>>

export type EnvironmentVariables = Readonly<Record<string, string | undefined>>

interface Entry {
  readonly value: string
  /** `client.properties:3` */
  readonly place: string
}

/** Only librdkafka has these keys, and in its files a backslash is no escape. */
const verbatim = /^(sasl\.(?:username|password)|ssl\.(?:ca|certificate|key)\.location)\s*=(.*)$/

/**
 * A line that was broken by mistake may begin with a part of a secret. So messages name a key only if it looks like a
 * usual one.
 */
const usualKey = /^(acks|retries|debug|[a-z]+(\.[a-z]+\d?)+)$/

const variableOf = (key: string): string => `KAFKA_${key.toUpperCase().replaceAll(".", "_")}`

/** The settings of a client. The environment supplies those that the file lacks. No message quotes a value. */
export class ClientSettings {
  /** The folder of the file. */
  readonly folder: string
  readonly #entries: ReadonlyMap<string, Entry>
  readonly #environment: EnvironmentVariables
  readonly #used = new Set<string>()

  constructor(properties: ClientProperties, environment: EnvironmentVariables) {
    this.folder = typeof properties === "string" ? dirname(properties) : "."
    this.#entries = typeof properties === "string" ? readEntries(properties) : entriesOfRecord(properties)
    this.#environment = environment
  }

  /** The value of a key, even if it is empty. `get` treats an empty value as absent. Both mark the key as used. */
  written(key: string): string | undefined {
    this.#used.add(key)
    const value = this.#entries.get(key)?.value ?? this.#environment[variableOf(key)]
    if (this.#entries.has("config.providers") && /\$\{\w+:.*\}/.test(value ?? ""))
      throw this.errorAt(key, `config providers are not run. Write the value here, or set ${variableOf(key)} instead`)
    return value
  }

  get(key: string): string | undefined {
    return this.written(key) || undefined
  }

  /** The first of these keys that has a value in the file, or else in the environment. */
  firstOf(...keys: readonly string[]): string | undefined {
    return keys.find((key) => this.#entries.get(key)?.value) ?? keys.find((key) => this.#environment[variableOf(key)])
  }

  errorAt(key: string, message: string): QuorateError {
    const place = this.#entries.get(key)?.place
    return new QuorateError("USAGE", `${place === undefined ? variableOf(key) : `${place}: ${key}`}: ${message}`)
  }

  /** Names the variables that were used, and the keys that were not. */
  notes(): readonly string[] {
    const variables = [...this.#used].filter((key) => !this.#entries.has(key)).map(variableOf)
    const read = variables.filter((name) => this.#environment[name] !== undefined)
    const unused = [...this.#entries]
      .filter(([key]) => !this.#used.has(key))
      .map(([key, { value, place }]) => (usualKey.test(key) && value !== "" ? key : `an entry in ${place}`))
    return [
      ...(read.length > 0 ? [`Client settings from the environment: ${read.join(", ")}.`] : []),
      ...(unused.length > 0 ? [`Client settings that were not used: ${[...new Set(unused)].join(", ")}.`] : []),
    ]
  }
}

function entriesOfRecord(record: Readonly<Record<string, string>>): ReadonlyMap<string, Entry> {
  const given = Object.entries(record).filter(([, value]) => value !== undefined)
  return new Map(given.map(([key, value]) => [key, { value: String(value), place: "clientProperties" }]))
}

function readEntries(file: string): ReadonlyMap<string, Entry> {
  const text = decode(readSmallFile(file, (message) => new QuorateError("FILE", `${file}: ${message}`)))
  if (text === undefined) throw new QuorateError("FILE", `${file}: expected client properties, found a binary file`)
  const lines = new Map(splitPropertyEntries(text).map((entry) => [entry.line, entry.text]))
  return new Map(
    parseJavaProperties(text, file).map(({ name, value, line }) => {
      const raw = verbatim.exec(lines.get(line) ?? "")?.[2]?.trim()
      if (value.includes("\ufffd"))
        throw new QuorateError(
          "FILE",
          `${file}:${line}: expected text in UTF-8, found a character of another encoding. Save the file as UTF-8`,
        )
      return [name, { value: raw ?? value, place: `${file}:${line}` }]
    }),
  )
}

const megabytesMax = 4

/** Reads a file or a pipe. The error has no path in it, because a malformed line may put a secret there. */
export function readSmallFile(path: string, newError: (message: string) => Error): Buffer {
  let message = `expected a file of at most ${megabytesMax} MB`
  try {
    const stat = statSync(path)
    if (stat.isFIFO() || (stat.isFile() && stat.size <= megabytesMax * 2 ** 20)) return readFileSync(path)
  } catch (error) {
    message = describeFileError(error, "the file cannot be read")
  }
  throw newError(message)
}
