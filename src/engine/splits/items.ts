// A set or a bag can split by item. Each item is then a part: its text is the name, and its count the value.

import { canonicalFormOf, compareRanks, rankOf } from "../canonical.ts"

/** The value of `Split` for a place that splits by item. The other numbers count levels, and are not negative. */
export const byItem = -1

export const itemNamed = (name: string): unknown => canonicalFormOf(JSON.parse(name)).value

/** By name: how often an array has each item. Undefined unless the value is a sorted array of plain data. */
export function countItems(value: unknown): Record<string, number> | undefined {
  if (!Array.isArray(value)) return undefined
  const forms = Array.from(value, canonicalFormOf)
  const counts: Record<string, number> = {}
  for (const [at, { value: item, text, isPlain }] of forms.entries()) {
    if (!isPlain || (at > 0 && compareRanks(rankOf(forms[at - 1]?.value), rankOf(item)) > 0)) return undefined
    counts[text] = (counts[text] ?? 0) + 1
  }
  return counts
}
