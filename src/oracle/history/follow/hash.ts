// A structural hash of immutable states, with which possible-states.ts finds duplicates. States with equal hashes are
// still compared in full, so a collision costs only time. The small numbers 1, 2, 3 and 5 are the start values for
// integers, lists, records and texts. The large ones are the multipliers of FNV and MurmurHash3.

import { isPlainRecord } from "../../../support/collections.ts"

/** A number for plain data that never changes. Equal values have the same, and others hardly ever. */
export type HashFunction = (value: unknown) => number

/** The numbers of objects are remembered, so of the next state only the changed parts are read. */
export function newHash(): HashFunction {
  const byObject = new WeakMap<object, number>()
  const byKey = new Map<string, number>()

  function hashOf(value: unknown): number {
    if (typeof value === "number" && Number.isInteger(value)) return mix(1, value | 0)
    if (typeof value !== "object" || value === null) return hashText(String(value))
    const known = byObject.get(value)
    if (known !== undefined) return known
    let hash = 0
    if (Array.isArray(value)) hash = hashList(value)
    else if (isPlainRecord(value)) hash = hashRecord(value)
    byObject.set(value, hash)
    return hash
  }

  function hashList(items: readonly unknown[]): number {
    let hash = 2
    for (const item of items) hash = mix(hash, hashOf(item))
    return hash
  }

  /** The order of keys does not matter. */
  function hashRecord(record: Readonly<Record<string, unknown>>): number {
    let sum = 3
    for (const key in record) sum = (sum + mix(hashKey(key), hashOf(record[key]))) | 0
    return sum
  }

  function hashKey(key: string): number {
    const known = byKey.get(key)
    if (known !== undefined) return known
    const hash = hashText(key)
    byKey.set(key, hash)
    return hash
  }

  return hashOf
}

function hashText(text: string): number {
  let hash = 5
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return hash
}

function mix(a: number, b: number): number {
  const product = Math.imul(a ^ Math.imul(b, 0x85ebca6b), 0xc2b2ae35)
  return product ^ (product >>> 15)
}
