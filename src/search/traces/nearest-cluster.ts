// Finds the alternatives under `vary` that make a scenario most like the configuration of a stored trace, for fit.ts.
// The distance is a weighted count of the settings that differ, and each list is optimised in turn.

import { isObject, sameData } from "../../engine/data.ts"
import { tryOverrides } from "../../formats/spec/variations.ts"
import { formatPath } from "../../support/problem.ts"
import type { SearchPlan } from "../plan.ts"

/** The scalars and the lists of names in a configuration, by dotted path. */
type Leaves = ReadonlyMap<string, unknown>

const isNames = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((one) => typeof one === "string")

const listLeaves = (value: unknown, path: string): (readonly [string, unknown])[] =>
  isObject(value) && !isNames(value)
    ? Object.entries(value).flatMap(([key, part]) => listLeaves(part, path === "" ? key : `${path}.${key}`))
    : [[path, value]]

const flattenConfig = (config: unknown): Leaves => new Map(listLeaves(config, ""))

/**
 * How much a difference counts. Steps seldom survive another `size`. They mostly ignore an `extra` setting, which only
 * the scenario has. `number` is for two numbers, and `setting` for any other values.
 */
const costs = { size: 1_000, number: 15, setting: 10, extra: 1 } as const

/** Returns a function that picks from each list of `vary` the alternative that brings the scenario closest to a configuration. */
export function newNearestCluster(plan: SearchPlan): (wanted: unknown) => readonly number[] {
  const { system, config, variations } = plan
  // `sizes` are the settings that must match for a trace to replay. `narrowings` has a function for each setting that a
  // trace may restrict, so a difference that this function removes costs nothing.
  const { sizes = [], narrowings = {} } = system.storedTraces ?? {}
  const own = flattenConfig(config)
  /** By list and alternative: the values that it sets. */
  const lists = variations.map((alternatives) =>
    alternatives.map((settings): Leaves => {
      const leaves = flattenConfig(tryOverrides(system, config, settings))
      const set = settings.map(({ path }) => `${formatPath(path)}.`)
      const keys = [...own.keys(), ...leaves.keys()].filter((key) => set.some((path) => `${key}.`.startsWith(path)))
      return new Map(keys.map((key) => [key, leaves.get(key)]))
    }),
  )
  const varying = [...new Set(lists.flat().flatMap((leaves) => [...leaves.keys()]))]

  function costOf(key: string, allowed: unknown, wanted: unknown): number {
    // An optional switch that is absent is off.
    if (sameData(allowed ?? false, wanted ?? false)) return 0
    if (sizes.includes(key)) return costs.size
    if (key.startsWith("budgets.")) return Number(allowed) < Number(wanted) ? costs.number : 0
    if (allowed === undefined || wanted === undefined) return wanted === undefined ? costs.extra : costs.setting
    if (sameData(narrowings[key]?.(allowed as never, wanted as never, config as never), wanted)) return 0
    if (typeof allowed !== "number" || typeof wanted !== "number") return costs.setting
    // The fraction is below 1, so it only breaks a tie in favour of the closer number.
    return costs.number + Math.abs(allowed - wanted) / (allowed + wanted)
  }

  function distance(picks: readonly number[], wanted: Leaves): number {
    const chosen = picks.map((index, list) => lists[list]?.[index] as Leaves)
    const valueAt = (key: string): unknown => (chosen.findLast((leaves) => leaves.has(key)) ?? own).get(key)
    return varying.reduce((sum, key) => sum + costOf(key, valueAt(key), wanted.get(key)), 0)
  }

  return (other) => {
    const wanted = flattenConfig(other)
    const picks = lists.map(() => 0)
    // Two lists may set the same key, so each list chooses again when the others have chosen.
    for (const [list, alternatives] of [...lists.entries(), ...lists.entries()]) {
      const distances = alternatives.map((_, index) => distance(picks.with(list, index), wanted))
      picks[list] = distances.indexOf(Math.min(...distances))
    }
    return picks
  }
}
