import { canonicalFormOf, compareRanks, rankOf } from "./canonical.ts"
import { draftNodeOf } from "./draft/draft-node.ts"

/** Keeps an array sorted, so that equal contents give equal states. Items are plain data, and are compared by value. */
interface SortedArrays {
  /** A new array of these items. */
  of<T>(items: Iterable<T>): T[]
  /** In an effect: adds a copy of the item. */
  add<T>(items: T[], item: NoInfer<T>): void
  /** In an effect: removes one item that is equal to this one. Returns whether there was one. */
  delete<T>(items: T[], item: NoInfer<T>): boolean
  has<T>(items: readonly T[], item: NoInfer<T>): boolean
}

/**
 * A set in a state: a sorted array without duplicates. Read it like any array, and change it only with these functions.
 * @example effect: (draft, from) => set.add(draft.messages, { type: "vote", from })
 */
export const set: SortedArrays = {
  of: (items) => sortItems(items).filter((item, at, all) => at === 0 || rankOf(item) !== rankOf(all[at - 1])),
  add(items, item) {
    const { at, count } = locate(items, item)
    if (count === 0) items.splice(at, 0, copyOf(item))
  },
  delete: deleteItem,
  has: (items, item) => locate(items, item).count > 0,
}

/**
 * A bag (multiset) in a state: like a `set`, but it holds an item as often as it was added.
 * @example effect: (draft, message) => bag.delete(draft.network, message)
 */
export const bag: SortedArrays & { count<T>(items: readonly T[], item: NoInfer<T>): number } = {
  of: sortItems,
  add(items, item) {
    items.splice(locate(items, item).at, 0, copyOf(item))
  },
  delete: deleteItem,
  has: set.has,
  count: (items, item) => locate(items, item).count,
}

const copyOf = <T>(item: T): T => canonicalFormOf(item).value as T

function sortItems<T>(items: Iterable<T>): T[] {
  return Array.from(items, copyOf).sort((a, b) => compareRanks(rankOf(a), rankOf(b)))
}

function deleteItem<T>(items: T[], item: T): boolean {
  const { at, count } = locate(items, item)
  if (count > 0) items.splice(at, 1)
  return count > 0
}

/** Where an item belongs, and how many equal ones follow there. It reads past a draft, which would make a draft of each item. */
function locate(given: readonly unknown[], item: unknown): { readonly at: number; readonly count: number } {
  if (!Array.isArray(given)) throw new TypeError("a set or a bag is an array; begin with []")
  const items = [...((draftNodeOf(given)?.latest ?? given) as readonly unknown[])]
  const wanted = rankOf(item)
  let at = 0
  let count = 0
  let last: number | string = Number.NEGATIVE_INFINITY
  for (let index = 0; index < items.length; index += 1) {
    const rank = rankOf(items[index])
    if (compareRanks(last, rank) > 0)
      throw new TypeError(
        `a set or a bag is not sorted at ${rank}. Create it with set.of or bag.of, and change it only with add and delete`,
      )
    last = rank
    if (rank === wanted) count += 1
    else if (at === index && compareRanks(rank, wanted) < 0) at += 1
  }
  return { at, count }
}
