import { omitUndefined } from "../../../src/support/collections.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { flagError } from "../../../src/support/option-error.ts"
import { findSecretsInWords } from "../../../src/support/secrets/find.ts"
import { formatList } from "../../../src/support/text.ts"
import type { NoteCallback } from "../options/records/file.ts"
import { type ChaosValues, toFlagName } from "./flags.ts"
import { readSaved, type UncheckedChaosOptions, unsavedOptions } from "./saved.ts"

/* Reads the file of `--replay`, and builds the command that a report prints for replaying a failure. */

const faultFlags = ["fault", "skip-fault", "keep-going"] as const
const searchFlags = [...faultFlags, "runs", "budget", "seed", "save"]
/** The flags that a saved failure does not hold, so its replay command must repeat them. */
const unsavedFlags = ["config", "port", "parallel", "real", "release", ...unsavedOptions.map(toFlagName)]
const reportFlags = ["save", "html", "markdown", "junit", "json"]
/** A replay cannot work without these. The others have substitutes, such as an exported variable. */
const essentialFlags = ["load", "results", "proxy"]

const filterFlags = (values: ChaosValues, isKept: (flag: string) => boolean): ChaosValues =>
  Object.fromEntries(Object.entries(values).filter(([flag]) => isKept(flag)))

/**
 * Drops the flags that only a search uses, so that one config file serves both the search and the replay of what it
 * finds.
 */
export const withoutSearch = (values: ChaosValues): ChaosValues =>
  filterFlags(values, (flag) => !searchFlags.includes(flag))

/**
 * The options in the file of `--replay`, if there is one. The file's `needs` names the options that were set but not
 * saved, because they may hold a command or a password. If `values` lacks an essential one, that is an error. Any other
 * gets a note.
 */
export function readSavedOptions(values: ChaosValues, note: NoteCallback): UncheckedChaosOptions {
  if (values.replay === undefined) return {}
  const useless = faultFlags.find((flag) => values[flag])
  if (useless) throw flagError(useless, "cannot be combined with --replay, which takes the faults from its file")
  const { needs = [], ...options } = readSaved(values.replay)
  if (values.zookeeper && !options.zookeeper)
    throw flagError("zookeeper", `${values.replay} is a failure on Kafka. Leave this option out`)
  const missing = needs.map(toFlagName).filter((flag) => !(flag in values))
  const message = `${values.replay} was found with ${formatList(missing.map((flag) => `--${flag}`))}, which a saved failure does not hold. Pass the same options or --config again`
  if (missing.some((flag) => essentialFlags.includes(flag))) throw new QuorateError("USAGE", message)
  if (missing.length > 0) note(message)
  return omitUndefined(options)
}

/** The arguments that replay a newly saved failure. Without such a file, they repeat the check itself. */
export function replayArguments(
  words: readonly string[],
  flags: ChaosValues,
  saved: string | undefined,
): readonly string[] {
  const hasSecretSetting = flags.set?.some((one) => findSecretsInWords(["--set", one]).flat().length > 0) ?? false
  const isUnsaved = (flag: string): boolean => unsavedFlags.includes(flag) || (flag === "set" && hasSecretSetting)
  const values = saved
    ? { replay: saved, ...filterFlags(flags, isUnsaved) }
    : filterFlags(flags, (flag) => !reportFlags.includes(flag))
  const options = Object.entries(values).flatMap(([flag, given]) =>
    [given].flat().flatMap((value) => {
      if (typeof value !== "string") return `--${flag}`
      return value.startsWith("-") ? `--${flag}=${value}` : [`--${flag}`, value]
    }),
  )
  return ["chaos", ...options, ...(words.length > 0 ? ["--", ...words] : [])]
}
