import { type ParseArgsConfig, parseArgs } from "node:util"
import { seedRange } from "../../engine/check-options.ts"
import type { Shard } from "../../engine/index.ts"
import { QuorateError } from "../../support/errors.ts"
import { findNearest, formatSuggestion } from "../../support/nearest.ts"
import { flagError } from "../../support/option-error.ts"

export type OptionDefinitions = NonNullable<ParseArgsConfig["options"]>

/** Options that every command has. */
export const commonOptions = {
  help: { type: "boolean", short: "h" },
  json: { type: "boolean" },
  verbose: { type: "boolean" },
} as const satisfies OptionDefinitions

/** The options of every command that gives a verdict. */
export const reportOptions = { junit: { type: "string" } } as const satisfies OptionDefinitions

/** The parsed words after a command. */
type Parsed<T extends OptionDefinitions> = ReturnType<
  typeof parseArgs<{ args: string[]; options: typeof commonOptions & T; allowPositionals: true; strict: true }>
>

/** Parses the words after a command into options and others. An error is a `QuorateError` that names the nearest option. */
export function parse<const T extends OptionDefinitions>(
  command: string,
  args: readonly string[],
  options: T,
): Parsed<T> {
  const all = { ...commonOptions, ...options }
  // Word processors and web pages turn two hyphens into one of these longer dashes.
  const dash = args.find((word) => /^[\u2012-\u2015]/.test(word))
  if (dash !== undefined) {
    const meant = `--${dash.replace(/^[\u2012-\u2015-]+/, "")}`
    throw new QuorateError("USAGE", `${command}: expected two hyphens, found a longer dash in ${dash}; write ${meant}`)
  }
  try {
    // An item pasted from a YAML list would look like an option.
    const words = args.map((word, at) => (args[at - 1] === "--set" ? word.replace(/^- +/, "") : word))
    return parseArgs({ args: words, options: all, allowPositionals: true, strict: true })
  } catch (error) {
    throw new QuorateError("USAGE", explainParseError(command, error, Object.keys(all), args), { cause: error })
  }
}

function explainParseError(command: string, error: unknown, names: readonly string[], args: readonly string[]): string {
  const message = (error instanceof Error ? error.message : String(error)).split("\n", 1)[0] ?? ""
  const found = /^Unknown option '(-[^']*)'/.exec(message)?.[1]
  // One hyphen before a word: the parser takes each letter for an option of its own.
  const unknown = found?.startsWith("--") ? found : (args.find((word) => /^-[a-z]{2}/i.test(word)) ?? found)
  const bare = /^Option '(?:-\w, )?(--[\w-]+)[^']*' argument (?:missing|is ambiguous)/.exec(message)?.[1]
  if (bare !== undefined)
    return `${command}: expected a value after ${bare}; write a value that begins with a dash as ${bare}=-1`
  if (unknown === undefined) return `${command}: ${message}`
  const valid = formatSuggestion(
    unknown,
    names.map((name) => `--${name}`),
  )
  return `${command}: expected a known option, found ${unknown}${valid}`
}

const thousands: Readonly<Record<string, number>> = { "": 1, k: 1_000, m: 1_000_000 }

/** A whole number as people type it: `10000`, `10_000`, `10,000` or `10k`. */
function parseCount(text: string): number {
  const digits = /^\d{1,3}(,\d{3})+$/.test(text) ? text.replaceAll(",", "") : text.replaceAll("_", "")
  const [, number, unit = ""] = /^(-?\d{1,15})([km]?)$/i.exec(digits) ?? []
  return number === undefined ? Number.NaN : Number(number) * (thousands[unit.toLowerCase()] ?? 1)
}

/** The value of an option that takes a whole number. */
export function parseWholeNumber(
  option: string,
  text: string | undefined,
  least: number,
  most = Number.MAX_SAFE_INTEGER,
): number | undefined {
  if (text === undefined) return undefined
  const value = parseCount(text)
  if (value >= least && value <= most) return value
  const from = least > Number.MIN_SAFE_INTEGER ? ` of at least ${least}` : ""
  const bound = most < Number.MAX_SAFE_INTEGER ? ` from ${least} to ${most}` : from
  throw flagError(option, `expected a whole number${bound}, found ${text}`)
}

/** The value of `--seed`. */
export const parseSeed = (text: string | undefined): number | undefined =>
  parseWholeNumber("seed", text, seedRange.least, seedRange.most)

/** The value of an option that takes one of a few words. */
export function parseOneOf<const T extends string>(
  option: string,
  text: string | undefined,
  valid: readonly T[],
): T | undefined {
  if (text === undefined) return undefined
  const found = valid.find((word) => word === text)
  if (found !== undefined) return found
  const nearest = findNearest(text, valid)
  const suggestion = nearest === undefined ? "" : `; did you mean ${nearest}?`
  throw flagError(option, `expected one of ${valid.join(", ")}, found ${text}${suggestion}`)
}

const seconds = { ms: 0.001, s: 1, m: 60, h: 3600 } as const
const bytes = { "": 1, k: 1024, m: 1024 ** 2, g: 1024 ** 3 } as const

/** A time in seconds: `60s`, `5m`, `500ms`. */
export const parseDuration = (option: string, text: string | undefined): number | undefined =>
  parseQuantity(option, text, seconds, "a time such as 60s, 5m or 1h")

/** An amount of memory in bytes: `2g`, `512m`. */
export const parseMemorySize = (option: string, text: string | undefined): number | undefined =>
  parseQuantity(option, text, bytes, "an amount of memory such as 2g or 512m")

function parseQuantity(
  option: string,
  text: string | undefined,
  units: Readonly<Record<string, number>>,
  expected: string,
): number | undefined {
  if (text === undefined) return undefined
  const [, number, unit] = /^(\d{1,12}(?:\.\d{1,6})?)([a-z]*)$/.exec(text.toLowerCase()) ?? []
  const scale = unit === undefined || !Object.hasOwn(units, unit) ? undefined : units[unit]
  if (number !== undefined && scale !== undefined && Number(number) > 0) return Number(number) * scale
  throw flagError(option, `expected ${expected}, found ${text}`)
}

/** The values of an option that may be repeated, and may list several names with commas. */
export const parseNames = (given: readonly string[] | undefined): readonly string[] | undefined =>
  given?.flatMap((names) => names.split(",").map((name) => name.trim()))

export function parseShard(text: string | undefined): Shard | undefined {
  if (text === undefined) return undefined
  const [, index = 0, count = 0] = /^(\d{1,9})\/(\d{1,9})$/.exec(text)?.map(Number) ?? []
  if (index >= 1 && index <= count) return { index, count }
  throw flagError("shard", `expected a shard such as 3/16, from 1/16 to 16/16, found ${text}`)
}
