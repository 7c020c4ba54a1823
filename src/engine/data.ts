// Freezes, compares and prints plain JSON data, of which all states and choices consist.

import { isPlainRecord } from "../support/collections.ts"
import { isView } from "./getter-record.ts"

/** Whether this is an object or an array. */
export const isObject = (value: unknown): value is object => typeof value === "object" && value !== null

/**
 * Objects that are frozen with all their parts. A record or a short array that contains no object is not added,
 * because checking it again is quicker.
 */
const deeplyFrozen = new WeakSet<object>()
const flatItemsMax = 8

/**
 * Freezes plain data with all its parts, also the parts of objects that were frozen before. Other objects are left as they
 * are: a state that holds one is rejected, and typed arrays cannot be frozen. A view is replaced by a copy of its present contents.
 */
export function deepFreeze<T>(data: T): T {
  if (!isObject(data) || deeplyFrozen.has(data)) return data
  if (!Array.isArray(data) && !isPlainRecord(data)) return data
  const parts = (isView(data) ? copyOf(data) : data) as Record<string, unknown>
  if (Array.isArray(parts) && parts.length > flatItemsMax) deeplyFrozen.add(parts)
  for (const name in parts) {
    const part = parts[name]
    if (!isObject(part)) continue
    deeplyFrozen.add(parts)
    const frozen = deepFreeze(part)
    if (frozen !== part) parts[name] = frozen
  }
  return Object.freeze(parts) as T
}

const copyOf = (view: object): object => (Array.isArray(view) ? [...view] : { ...view })

/** Whether two values of plain JSON data are equal. The order of keys does not matter. */
export function sameData(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (!isObject(a) || !isObject(b)) return Object.is(a, b)
  if (Array.isArray(a)) return Array.isArray(b) && sameItems(a, b)
  if (!isPlainRecord(a) || !isPlainRecord(b)) return false
  let count = 0
  for (const key in a) {
    const part = a[key]
    if (!sameData(part, b[key]) || (part === undefined && !(key in b))) return false
    count += 1
  }
  return count === Object.keys(b).length
}

function sameItems(a: readonly unknown[], b: readonly unknown[]): boolean {
  if (a.length !== b.length) return false
  for (let index = 0; index < a.length; index += 1) if (!sameData(a[index], b[index])) return false
  return true
}

/** Plain JSON data as one line with sorted keys, so that equal data has equal text. */
export function toCanonicalJson(value: unknown): string {
  if (isPlainRecord(value) && isFlatAndSorted(value)) return JSON.stringify(value)
  return JSON.stringify(value, (_key, part: unknown) =>
    isPlainRecord(part) ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1))) : part,
  )
}

/**
 * Whether a record has sorted keys and contains no object, as many choices do. It then needs no replacer, without which
 * `JSON.stringify` is several times as quick.
 */
function isFlatAndSorted(record: Readonly<Record<string, unknown>>): boolean {
  let last = ""
  for (const name in record) {
    if (name < last || isObject(record[name])) return false
    last = name
  }
  return true
}

/** Whether an error is how an engine of JavaScript refuses to change a frozen object. */
export const isWriteToFrozen = (error: unknown): error is TypeError =>
  error instanceof TypeError &&
  /read.?only|not extensible|non-configurable|(cannot|unable to) (delete|remove)/i.test(error.message)
