// Questions about the log in a node's Raft state. Entries count from 1, and a compacted entry has no term, except perhaps the last one.

import type { RaftState } from "../protocol/node-types.ts"

export interface EntryId {
  readonly index: number
  /** Undefined if it is not known. */
  readonly term: number | undefined
}

export const lastIndexOf = ({ snapshotIndex = 0, terms }: RaftState): number => snapshotIndex + terms.length

export const storedIndexOf = (raft: RaftState): number => raft.storedIndex ?? lastIndexOf(raft)

/** Undefined for an entry that is missing or compacted. */
export function termAt({ snapshotIndex = 0, snapshotTerm, terms }: RaftState, index: number): number | undefined {
  if (index === snapshotIndex) return index === 0 ? undefined : snapshotTerm
  return index < snapshotIndex ? undefined : terms[index - snapshotIndex - 1]
}

/** Only committed entries are compacted, so a snapshot has every entry that it covers. */
export function hasEntry(log: RaftState, { index, term }: EntryId): boolean {
  if (index > lastIndexOf(log)) return false
  const own = termAt(log, index)
  return own === undefined || term === undefined || own === term
}

/** The last index up to which a node's log has the entries that it had before. */
export function findLastKeptIndex(before: RaftState, after: RaftState): number {
  const end = Math.min(lastIndexOf(before), lastIndexOf(after))
  let index = Math.max(before.snapshotIndex ?? 0, after.snapshotIndex ?? 0)
  while (index < end && termAt(before, index + 1) === termAt(after, index + 1)) index += 1
  return Math.min(index, end)
}

export const formatEntry = ({ index, term }: EntryId): string =>
  `entry ${index}${term === undefined ? "" : ` of term ${term}`}`

/** For example, `snapshot(2)@1 3-5@2 6@4`. Each term follows an @. */
export function formatLog({ snapshotIndex = 0, snapshotTerm, terms }: RaftState): string {
  const ranges: string[] = []
  let first = snapshotIndex + 1
  for (const [at, term] of terms.entries()) {
    if (terms[at + 1] === term) continue
    const last = snapshotIndex + at + 1
    ranges.push(`${first === last ? first : `${first}-${last}`}@${term}`)
    first = last + 1
  }
  const snapshot = `snapshot(${snapshotIndex})${snapshotTerm === undefined ? "" : `@${snapshotTerm}`}`
  return [...(snapshotIndex > 0 ? [snapshot] : []), ...ranges].join(" ") || "empty"
}
