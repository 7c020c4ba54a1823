// Copies the status of a node in this process, so that the node's next step cannot change it.

import { isRecord } from "../../support/collections.ts"
import { normaliseName } from "../../support/nearest.ts"
import { findIntendedName } from "../../support/similar-names.ts"
import { AdapterError } from "../protocol/connection.ts"
import type { NodeStatus } from "../protocol/node-types.ts"
import { hasOnlyRaftKeys } from "../protocol/step-output.ts"

const statusKeys: readonly string[] = [
  "role",
  "epoch",
  "committed",
  "voters",
  "learners",
  "features",
  "recovering",
  "text",
  "raft",
] satisfies (keyof NodeStatus)[]

export const copyList = <T>(value: T): T => (Array.isArray(value) ? (value.slice() as T) : value)

/** It keeps whatever is invalid, because the result of the step is checked later. A `Map` is as good as a record. */
export function copyRaftState(state: unknown): unknown {
  if (!isRecord(state) || !hasOnlyRaftKeys(state)) return state
  const { votedFor, snapshotIndex, snapshotTerm, terms, storedIndex, commitIndex, matchIndex: given } = state
  const matchIndex = given instanceof Map ? Object.fromEntries(given) : isRecord(given) ? { ...given } : given
  return { votedFor, snapshotIndex, snapshotTerm, terms: copyList(terms), storedIndex, commitIndex, matchIndex }
}

/**
 * Adds the keys that Quorate does not read to `unused`. A status may be an object of the library with further fields, so those are
 * allowed. But a key that looks like a missing one is refused, because the check would silently do without that field.
 */
export function checkStatusKeys(status: object, unused: Set<string>): void {
  for (const key in status) {
    if (statusKeys.includes(key) || unused.has(key)) continue
    const missing = statusKeys.filter((known) => !(known in status))
    const intended = findIntendedName(normaliseName(key), missing)
    if (intended !== undefined) throw new AdapterError("status", `unknown key ${key}; did you mean ${intended}?`)
    unused.add(key)
  }
}
