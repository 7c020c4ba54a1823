// The tree of places into which a state splits. For `{ brokers: { 1: …, 2: … } }`, there may be a place `brokers` with
// the children `brokers.1` and `brokers.2`. The catalogue builds this tree, and views and drafts follow it.

import { compareRanks, rankOf } from "../canonical.ts"
import { byItem, itemNamed } from "../splits/items.ts"
import type { Split } from "../splits/split.ts"

/** The value of a component that is missing in a state. */
export const absent: unique symbol = Symbol("absent")
/** The value of a record or an array whose parts are components of their own. It says only that the whole exists. */
export const splitUp: unique symbol = Symbol("split up")

/**
 * A place in a state. It is one component, which can have further places as its children. These are `absent` unless the
 * component is `splitUp`.
 */
export interface StatePlace {
  /** Counts the places of one catalogue. */
  readonly id: number
  /** `brokers.1`, also as a list. */
  readonly name: string
  readonly path: readonly string[]
  /** The number of its component in a row. -1 for a key that `components` splits, which is always `splitUp`, and for a selection. */
  readonly slot: number
  readonly split: Split
  /** A place with a shape has all its children from the start. */
  readonly children: Map<string, StatePlace>
  /** How many of the children exist from the start. */
  initial: number
  /** The names of the children, in the order in which a record lists them. */
  names: readonly string[]
  /** In a set that splits by item: the item, or the fields that a selection asks for. */
  readonly item: unknown
  /**
   * Of such a set, by name: a place for each call of `where`, whose children are the items that it selects. So a new item outdates
   * only the answers that would have read it.
   */
  readonly selections: Map<string, StatePlace>
  /** Whether some code has read all items of such a set. */
  wasReadWhole: boolean
}

/** Begins the name of a selection. The text of its fields follows. */
export const selectionPrefix = "?"

export function newPlace(id: number, name: string, parent: StatePlace | null, slot: number, split: Split): StatePlace {
  const path = [...(parent?.path ?? []), name]
  const text = name.startsWith(selectionPrefix) ? name.slice(1) : name
  return {
    id,
    name: path.join("."),
    path,
    slot,
    split,
    children: new Map(),
    initial: 0,
    names: [],
    item: parent?.split === byItem ? itemNamed(text) : undefined,
    selections: new Map(),
    wasReadWhole: false,
  }
}

/**
 * Adds a child to a place. The order of the names does not depend on when each was first met: numbers come first, as
 * JavaScript lists them first too, then the names of the initial state in their order, then all others alphabetically.
 * The items of a set are in its order.
 */
export function addChild(place: StatePlace, name: string, child: StatePlace): void {
  place.children.set(name, child)
  if (place.split === byItem) {
    const rank = rankOf(child.item)
    const at = place.names.findLastIndex((other) => compareRanks(rankOf(place.children.get(other)?.item), rank) < 0)
    place.names = place.names.toSpliced(at + 1, 0, name)
    return
  }
  const ranks = new Map([...place.children.keys()].slice(0, place.initial).map((key, rank) => [key, rank]))
  const rank = (key: string): number => (isIndex(key) ? -1 : (ranks.get(key) ?? ranks.size))
  place.names = [...place.children.keys()].sort(
    (a, b) => rank(a) - rank(b) || (isIndex(a) ? Number(a) - Number(b) : a < b ? -1 : 1),
  )
}

const isIndex = (name: string): boolean => /^(?:0|[1-9]\d{0,8})$/.test(name)
