/**
 * Translates the overrides of `--set` into the model's own paths and values. It reads them in order, because an earlier
 * one can add the topic that a later one names. Settings for all topics are applied at the end, when the topics are
 * known, and only to topics without an override of their own. An override that undoes an earlier one gets a note.
 */
import { isDeepStrictEqual } from "node:util"
import { isRecord } from "../../support/collections.ts"
import { QuorateError } from "../../support/errors.ts"
import { findNearest, joinTruncated } from "../../support/nearest.ts"
import { type DataPath, formatPath } from "../../support/problem.ts"
import { keysAt, type SchemaShape, shapeOf, shapesAt } from "../../support/shape.ts"
import { partAt } from "../../support/validate.ts"
import type { GivenSetting } from "./given-settings.ts"
import { isIncluded, isUnused, resolveSettingPath, suggestSetting, translateValue } from "./known-settings.ts"
import { ensureFieldsAt, normaliseDocument } from "./normalise.ts"
import { OverrideError } from "./override-error.ts"
import { covers, findSetter, type Override, toOverride } from "./overrides.ts"
import { resolveSetPath } from "./set-path.ts"
import {
  copyBuiltInMembers,
  describeUnusedDefault,
  listMemberPaths,
  membersPath,
  type SharedDefault,
} from "./shared-defaults.ts"
import type { KnownSetting, System } from "./system.ts"

/** Overrides with the paths and values of the configuration, and notes for the user. */
export interface NormalisedOverrides {
  readonly overrides: readonly Override[]
  readonly notes: readonly string[]
  /** The defaults for the topics that further overrides add. */
  readonly defaults: readonly SharedDefault[]
  /** What the file and the overrides have set together. */
  readonly given: readonly GivenSetting[]
  /** The texts of each override that a later one undoes, and of that one. Only a command line has an order that can mean this. */
  readonly replaced: readonly { readonly earlier: string; readonly later: string }[]
}

/**
 * Overrides as they were meant: their paths may have the names of topics and of Kafka's own settings in them. A setting for all
 * topics applies, in any order, to each topic for which no other override has a value. `defaults` and `given` are those of the
 * file, and `written` is its configuration as the user wrote it.
 */
export function normaliseOverrides(
  system: System,
  config: unknown,
  overrides: readonly Override[],
  { defaults = [], given = [] }: Partial<Pick<NormalisedOverrides, "defaults" | "given">> = {},
  written: unknown = {},
): NormalisedOverrides {
  if (typeof overrides.every !== "function" || !overrides.every((one) => Array.isArray(one?.path)))
    throw new QuorateError("USAGE", 'overrides: expected a list such as [parseOverride("kafka.brokers=5")]')
  const reader = new OverrideReader(system, config, { defaults, given }, written)
  for (const one of overrides) reader.read(one)
  return reader.finish()
}

/** The message for two keys of one map, such as an alternative under `vary`, of which one undoes the other. */
export const describeContradiction = ({ earlier, later }: NormalisedOverrides["replaced"][number]): string =>
  `${later}: expected one value for each setting, found another in ${earlier}; remove one of them`

/** An override with the setting of the real system that it names, if it names one. */
interface Translated extends Override {
  readonly setting?: KnownSetting
  /** What it asked for, if the configuration has kept a value that includes this one. */
  readonly asked?: unknown
}

class OverrideReader {
  readonly #shape: SchemaShape
  readonly #settings: readonly KnownSetting[]
  /** Each override is read in the configuration that those before it have made, which may have other topics. */
  readonly #config: Record<string, unknown>
  readonly #written: unknown
  readonly #overrides: Translated[] = []
  readonly #notes: string[] = []
  readonly #replaced: { readonly earlier: string; readonly later: string }[] = []
  /** The overrides for all topics. They wait until the topics are known. */
  #shared: readonly Override[] = []
  #defaults: readonly SharedDefault[]
  #given: readonly GivenSetting[]

  constructor(
    { config: schema, knownSettings = [] }: System,
    config: unknown,
    { defaults, given }: Pick<NormalisedOverrides, "defaults" | "given">,
    written: unknown,
  ) {
    this.#written = written
    this.#shape = shapeOf(schema)
    this.#settings = knownSettings
    this.#config = structuredClone(config) as Record<string, unknown>
    this.#defaults = defaults
    this.#given = given
  }

  read(given: Override): void {
    // Left for validation to reject, because assigning this key would pollute the prototype.
    if (given.path.includes("__proto__")) {
      this.#overrides.push(given)
      return
    }
    const translated = this.#translate(given)
    if (translated === undefined) return
    const one = this.#normaliseValue(translated)
    // There are three cases: a setting for all topics waits until the end, a value that the present one includes
    // changes nothing, and any other is applied.
    if (one.setting !== undefined && one.path.includes("*")) {
      this.#noteReplaced(this.#shared, one)
      this.#shared = [...this.#shared.filter(({ path }) => !covers(one, path)), one]
    } else if (isIncluded(one.setting, one.value, this.#chosenAt(one.path))) {
      const [path, value] = [formatPath(one.path), partAt(this.#config, one.path)]
      this.#notes.push(`--set ${one.text} keeps ${path}=${value}. To change that, write --set ${path}=${one.value}`)
      this.#apply({ ...one, value, asked: one.value })
    } else {
      this.#noteReplaced(this.#overrides, one)
      this.#apply(one)
    }
  }

  finish(): NormalisedOverrides {
    const given = [...this.#overrides]
    for (const one of given) if (findSetter(given, one.path) === one) this.#applyImplied(one)
    for (const shared of this.#shared) this.#applyShared(shared, given)
    for (const shared of this.#defaults)
      for (const path of listMemberPaths(shared, this.#config, this.#shape))
        if (partAt(this.#config, path) === undefined) this.#apply(toOverride(path, shared.value))
    return {
      overrides: this.#overrides.map(({ text, path, value }) => ({ text, path, value })),
      notes: [
        ...this.#replaced.map(({ earlier, later }) => `--set ${later} replaces --set ${earlier}`),
        ...this.#notes,
      ],
      defaults: [...this.#shared, ...this.#defaults],
      given: this.#given,
      replaced: this.#replaced,
    }
  }

  /** The value at a path, unless it is only the default. */
  #chosenAt(path: DataPath): unknown {
    const value = partAt(this.#config, path)
    const isGiven = partAt(this.#written, path) !== undefined || findSetter(this.#overrides, path) !== undefined
    return isGiven || shapesAt(this.#shape, path).every((shape) => shape.default !== value) ? value : undefined
  }

  /** Undefined for a setting that the model does not use. */
  #translate(one: Override): Translated | undefined {
    const definition = { shape: this.#shape, settings: this.#settings, config: this.#config, value: one.value }
    const { path, found, key = "" } = resolveSetPath(formatPath(one.path), definition)
    if (found === undefined) {
      this.#checkSpelling(one, path)
      return { ...one, path }
    }
    const { setting } = found
    const given = { at: [...path, key], setting, value: one.value }
    if (isUnused(setting, key, one.value)) {
      this.#given = [...this.#given, given]
      return undefined
    }
    const value = setting.gather === undefined ? translateValue(setting, one.value) : undefined
    if (setting.is === undefined || value === undefined)
      throw refusal(one, `expected a known key, found ${formatPath(one.path)}; ${setting.says}`)
    const sets = resolveSettingPath(setting, path)
    this.#given = [...this.#given, { ...given, sets }]
    return { ...one, path: sets, value, setting }
  }

  /** A misspelt real name has dots, so it would be reported as a path whose first word is unknown. */
  #checkSpelling(one: Override, path: DataPath): void {
    const known = path.findIndex((_, end) => shapesAt(this.#shape, path.slice(0, end + 1)).length === 0)
    if (known < 0 || known === path.length - 1) return
    const key = path.slice(known).join(".")
    const suggestion = suggestSetting(this.#settings, key, keysAt(this.#shape, path.slice(0, known)))
    const isSection = known === 0 && findNearest(String(path[0]), keysAt(this.#shape, [])) !== undefined
    if (suggestion !== undefined && !(isSection && path.length === 2))
      throw refusal(one, `expected a known key, found ${key}; ${suggestion}`)
  }

  /** Normalises a value as if a scenario file had it at this path. A whole section brings its own defaults. */
  #normaliseValue(one: Translated): Translated {
    const { text, path, value } = one
    const at = ["config", ...path]
    const document = {
      file: text,
      data: at.reduceRight((inner: unknown, key) => ({ [key]: inner }), value),
      place: () => ({ line: 0, column: 0 }),
      typed: (some: DataPath) =>
        some.length === at.length && typeof value === "number" ? text.slice(text.indexOf("=") + 1).trim() : undefined,
    }
    const shape = { type: "object", properties: { config: this.#shape } }
    const isReplaced = (shared: SharedDefault): boolean => covers(one, membersPath(shared).slice(0, -1))
    // An override of a whole section, such as `kafka`, gets the default topics here. Their shared values are left
    // undefined until `finish`, because a later override may still set them.
    const omitted = this.#defaults.flatMap((shared) =>
      shared.members && isReplaced(shared) ? { ...shared, value: undefined } : [],
    )
    const { data, conflicts, defaults, given, notes } = normaliseDocument(document, shape, this.#settings, omitted)
    const [conflict] = conflicts
    if (conflict !== undefined) throw refusal(one, `${formatPath(conflict.path.slice(1))}: ${conflict.says}`)
    const meant = partAt(data, at)
    const outside = Object.keys(partAt(data, ["config"]) ?? {}).find((key) => key !== path[0])
    if (isRecord(meant) && outside !== undefined)
      throw refusal(
        one,
        `expected only keys of ${formatPath(path)}, found a setting of ${outside}; write --set before it`,
      )
    // The defaults that this override writes replace those that the user had written in the same section. Those with
    // `members` stand for omitted settings, and stay.
    this.#defaults = [
      ...defaults.filter(({ members }) => !members),
      ...this.#defaults.filter((shared) => shared.members || !isReplaced(shared)),
    ]
    if (one.setting === undefined) this.#given = [...this.#given.filter(({ at }) => !covers(one, at)), ...given]
    this.#notes.push(...notes)
    return { ...one, value: meant }
  }

  /** Records each earlier override whose value `later` undoes, so that the user can be told. */
  #noteReplaced(before: readonly Translated[], later: Override): void {
    for (const earlier of before.filter(({ path }) => covers(later, path) && findSetter(before, path)?.path === path)) {
      const value = partAt(later.value, earlier.path.slice(later.path.length))
      const asked = earlier.asked ?? earlier.value
      if (!isDeepStrictEqual(asked, value) && !isIncluded(earlier.setting, asked, value))
        this.#replaced.push({ earlier: earlier.text, later: later.text })
    }
  }

  #apply(one: Translated): void {
    this.#overrides.push(one)
    // Later overrides write into this map, and must not change the override's own value.
    const value = isRecord(one.value) ? structuredClone(one.value) : one.value
    ensureFieldsAt(this.#config, one.path.slice(0, -1))[String(one.path.at(-1))] = value
  }

  /** Sets the neighbouring keys that a real setting `implies`, unless they have a value. */
  #applyImplied({ text, path, value, setting }: Translated): void {
    for (const [key, implied] of Object.entries(setting?.implies?.(value) ?? {})) {
      const beside = [...path.slice(0, -1), key]
      if (partAt(this.#config, beside) === undefined) this.#apply({ text, path: beside, value: implied })
    }
  }

  #applyShared(shared: Override, given: readonly Override[]): void {
    const above = membersPath(shared)
    if (partAt(this.#config, above) === undefined)
      this.#apply({ text: shared.text, path: above, value: copyBuiltInMembers(this.#shape, above, this.#defaults) })
    const all = listMemberPaths(shared, this.#config, this.#shape)
    const free = all.filter((path) => findSetter(given, path) === undefined)
    for (const path of free) this.#apply({ ...shared, path })
    const names = joinTruncated(free.map((path) => String(path[above.length])))
    const which = free.length === all.length ? `all ${above.at(-1)}` : `the ${above.at(-1)} without their own value`
    if (free.length === 0) this.#notes.push(describeUnusedDefault(`--set ${shared.text}`, shared))
    else if (all.length > 1) this.#notes.push(`--set ${shared.text} is for ${which}: ${names}`)
  }
}

const refusal = ({ text }: Override, says: string): QuorateError => new OverrideError(`${text}: ${says}`)
