// Sets and bags for the states of a model. A state must be plain JSON, so both are arrays, and they are kept sorted so
// that the order of insertion does not create different states. In an exhaustive search, such an array may be a view
// with one component for each item (memo/item-views.ts). The functions here then go through its `ItemStore`.

import { isPlainRecord } from "../support/collections.ts"
import { type CanonicalForm, canonicalFormOf, compareRanks, type Rank, rankOf } from "./canonical.ts"
import { isObject, sameData } from "./data.ts"
import { explainNotState } from "./intern.ts"
import { listRanks, withoutDraft } from "./sorted-ranks.ts"

type FieldOf<T> = T extends unknown ? keyof T : never
type ValueAt<T, K> = T extends unknown ? (K extends keyof T ? T[K] : never) : never
/** Some fields of an item. */
type Pattern<T> = { readonly [K in FieldOf<T>]?: ValueAt<T, K> | Readonly<ValueAt<T, K>> }
type ConflictsOf<T, P> = { [K in keyof P]: [ValueAt<T, K> & P[K]] extends [never] ? K : never }[keyof P]
/** The members of a union that can have these fields. */
type Matching<T, P> = T extends unknown ? ([ConflictsOf<T, P>] extends [never] ? T : never) : never

/** Keeps an array sorted, so that equal contents give equal states. Items are plain data, and are compared by value. */
interface SortedArrays {
  /** A new array of these items. */
  of<T>(items: Iterable<T>): T[]
  /** In an effect: adds a copy of the item. */
  add<T>(items: T[], item: NoInfer<T>): void
  /** In an effect: removes one item that is equal to this one. Returns whether there was one. */
  delete<T>(items: T[], item: NoInfer<T>): boolean
  has<T>(items: readonly T[], item: NoInfer<T>): boolean
  /**
   * A new array of the items that have these fields. The items are frozen, also in an effect. An exhaustive search is much faster
   * with this than with `filter`, because the result does not depend on the other items.
   * @example set.where(state.messages, { type: "vote", term })
   * @example set.where(state.sent, { 1: "ECHO" }) // tuples, by position
   */
  where<T, const P extends Pattern<T>>(
    items: readonly T[],
    fields: P & { readonly [K in Exclude<keyof P, FieldOf<T>>]: never },
  ): Matching<T, P>[]
}

/** Behind the view of a set or a bag whose items are components. It reads and changes single items. */
export interface ItemStore {
  count(item: CanonicalForm): number
  setCount(item: CanonicalForm, count: number): void
  where(fields: CanonicalForm): unknown[]
}

/** The key under which such a view returns its store. */
export const itemStoreKey: unique symbol = Symbol("item store")

/**
 * A set in a state: a sorted array without duplicates. Read it like any array, and change it only with these functions.
 * @example effect: (draft, from) => set.add(draft.messages, { type: "vote", from })
 */
export const set: SortedArrays = {
  of: (items) => sortItems(items).filter((item, at, all) => at === 0 || rankOf(item) !== rankOf(all[at - 1])),
  add(items, item) {
    changeCount(items, item, (count) => Math.max(1, count))
  },
  delete: (items, item) => changeCount(items, item, (count) => Math.max(0, count - 1)) > 0,
  has: (items, item) => countItem(items, item) > 0,
  where: selectItems as SortedArrays["where"],
}

/**
 * A bag (multiset) in a state: like a `set`, but it holds an item as often as it was added.
 * @example effect: (draft, message) => bag.delete(draft.network, message)
 */
export const bag: SortedArrays & { count<T>(items: readonly T[], item: NoInfer<T>): number } = {
  ...set,
  of: sortItems,
  add(items, item) {
    changeCount(items, item, (count) => count + 1)
  },
  count: countItem,
}

/** Whether an array could be a set or a bag of records. Their positions then mean nothing. */
export const isCollection = (items: readonly unknown[]): boolean =>
  items.every((item) => isPlainRecord(item) && canonicalFormOf(item).isPlain) &&
  JSON.stringify(items) === JSON.stringify(sortItems(items))

/** Whether `where` selects an item. It reads `item[name]` of any item, so the fields of a tuple are its positions. */
export function hasFields(item: unknown, fields: Readonly<Record<string, unknown>>): boolean {
  for (const name in fields) {
    const [wanted, value] = [fields[name], (item as typeof fields | null)?.[name]]
    if (wanted !== value && !(isObject(wanted) && sameData(wanted, value))) return false
  }
  return true
}

/**
 * Fails unless the value is plain data. Items are compared by their JSON text, which does not identify other values:
 * `NaN` has the same text as `null`.
 */
function plainFormOf(value: unknown, name = "item", what = "an item of a set or a bag"): CanonicalForm {
  const form = canonicalFormOf(value)
  if (form.isPlain) return form
  throw new TypeError(explainNotState(form.value, name, what) ?? "")
}

function storeOf(items: readonly unknown[]): ItemStore | undefined {
  if (!Array.isArray(items)) throw new TypeError("a set or a bag is an array; begin with []")
  return (items as { readonly [itemStoreKey]?: ItemStore })[itemStoreKey]
}

function sortItems<T>(items: Iterable<T>): T[] {
  return Array.from(items, (item) => plainFormOf(item).value as T).sort((a, b) => compareRanks(rankOf(a), rankOf(b)))
}

function countItem(items: readonly unknown[], item: unknown): number {
  const form = plainFormOf(item)
  return storeOf(items)?.count(form) ?? locate(items, form).count
}

/** Adds or removes one item at most. Returns the count before. */
function changeCount(items: unknown[], item: unknown, next: (count: number) => number): number {
  const form = plainFormOf(item)
  const store = storeOf(items)
  if (store !== undefined) {
    const count = store.count(form)
    if (next(count) !== count) store.setCount(form, next(count))
    return count
  }
  const { at, count } = locate(items, form)
  if (next(count) > count) items.splice(at, 0, form.value)
  if (next(count) < count) items.splice(at, 1)
  return count
}

function selectItems(items: readonly unknown[], given: unknown): unknown[] {
  if (!isPlainRecord(given))
    throw new TypeError('where takes the fields of the items, such as { type: "vote" }. For a function, use filter')
  const form = plainFormOf(given, "fields", "what where asks for")
  const store = storeOf(items)
  if (store !== undefined) return store.where(form)
  const selected: unknown[] = []
  for (const item of withoutDraft(items))
    if (hasFields(item, form.value as typeof given)) selected.push(canonicalFormOf(item).value)
  return selected
}

/** Where an item belongs, and how many equal ones follow there. */
function locate(items: readonly unknown[], item: CanonicalForm): { readonly at: number; readonly count: number } {
  // A binary search over the ranks, which are the sort keys of the items: a number is its own rank, and any other item has its text.
  const ranks = listRanks(items)
  const wanted = typeof item.value === "number" ? item.value : item.text
  let at = 0
  for (let end = ranks.length; at < end;) {
    const middle = (at + end) >> 1
    if (compareRanks(ranks[middle] as Rank, wanted) < 0) at = middle + 1
    else end = middle
  }
  let count = 0
  while (ranks[at + count] === wanted) count += 1
  return { at, count }
}
