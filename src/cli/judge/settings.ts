import { settingsBySystem } from "../../oracle/history/judge-history.ts"
import { type History, readHeader } from "../../oracle/history/read/history.ts"
import { unlessStopped } from "../../oracle/history/read/limits.ts"
import { QuorateError } from "../../support/errors.ts"
import type { SchemaShape } from "../../support/shape.ts"
import { formatList } from "../../support/text.ts"
import { type OptionDefinitions, parseOneOf } from "../input/arguments.ts"

/** A key of a system's `config`, as an option. */
export interface HistorySetting {
  readonly system: string
  readonly key: string
  /** Without the hyphens before it. */
  readonly option: string
  readonly shape: SchemaShape
}

export const settings: readonly HistorySetting[] = [...settingsBySystem].flatMap(([system, keys]) =>
  Object.entries(keys).map(([key, shape]) => ({
    system,
    key,
    option: key.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
    shape,
  })),
)

export const settingOptions: OptionDefinitions = Object.fromEntries(
  settings.flatMap(({ option, shape }): [string, OptionDefinitions[string]][] =>
    shape.type === "boolean"
      ? [option, `no-${option}`].map((name) => [name, { type: "boolean" }])
      : [[option, { type: "string" }]],
  ),
)

type Values = Readonly<Record<string, unknown>>

/** The `config` that the options give a history. */
export function readConfig(history: History, values: Values): Values {
  const given = settings.filter(({ option }) => (values[option] ?? values[`no-${option}`]) !== undefined)
  const system = given.length === 0 ? undefined : unlessStopped(() => readHeader(history).system)
  if (system === undefined || !settingsBySystem.has(system)) return {}
  const own = given.filter((one) => one.system === system)
  const foreign = given.find(({ option }) => !own.some((one) => one.option === option))
  if (foreign !== undefined) throw newWrongSystemError(history, system, foreign)
  return Object.fromEntries(own.map((one) => [one.key, readValue(one, values)]))
}

function newWrongSystemError(
  { name }: History,
  system: string,
  { option, system: owner }: HistorySetting,
): QuorateError {
  const valid = settings.filter((one) => one.system === system).map((one) => `--${one.option}`)
  const has = valid.length === 0 ? "no settings" : formatList(valid)
  return new QuorateError(
    "USAGE",
    `--${option} is for ${owner}, and ${name} is a history of ${system}, which has ${has}`,
  )
}

function readValue({ option, shape }: HistorySetting, values: Values): unknown {
  const given = values[option]
  if (given === true && values[`no-${option}`] === true)
    throw new QuorateError("USAGE", `judge: expected --${option} or --no-${option}, found both`)
  if (typeof given !== "string") return given === true
  if (shape.type === "array") return given.split(",").flatMap((item) => item.trim() || [])
  return shape.type === "string" && shape.enum !== undefined ? parseOneOf(option, given, shape.enum.map(String)) : given
}
