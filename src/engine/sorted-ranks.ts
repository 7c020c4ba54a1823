// Lists the ranks of the items of a set or a bag, and checks that they are sorted.
//
// Most calls are about an array of a recent call, or one that differs from it by an item. So only the part that differs is ranked and
// checked again.

import { compareRanks, isCanonical, type Rank, rankOf } from "./canonical.ts"
import { isObject } from "./data.ts"
import { draftNodeOf } from "./draft/draft-node.ts"

/** An array as it was when it was checked. */
interface RankedItems {
  /** The frozen array itself, if it is one of a state. The steps from one state all begin with it. */
  base: object | undefined
  /** An item that its owner could still change is replaced with `mutable`. */
  items: unknown[]
  ranks: Rank[]
}

const mutable = Symbol("mutable")

/** The arrays of the last calls. There are several, because a model uses a few sets in turn. */
const recent: readonly RankedItems[] = Array.from({ length: 4 }, () => ({ base: undefined, items: [], ranks: [] }))
let misses = 0

/** The present items of a draft, or any other array as it is. Reading through the draft would make a draft of each item. */
export const withoutDraft = (items: readonly unknown[]): readonly unknown[] =>
  (draftNodeOf(items)?.latest ?? items) as readonly unknown[]

/** Fails where the items are not sorted. The result is valid until the next call. */
export function listRanks(given: readonly unknown[]): readonly Rank[] {
  const node = draftNodeOf(given)
  const base = node?.isModified === false ? node.base : undefined
  const same = base && recent.find((one) => one.base === base)
  if (same) return same.ranks
  const items = withoutDraft(given)
  const known = findSimilar(items)
  const { start, end } = findDifference(items, known.items)
  const oldEnd = known.items.length - (items.length - end)
  const changed = Array.from({ length: end - start }, (_, at) => items[start + at])
  const ranks = changed.map(rankOf)
  checkOrder(known.ranks.slice(Math.max(start - 1, 0), start).concat(ranks, known.ranks.slice(oldEnd, oldEnd + 1)))
  const kept = changed.map((item) => (isImmutable(item) ? item : mutable))
  known.base = base
  known.items = replaceRange(known.items, start, oldEnd, kept)
  known.ranks = replaceRange(known.ranks, start, oldEnd, ranks)
  return known.ranks
}

/** In place for one item, which saves a copy of a long list. */
function replaceRange<T>(list: T[], start: number, end: number, items: readonly T[]): T[] {
  if (items.length > 1) return list.slice(0, start).concat(items, list.slice(end))
  list.splice(start, end - start, ...items)
  return list
}

const isImmutable = (item: unknown): boolean => !isObject(item) || isCanonical(item)

/** A recent array with the same first or last item. If there is none, the recent arrays take turns in being overwritten. */
function findSimilar(items: readonly unknown[]): RankedItems {
  const [first, last] = [items[0], items[items.length - 1]]
  const similar = recent.find((one) => one.items[0] === first || one.items.at(-1) === last)
  if (similar === undefined) misses += 1
  return similar ?? (recent[misses % recent.length] as RankedItems)
}

/** The range of `items` that is left without the start and the end that it shares with `old`. */
function findDifference(items: readonly unknown[], old: readonly unknown[]): { start: number; end: number } {
  const shared = Math.min(items.length, old.length)
  let start = 0
  while (start < shared && items[start] === old[start]) start += 1
  let tail = 0
  while (start + tail < shared && items[items.length - 1 - tail] === old[old.length - 1 - tail]) tail += 1
  return { start, end: items.length - tail }
}

function checkOrder(ranks: readonly Rank[]): void {
  const early = ranks.find((rank, at) => at > 0 && compareRanks(ranks[at - 1] as Rank, rank) > 0)
  if (early !== undefined)
    throw new TypeError(
      `a set or a bag is not sorted at ${early}. Create it with set.of or bag.of, and change it only with add and delete`,
    )
}
