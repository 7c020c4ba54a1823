// Converts a row of numbers back to plain data, by looking up each component's value and joining the parts.

import { byItem } from "../splits/items.ts"
import { isArrayShape, type Parts } from "../splits/split.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { absent, type StatePlace, splitUp } from "./place.ts"

/** Builds the plain, frozen value of a place, or `absent`. `ownValueAt` reads the components. */
export type ValueBuilder = (place: StatePlace, ownValueAt: (place: StatePlace) => unknown) => unknown

/** What has not changed since the builder last saw a place is the same object, as in two plain states that follow each other. */
export function newValueBuilder(): ValueBuilder {
  const known = new Map<StatePlace, { readonly parts: readonly unknown[]; readonly value: object }>()
  return function build(place, ownValueAt): unknown {
    const own = ownValueAt(place)
    if (own !== splitUp) return own
    const parts = place.names.map((name) => build(place.children.get(name) as StatePlace, ownValueAt))
    const last = known.get(place)
    if (last?.parts.length === parts.length && parts.every((part, at) => part === last.parts[at])) return last.value
    const value = Object.freeze(place.split === byItem ? listItems(place, parts) : joinParts(place, parts))
    known.set(place, { parts, value })
    return value
  }
}

function joinParts({ split, names }: StatePlace, parts: readonly unknown[]): Parts {
  const value = (isArrayShape(split) ? [] : {}) as Parts
  for (const [at, name] of names.entries()) if (parts[at] !== absent) value[name] = parts[at]
  return value
}

/** The items of a set or a selection, given the count of each of its children. */
export function listItems({ names, children }: StatePlace, counts: readonly unknown[]): unknown[] {
  const items: unknown[] = []
  for (let at = 0; at < counts.length; at += 1)
    for (let left = counts[at] === absent ? 0 : (counts[at] as number); left > 0; left -= 1)
      items.push(children.get(names[at] as string)?.item)
  return items
}

/** Converts rows to plain, frozen states. */
export function newStateOf<S extends object>(catalogue: ComponentCatalogue<S>): (row: Int32Array) => S {
  const build = newValueBuilder()
  return (row) => {
    const ownValueAt = ({ slot }: StatePlace): unknown => (slot < 0 ? splitUp : catalogue.valueOf(slot, row[slot] ?? 0))
    const state: Parts = {}
    for (const [key, place] of catalogue.top) state[key] = build(place, ownValueAt)
    return Object.freeze(state) as S
  }
}
