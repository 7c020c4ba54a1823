import { QuorateError } from "../support/errors.ts"
import { strategies } from "./strategies.ts"

/** fast-check uses only the lowest 32 bits of a seed. So a seed outside this range would repeat the runs of one inside it. */
export const seedRange = { least: -(2 ** 31), most: 2 ** 31 - 1 } as const

/** The least value of each option that is a whole number. */
const least = {
  runs: 1,
  depth: 1,
  healEvery: 1,
  healingStepsMax: 0,
  statesSeenMax: 0,
  extraRuns: 0,
  shrinkStatesMax: 0,
  certifyStatesMax: 0,
  maxStates: 0,
} as const

type Options = { readonly [K in keyof typeof least | "seed" | "path" | "strategy"]?: unknown }

/** Fails with USAGE where an option has a value that makes no sense. Numbers may be infinite, except the seed. */
export function checkOptions({ seed = 0, path = "", strategy = strategies[0], ...numbers }: Options): void {
  for (const [name, minimum] of Object.entries(least)) {
    const value = numbers[name as keyof typeof least]
    if (value === undefined || value === Number.POSITIVE_INFINITY || isWhole(value, minimum)) continue
    throw optionError(name, `a whole number, ${minimum} or more`, value)
  }
  if (!isWhole(seed, seedRange.least, seedRange.most))
    throw optionError("seed", `a whole number from ${seedRange.least} to ${seedRange.most}`, seed)
  if (typeof path !== "string" || !/^(\d+(:\d+)*)?$/.test(path))
    throw optionError("path", "the path of a violation, such as 12:0:0", path)
  if (!strategies.some((one) => one === strategy)) throw optionError("strategy", strategies.join(", "), strategy)
}

const isWhole = (value: unknown, from: number, to = Number.POSITIVE_INFINITY): boolean =>
  typeof value === "number" && Number.isInteger(value) && value >= from && value <= to

const optionError = (name: string, expected: string, found: unknown): QuorateError =>
  new QuorateError("USAGE", `option ${name}: expected ${expected}, found ${String(found)}`)
