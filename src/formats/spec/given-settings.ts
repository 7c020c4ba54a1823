// What a user has set, under which names, and what follows from that once the release is known.
//
// 1. A configuration alone cannot say this, because it has defaults, and several of Kafka's names lead to one key.
// 2. Notes name a setting that is not used, but never its value, which can be a password.

import { isDeepStrictEqual } from "node:util"
import { groupBy } from "../../support/collections.ts"
import { joinTruncated } from "../../support/nearest.ts"
import { escapeControlCharacters } from "../../support/printable.ts"
import type { DataPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"
import { covers, type Override, toOverride } from "./overrides.ts"
import type { Profile } from "./profiles.ts"
import type { KnownSetting, OmittedValues, SettingFacts, System } from "./system.ts"
import { compareVersions } from "./versions.ts"

/** One value of a file or of an override. */
export interface GivenSetting {
  /** Where it was written, with the key as the user spelled it. */
  readonly at: DataPath
  /** The key that it sets, with `*` for all topics. Absent if the model does not use it. */
  readonly sets?: DataPath
  /** Absent for a key of the model itself. */
  readonly setting?: KnownSetting
  readonly value: unknown
}

/** The settings of a configuration, with its release. */
export interface GivenSettings {
  /** A later one outranks an earlier one. */
  readonly given: readonly GivenSetting[]
  readonly profile?: Profile | undefined
  /** As it was written, such as `3.5.9`. */
  readonly release?: string | undefined
  /** Absent if the omitted settings have the model's own defaults. */
  readonly omitted?: OmittedValues | undefined
}

/** Whether a path is that of a pattern, in which `*` stands for any key. */
export const matchesPath = (pattern: DataPath, path: DataPath): boolean =>
  pattern.length === path.length && pattern.every((key, index) => key === "*" || key === path[index])

/**
 * Builds the queries with which a known setting inspects a configuration. The paths of `others`, such as the
 * alternatives under `vary`, count as given too.
 */
export function collectFacts(
  config: unknown,
  { given, profile, omitted }: GivenSettings,
  others: readonly Override[] = [],
): SettingFacts {
  const paths = given.flatMap(({ sets }) => (sets === undefined ? [] : [sets]))
  const [exact, patterns] = [new Set(paths.map((path) => path.join("\n"))), paths.filter((path) => path.includes("*"))]
  return {
    at: (path) => partAt(config, path.split(".")),
    written(name) {
      const last = given.findLast(({ setting }) => setting?.name === name && !setting.in.includes("*"))
      return last && String(last.value).trim().toLowerCase()
    },
    isGiven: (...path) =>
      exact.has(path.join("\n")) ||
      patterns.some((sets) => matchesPath(sets, path)) ||
      others.some((one) => covers(one, path)),
    hasOwnKey: (path) => given.some(({ sets, setting }) => setting === undefined && sets?.join(".") === path),
    omitted,
    isBefore: (release) => profile !== undefined && compareVersions(profile.version, release) < 0,
  }
}

/**
 * Calls each `combine` of the known settings once. It returns the changes that follow from several settings together
 * and from the release, and the reasons why Kafka would not start (`refusals`). `weak` has the note on omitted settings
 * whose defaults allow a loss.
 */
export function combineSettings(
  { knownSettings = [] }: System,
  facts: SettingFacts,
): {
  readonly overrides: readonly Override[]
  readonly notes: readonly string[]
  readonly weak: readonly string[]
  readonly refusals: readonly { readonly at: string; readonly says: string }[]
} {
  const outcomes = [...new Set(knownSettings.flatMap(({ combine }) => combine ?? []))].map((combine) => combine(facts))
  const weak = outcomes.flatMap(({ weak = {} }) => Object.entries(weak)).map(([name, value]) => `${name}=${value}`)
  return {
    overrides: outcomes
      .flatMap(({ set = {} }) => Object.entries(set))
      .filter(([path, value]) => !isDeepStrictEqual(facts.at(path), value))
      .map(([path, value]) => toOverride(path.split("."), value)),
    notes: outcomes.flatMap(({ notes = [] }) => notes),
    refusals: outcomes.flatMap(({ refusal }) => refusal ?? []),
    weak: weak.length === 0 ? [] : [`Omitted, so Kafka's defaults apply: ${weak.join(", ")}`],
  }
}

/** The settings that the model does not use, each with the reason. */
export const listUnused = (
  given: readonly GivenSetting[],
): readonly (GivenSetting & NonNullable<KnownSetting["unused"]>)[] =>
  given.flatMap((one) => (one.sets === undefined && one.setting?.unused ? { ...one, ...one.setting.unused } : []))

/** One note for each reason. All that can matter are named, however many they are. */
export function describeUnused(given: readonly GivenSetting[]): readonly string[] {
  const unused = listUnused(given)
  const namesOf = (some: readonly GivenSetting[]): readonly string[] => [
    ...new Set(some.map(({ at }) => escapeControlCharacters(String(at.at(-1))))),
  ]
  const harmless = namesOf(unused.filter(({ matters }) => !matters))
  const byReason = groupBy(
    unused.filter(({ matters }) => matters),
    ({ because }) => because,
  )
  return [
    ...[...byReason].map(([because, same]) => `The result does not cover ${namesOf(same).join(", ")}: ${because}`),
    ...(harmless.length === 0 ? [] : [`No effect on the result: ${joinTruncated(harmless)}`]),
  ]
}
