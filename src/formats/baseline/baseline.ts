/**
 * Keeps saved traces replayable when defaults change. A trace stores only the part of its configuration that differs
 * from a baseline, which is a frozen copy of the defaults in `spec/baselines`. For a key that was added or got another
 * default later, the baseline has the value that keeps the earlier behaviour (`was`). So the same file gives the same
 * model in later versions. `format-1` stands for the files that were written before baselines existed.
 */

import { join } from "node:path"
import * as z from "zod"
import { isObject, sameData } from "../../engine/data.ts"
import { packageRoot } from "../../support/package-root.ts"
import { checkDocument, partAt } from "../../support/validate.ts"
import { readDocument } from "../../support/yaml/document.ts"
import { withValue } from "../spec/profiled-config.ts"
import { addedInFormat1 } from "./added-keys.ts"
import { type BaselineName, newestBaseline } from "./names.ts"

/** Values of a configuration by their dotted paths; `*` stands for any name. */
export type ConfigValues = Readonly<Record<string, unknown>>

/** The defaults of a model when the baseline was frozen, and the keys that were added or got another default later. */
export interface TraceBaseline {
  readonly frozen: ConfigValues
  readonly later: Readonly<Record<string, { readonly was: unknown; readonly now?: unknown }>>
}

const baselineSchema = z.array(
  z.strictObject({
    models: z.array(z.string()).min(1),
    /** Further models, whose configurations have these values only if they have the key `transactions`. */
    withTransactions: z.array(z.string()).default([]),
    later: z.record(z.string(), z.strictObject({ was: z.json(), now: z.json().optional() })).nullable(),
    frozen: z.record(z.string(), z.json()),
  }),
)

/** Where the baseline is, within the package. */
export const baselineFile = `spec/baselines/${newestBaseline}.yaml`

let sections: z.output<typeof baselineSchema> | undefined

/** The baseline of a model. It is empty for the model of a user. `config` decides whether it includes transactions. */
export function readBaseline(model: string, config?: unknown): TraceBaseline {
  sections ??= checkDocument(readDocument(join(packageRoot, baselineFile)), baselineSchema)
  const hasTransactions = partAt(config, ["transactions"]) !== undefined
  const own = sections.filter(
    ({ models, withTransactions }) => models.includes(model) || (hasTransactions && withTransactions.includes(model)),
  )
  return {
    frozen: Object.assign({}, ...own.map(({ frozen }) => frozen)),
    later: Object.assign({}, ...own.map(({ later }) => later)),
  }
}

/** The values that a trace with this baseline has wherever its `config` has none. */
export function readBaselineValues(name: BaselineName, model: string, config?: unknown): ConfigValues {
  if (name === "none") return {}
  const baseline = readBaseline(model, config)
  const former = Object.entries(baseline.later).map(([id, { was }]) => [id, was])
  return { ...baseline.frozen, ...Object.fromEntries(former), ...(name === "format-1" ? addedKeys(baseline) : {}) }
}

/** The keys that some file of an earlier version lacks, each with what the model did before the key existed. */
export function addedKeys({ frozen, later }: TraceBaseline): ConfigValues {
  return Object.fromEntries([
    ...Object.entries(addedInFormat1).filter(([id]) => Object.hasOwn(frozen, id)),
    ...Object.entries(later).flatMap(([id, { was }]) => (Object.hasOwn(frozen, id) ? [] : [[id, was]])),
  ])
}

/** The paths without a `*`. Each names exactly one place in a configuration. */
export const fixedPaths = (values: ConfigValues): readonly string[] =>
  Object.keys(values).filter((id) => !id.includes("*"))

/** The paths of `values` at which a configuration has nothing. */
export const findMissingPaths = (config: unknown, values: ConfigValues): readonly string[] =>
  fixedPaths(values).filter((id) => partAt(config, id.split(".")) === undefined)

/**
 * The baseline for a complete configuration. It is `none` unless the configuration has every key of the baseline,
 * because a user's model may have the name of one of ours.
 */
export function chooseBaseline(model: string, config: unknown): BaselineName {
  const values = readBaselineValues(newestBaseline, model, config)
  return Object.keys(values).length > 0 && findMissingPaths(config, values).length === 0 ? newestBaseline : "none"
}

/** A configuration with these values wherever it has none. */
export const fillDefaults = (config: unknown, values: ConfigValues): unknown =>
  Object.entries(values).reduce((data, [id, value]) => withDefault(data, id.split("."), value), config)

function withDefault(data: unknown, path: readonly string[], value: unknown): unknown {
  const star = path.indexOf("*")
  if (star < 0) return partAt(data, path) === undefined ? withValue(data, path, value) : data
  const entries = partAt(data, path.slice(0, star))
  const names = isObject(entries) ? Object.keys(entries) : []
  return names.reduce(
    (more, name) => withDefault(more, [...path.slice(0, star), name, ...path.slice(star + 1)], value),
    data,
  )
}

/** The parts of a configuration that differ from these values. A list, or a map by name such as the topics, stays whole. */
export function diffConfig(config: ConfigValues, values: ConfigValues, above = ""): ConfigValues {
  return Object.fromEntries(
    Object.entries(config).flatMap(([key, part]) => {
      const id = `${above}${key}`
      if (Object.hasOwn(values, id)) return sameData(part, values[id]) ? [] : [[key, part]]
      if (!isObject(part) || !fixedPaths(values).some((one) => one.startsWith(`${id}.`))) return [[key, part]]
      const below = diffConfig(part as ConfigValues, values, `${id}.`)
      return Object.keys(below).length === 0 ? [] : [[key, below]]
    }),
  )
}

/** The baseline and the `config` that a file holds of a complete configuration. */
export function toStoredForm(
  model: string,
  config: unknown,
): { readonly baseline: BaselineName; readonly config: ConfigValues } {
  const baseline = chooseBaseline(model, config)
  return { baseline, config: diffConfig(config as ConfigValues, readBaselineValues(baseline, model, config)) }
}
