import type { Property } from "../../engine/index.ts"
import type { Knockout } from "./knockout.ts"
import { breaksNothing, type KnockoutRow } from "./row.ts"

/** The promises that no change breaks, alone or together, and the changes that break nothing without an explanation. */
export function gapsOf({ promises, rows, unchanged }: Knockout): {
  readonly promises: readonly Property<object>[]
  readonly changes: readonly KnockoutRow[]
} {
  const all = [...unchanged.breaks, ...rows.flatMap(({ broken, together }) => [...broken, ...together])]
  const names = new Set(all.map(({ property }) => property))
  return {
    promises: promises.filter(({ name }) => !names.has(name)),
    changes: rows.filter((row) => breaksNothing(row) && row.together.length === 0 && row.why === null),
  }
}
