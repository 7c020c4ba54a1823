import { checkOutputFiles } from "../../../src/cli/print/output-files.ts"
import { omitUndefined } from "../../../src/support/collections.ts"
import { formatCommandLine } from "../../../src/support/command-line.ts"
import { flagError, OptionError } from "../../../src/support/option-error.ts"
import type { NoteCallback } from "../options/records/file.ts"
import { assignToInputs } from "../options/records/topics.ts"
import type { ChaosConfigFile } from "./config.ts"
import { readConfigFile } from "./config.ts"
import { type ChaosValues, chaosFlags, toFlagName } from "./flags.ts"
import { parseOptions, readRecordSet } from "./options.ts"
import { readSavedOptions, replayArguments, withoutSearch } from "./replay.ts"
import type { UncheckedChaosOptions } from "./saved.ts"
import { chooseSystem } from "./systems.ts"

/* Merges the flags, a saved failure and the config file into one checked request. */

/** A check as the user has asked for it. */
export interface ChaosRequest {
  readonly command: readonly string[]
  /** The command as a report may show it. One from a config file may have a password, so only the file is named. */
  readonly shownCommand: string
  readonly options: UncheckedChaosOptions
  /** The flags, with those of the config file. */
  readonly values: ChaosValues
  argumentsToReplay(saved: string | undefined): readonly string[]
}

/** Combines the options, and checks them. Flags override a saved failure, and both override the config file. */
export function parseChaosRequest(words: readonly string[], flags: ChaosValues, note: NoteCallback): ChaosRequest {
  const [file, second] = flags.config ?? []
  if (second !== undefined) throw flagError("config", `expected one file, found also ${second}`)
  return combineOptions(words, flags, note, file === undefined ? undefined : readConfigFile(file))
}

function combineOptions(
  words: readonly string[],
  flags: ChaosValues,
  note: NoteCallback,
  config?: ChaosConfigFile,
): ChaosRequest {
  const file = flags.config?.[0]
  const inFile = flags.replay === undefined ? { ...config?.values } : withoutSearch({ ...config?.values })
  const isForLocks = (flags.zookeeper ?? inFile.zookeeper) !== undefined
  // The file's values are parsed on their own first, so that an error in them points to its line even if a flag
  // overrides it.
  const base = withErrorLocation(config, {}, () => parseOptions(inFile, isForLocks, note))
  return withErrorLocation(config, { ...flags, ...(words.length > 0 && { command: words }) }, () => {
    const command = config && words.length === 0 ? config.command() : words
    const values = { ...inFile, ...flags }
    const saved = readSavedOptions(values, note)
    const typed = parseOptions(flags, isForLocks, note)
    const given = mergeOptions(base, { ...saved, ...typed, ...mergeProperties(saved, typed) })
    // The records are not read yet. The empty list only makes `chooseSystem` reject them together with `--zookeeper`.
    const system = chooseSystem({ ...given, ...((flags.records ?? config?.has("records")) && { records: [] }) })
    // The config file's records are used only if neither a flag nor the saved failure provides the input.
    const sets =
      flags.records?.map((one) => readRecordSet(one, note)) ??
      (saved.records || flags.load || !config ? [] : config.records(note))
    const options = { ...given, ...(sets.length > 0 && assignToInputs(sets, given.input, note)) }
    system.validate(command, options)
    if (values.markdown && !options.real)
      throw flagError("markdown", "expected --real with it, because it reports a failure on real servers")
    checkOutputFiles({ ...values, records: sets.map((set) => set.file) })
    const shownArguments = file !== undefined && words.length === 0 ? ["--config", file] : ["--", ...words]
    const shownCommand = formatCommandLine("quorate chaos", ...shownArguments)
    return {
      command,
      shownCommand,
      options,
      values,
      argumentsToReplay: (failure) => replayArguments(words, flags, failure),
    }
  })
}

const mergeProperties = (base: UncheckedChaosOptions, top: UncheckedChaosOptions): UncheckedChaosOptions =>
  omitUndefined({
    properties: top.properties ?? base.properties?.filter((name) => !top.skipProperties?.includes(name)),
    skipProperties: top.skipProperties ?? base.skipProperties?.filter((name) => !top.properties?.includes(name)),
  })

/** Maps are merged by name. If one side requests a fault or a property and the other skips it, `top` decides. */
function mergeOptions(base: UncheckedChaosOptions, top: UncheckedChaosOptions): UncheckedChaosOptions {
  const maps = (["env", "set", "topics"] as const).filter((name) => base[name])
  return omitUndefined({
    ...base,
    faults: base.faults?.filter((name) => name === "default" || !top.skipFaults?.includes(name)),
    skipFaults: base.skipFaults?.filter((name) => !top.faults?.includes(name)),
    ...top,
    ...mergeProperties(base, top),
    ...Object.fromEntries(maps.map((name) => [name, { ...base[name], ...top[name] }])),
  })
}

/** Reports a wrong option as the flag that was typed, or else at its line in the config file. */
function withErrorLocation<T>(config: ChaosConfigFile | undefined, typed: object, work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (!(error instanceof OptionError)) throw error
    const flag = toFlagName(error.option)
    if (config?.has(flag) && !(flag in typed)) throw config.errorAt([flag], error.says)
    throw flag in chaosFlags ? flagError(flag, error.says) : error
  }
}
