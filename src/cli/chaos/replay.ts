import type { Note } from "../../commands/chaos/options/records/file.ts"
import { type GivenOptions, readSaved, unsavedOptions } from "../../commands/chaos/options/saved.ts"
import { QuorateError } from "../../support/errors.ts"
import { formatList } from "../../support/text.ts"
import { type ChaosValues, flagOf } from "./flags.ts"
import { withoutUnset } from "./options.ts"

const faultFlags = ["fault", "skip-fault", "keep-going"] as const
const searchFlags = [...faultFlags, "runs", "budget", "seed", "save"]
const unsavedFlags = ["config", "port", "parallel", ...unsavedOptions.map(flagOf)]
const reportFlags = ["save", "html", "junit", "json"]
/** A replay cannot work without these. The others have substitutes, such as an exported variable. */
const essentialFlags = ["load", "results", "proxy"]

const only = (values: ChaosValues, isKept: (flag: string) => boolean): ChaosValues =>
  Object.fromEntries(Object.entries(values).filter(([flag]) => isKept(flag)))

/** Lets one config file serve both the search and the replay of what it finds. */
export const withoutSearch = (values: ChaosValues): ChaosValues => only(values, (flag) => !searchFlags.includes(flag))

/** The options in the file of `--replay`, if there is one. Names those that the failure needed and `values` lacks. */
export function savedOptions(values: ChaosValues, note: Note): GivenOptions {
  if (values.replay === undefined) return {}
  const useless = faultFlags.find((flag) => values[flag])
  if (useless)
    throw new QuorateError(
      "USAGE",
      `--${useless}: cannot be combined with --replay, which takes the faults from its file`,
    )
  const { needs = [], ...options } = readSaved(values.replay)
  if (values.zookeeper && !options.zookeeper)
    throw new QuorateError("USAGE", `--zookeeper: ${values.replay} is a failure on Kafka. Leave this option out`)
  const missing = needs.map(flagOf).filter((flag) => !(flag in values))
  const says = `${values.replay} was found with ${formatList(missing.map((flag) => `--${flag}`))}, which a saved failure does not hold. Pass the same options or --config again`
  if (missing.some((flag) => essentialFlags.includes(flag))) throw new QuorateError("USAGE", says)
  if (missing.length > 0) note(says)
  return withoutUnset(options)
}

/** The arguments that replay a newly saved failure. Without such a file, they repeat the check itself. */
export function replayArguments(
  words: readonly string[],
  flags: ChaosValues,
  saved: string | undefined,
): readonly string[] {
  const values = saved
    ? { replay: saved, ...only(flags, (flag) => unsavedFlags.includes(flag)) }
    : only(flags, (flag) => !reportFlags.includes(flag))
  const options = Object.entries(values).flatMap(([flag, given]) =>
    [given].flat().flatMap((value) => {
      if (typeof value !== "string") return `--${flag}`
      return value.startsWith("-") ? `--${flag}=${value}` : [`--${flag}`, value]
    }),
  )
  return ["chaos", ...options, ...(words.length > 0 ? ["--", ...words] : [])]
}
