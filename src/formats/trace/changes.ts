/**
 * Describes the difference between two states for people, as lines such as `brokers.1.status: up → crashed`. It
 * descends into objects and lists until the values are short, shows a queue as the items that it lost and gained, and
 * merges equal changes of several processes. The result is only for reading, and a replay does not depend on it.
 */
import { isCollection } from "../../engine/collections.ts"
import { isRecord } from "../../support/collections.ts"
import { formatData, formatItem, formatKey, truncateAlike, truncateLine } from "../../support/text.ts"

/** What a step changed: a path of the state, and what became of it. */
export type StateChanges = Readonly<Record<string, string>>

/** How changes are shortened. */
export interface ChangeDetail {
  /** Changes at most; the others are only counted. */
  readonly changesMax: number
  /** A value before and after. */
  readonly replaced: (before: string, after: string) => string
  /** The items that a list lost and gained. */
  readonly moved: (parts: readonly string[]) => string
}

const longestValue = 70
const arrow = " → "

/** As trace files have it. */
const inFiles: ChangeDetail = {
  changesMax: 40,
  replaced: (before, after) => [before, after].map((text) => truncateLine(text, longestValue)).join(arrow),
  moved: (parts) =>
    truncateLine(parts.map((part) => truncateLine(part, longestValue + 2)).join("  "), 2 * longestValue),
}

/** Nothing is cut. */
export const inFull: ChangeDetail = {
  changesMax: Number.POSITIVE_INFINITY,
  replaced: (before, after) => [before, after].join(arrow),
  moved: (parts) => parts.join("  "),
}

/** Short, with the differences visible. */
export const inShort: ChangeDetail = {
  changesMax: 6,
  replaced: (before, after) => truncateAlike([before, after], shortValue).join(arrow),
  moved: (parts) => parts.map((part) => truncateLine(part, longestValue + 2)).join("  "),
}

/** Values that are shown whole, however they differ. */
const shortValue = 36

/** The differences between two states, leaf by leaf, in the order of the state's keys. */
export function diffStates(before: unknown, after: unknown, detail: ChangeDetail = inFiles): StateChanges {
  const found = mergeAlike([...diffValues(before, after, [], detail)])
  const shown = found.slice(0, detail.changesMax)
  const more = found.length - shown.length
  return Object.fromEntries(more > 0 ? [...shown, ["…", `and ${more} more`]] : shown)
}

type Path = readonly string[]
type Difference = readonly [path: Path, says: string]

/** The same change of several entries of a component stands once: `servers.{1,3}.lastProcessed`. */
function mergeAlike(found: readonly Difference[]): readonly (readonly [path: string, says: string])[] {
  const alike = new Map<string, Difference[]>()
  for (const [path, description] of found) {
    const [component, , ...rest] = path
    const key = JSON.stringify([component, rest, description])
    alike.set(key, [...(alike.get(key) ?? []), [path, description]])
  }
  return [...alike.values()].flatMap((group) => {
    const [[[component, , ...rest], description] = [[], ""]] = group
    if (group.length === 1 || group.some(([path]) => path.length < 2))
      return group.map(([path, change]) => [path.join("."), change] as const)
    const entries = group.map(([[, entry]]) => entry).join(",")
    return [[[component, `{${entries}}`, ...rest].join("."), description] as const]
  })
}

function* diffValues(before: unknown, after: unknown, path: Path, detail: ChangeDetail): Iterable<Difference> {
  if (before === after) return
  const areMaps = isRecord(before) && isRecord(after)
  const hasSameSize = areMaps && Object.keys(before).length === Object.keys(after).length
  if (Array.isArray(before) && Array.isArray(after)) yield* diffLists(before, after, path, detail)
  else if (areMaps && (path.length === 0 || hasSameSize || !isShort(before, after)))
    yield* diffMaps(before, after, path, detail)
  else if (formatData(before) !== formatData(after)) yield [path, formatReplacement(before, after, detail)]
}

function* diffMaps(before: Fields, after: Fields, path: Path, detail: ChangeDetail): Iterable<Difference> {
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)]))
    yield* diffValues(before[key], after[key], [...path, formatKey(key)], detail)
}

/** A queue that lost its first item and gained a last one shows these two, not every place that changed. */
function* diffLists(
  before: readonly unknown[],
  after: readonly unknown[],
  path: Path,
  detail: ChangeDetail,
): Iterable<Difference> {
  const old = before.map(formatItem)
  const now = after.map(formatItem)
  if (old.length === now.length && old.every((item, index) => item === now[index])) return
  if (isShort(before, after)) return yield [path, formatReplacement(before, after, detail)]
  const isOneItem = old.length === now.length && old.filter((item, index) => item !== now[index]).length === 1
  const isOneField = (): boolean =>
    before.flatMap((item, at) => [...diffValues(item, after[at], [], detail)]).length === 1
  // `isCollection` says that a list is a sorted set of records, whose positions mean nothing. It is shown as the items
  // that it lost and gained, unless only one field of one item has changed.
  if (!(isOneItem && isOneField()) && isCollection(before) && isCollection(after)) {
    const moved = [...subtract(old, now).map((item) => `− ${item}`), ...subtract(now, old).map((item) => `+ ${item}`)]
    return yield [path, detail.moved(moved)]
  }
  // Any other list is tried as a queue. `kept` is the index of the first old item that is still there.
  const kept = firstKept(old, now)
  if ((kept < before.length && !isOneItem) || after.length === 0 || before.length === 0) {
    const gone = old.slice(0, kept).map((item) => `− ${item}`)
    const come = now.slice(before.length - kept).map((item) => `+ ${item}`)
    return yield [path, detail.moved([...gone, ...come])]
  }
  if (before.length === after.length)
    for (const [index, item] of before.entries())
      yield* diffValues(item, after[index], [...path, String(index)], detail)
  else yield [path, formatReplacement(before, after, detail)]
}

/** The items of one bag that the other lacks. */
const subtract = (items: readonly string[], others: readonly string[]): readonly string[] =>
  others.reduce((left, item) => (left.includes(item) ? left.toSpliced(left.indexOf(item), 1) : left), items)

/** The first index from which the old list is the beginning of the new one. */
function firstKept(old: readonly string[], now: readonly string[]): number {
  function startsAt(from: number): boolean {
    for (let index = from; index < old.length; index += 1) if (old[index] !== now[index - from]) return false
    return true
  }
  for (let from = 0; from < old.length; from += 1) if (old.length - from <= now.length && startsAt(from)) return from
  return old.length
}

type Fields = Readonly<Record<string, unknown>>

const isShort = (before: unknown, after: unknown): boolean =>
  formatData(before).length <= shortValue && formatData(after).length <= shortValue

const formatReplacement = (before: unknown, after: unknown, detail: ChangeDetail): string =>
  detail.replaced(formatData(before), formatData(after))
