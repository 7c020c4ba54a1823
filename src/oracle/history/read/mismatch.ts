// Builds the error message for an event that does not fit its schema. A list may have a million wrong items, so the
// message is computed from an excerpt with a few items of each list, and its indexes are then mapped back.

import type * as z from "zod"
import { isRecord } from "../../../support/collections.ts"
import { type DataPath, formatPath } from "../../../support/problem.ts"
import { validateData } from "../../../support/validate.ts"

/** Why data does not fit a schema. */
export interface SchemaMismatch {
  readonly success: false
  /** Where the first mistake is. */
  readonly path: readonly PropertyKey[]
  /** The mistakes in words. `within` names the field that holds the data. */
  says(...within: readonly string[]): string
}

export const newMismatch = (schema: z.ZodType, data: unknown, first: SchemaMismatch["path"]): SchemaMismatch => ({
  success: false,
  path: first,
  says(...within) {
    const result = validateData(schema, excerpt(data, first))
    return (result.ok ? [] : result.problems)
      .map(({ path, says }) => [formatPath([...within, ...pathInWhole(path, first)]), says].filter(Boolean).join(": "))
      .join("; ")
  },
})

const itemsMax = 5

/** Where the excerpt of a list begins, if the first mistake is at this key. */
const startAt = (key: PropertyKey | undefined): number => (typeof key === "number" && key >= itemsMax ? key : 0)

/** The data with a few items of each list, among them the one that a path leads to. */
function excerpt(data: unknown, [key, ...rest]: SchemaMismatch["path"]): unknown {
  const part = (value: unknown, at: PropertyKey): unknown => excerpt(value, at === key ? rest : [])
  if (isRecord(data)) return Object.fromEntries(Object.entries(data).map(([at, value]) => [at, part(value, at)]))
  const start = startAt(key)
  return Array.isArray(data) ? data.slice(start, start + itemsMax).map((item, at) => part(item, start + at)) : data
}

function pathInWhole([key, ...rest]: DataPath, [first, ...others]: SchemaMismatch["path"]): DataPath {
  if (key === undefined) return []
  const place = typeof key === "number" ? key + startAt(first) : key
  return [place, ...(place === first ? pathInWhole(rest, others) : rest)]
}

/** The data without the fields of this name, at any depth. It is the same data if it has none. */
export function without(data: unknown, name: string): unknown {
  if (typeof data !== "object" || data === null) return data
  const given = Object.entries(data)
  // A value is the client's own data.
  const kept = given.flatMap(([key, part]) =>
    key === name ? [] : [[key, key === "value" ? part : without(part, name)]],
  )
  if (kept.length === given.length && kept.every(([, part], at) => part === given[at]?.[1])) return data
  return Array.isArray(data) ? kept.map(([, part]) => part) : Object.fromEntries(kept)
}
