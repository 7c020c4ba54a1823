import { canonicalFormOf, compareRanks, type Rank, rankOf } from "./canonical.ts"
import { draftNodeOf } from "./draft/draft-node.ts"
import { isPlainRecord } from "./intern.ts"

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

/** Whether an array could be a set or a bag of records. Their positions then mean nothing. */
export const isCollection = (items: readonly unknown[]): boolean =>
  items.every(isPlainRecord) && JSON.stringify(items) === JSON.stringify(sortItems(items))

const copyOf = <T>(item: T): T => canonicalFormOf(item).value as T

function sortItems<T>(items: Iterable<T>): T[] {
  return Array.from(items, copyOf).sort((a, b) => compareRanks(rankOf(a), rankOf(b)))
}

function deleteItem<T>(items: T[], item: T): boolean {
  const { at, count } = locate(items, item)
  if (count > 0) items.splice(at, 1)
  return count > 0
}

/** Where an item belongs, and how many equal ones follow there. */
function locate(items: readonly unknown[], item: unknown): { readonly at: number; readonly count: number } {
  const ranks = listRanks(items)
  const wanted = rankOf(item)
  let at = 0
  for (let end = ranks.length; at < end; ) {
    const middle = (at + end) >> 1
    if (compareRanks(ranks[middle] as Rank, wanted) < 0) at = middle + 1
    else end = middle
  }
  let count = 0
  while (ranks[at + count] === wanted) count += 1
  return { at, count }
}

/** The steps from one state all begin with the same array. */
let last: { readonly items: object; readonly ranks: readonly Rank[] } | undefined

/** Fails where the items are not sorted. It reads past a draft, which would make a draft of each item. */
function listRanks(given: readonly unknown[]): readonly Rank[] {
  if (!Array.isArray(given)) throw new TypeError("a set or a bag is an array; begin with []")
  const node = draftNodeOf(given)
  if (node?.isModified === false && node.base === last?.items) return last.ranks
  const ranks = [...((node?.latest ?? given) as readonly unknown[])].map(rankOf)
  const early = ranks.find((rank, at) => at > 0 && compareRanks(ranks[at - 1] as Rank, rank) > 0)
  if (early !== undefined)
    throw new TypeError(
      `a set or a bag is not sorted at ${early}. Create it with set.of or bag.of, and change it only with add and delete`,
    )
  if (node?.isModified === false) last = { items: node.base, ranks }
  return ranks
}
