import type { Property } from "../../engine/index.ts"
import type { KnockoutResult } from "./knockout.ts"
import { type KnockoutRow, violatesNothing } from "./row.ts"

/** The properties that no change violates, alone or together, and the changes that violate nothing without an explanation. */
export function findGaps({ properties, rows, unchanged }: KnockoutResult): {
  readonly properties: readonly Property<object>[]
  readonly changes: readonly KnockoutRow[]
} {
  const all = [...unchanged.breaks, ...rows.flatMap(({ broken, together }) => [...broken, ...together])]
  const names = new Set(all.map(({ property }) => property))
  return {
    properties: properties.filter(({ name }) => !names.has(name)),
    changes: rows.filter((row) => violatesNothing(row) && row.together.length === 0 && row.why === null),
  }
}
