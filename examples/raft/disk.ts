// What a node stores. A log never changes, so a power loss only has to go back to the last log that was synced.

import type { Members } from "./members.ts"

/** A read goes through the log too, as an entry without a value. */
export interface Entry {
  readonly term: number
  readonly value?: number | undefined
  /** They count from the moment at which the entry is in a log. */
  readonly members?: Members | undefined
}

/** The state machine after the entry with that index and term. */
export interface Snapshot {
  readonly index: number
  readonly term: number
  readonly values: readonly number[]
  /** Undefined while the cluster has its first members. */
  readonly members?: Members | undefined
}

/** A snapshot and the entries after it. Indexes count from 1. */
export class Log {
  readonly snapshot: Snapshot
  readonly lastIndex: number
  /** The index of the last change of the members, or that of the snapshot. */
  readonly membersIndex: number
  readonly terms: readonly number[]
  readonly #entries: readonly Entry[]
  #text: string | undefined

  constructor(snapshot: Snapshot, entries: readonly Entry[]) {
    this.snapshot = snapshot
    this.lastIndex = snapshot.index + entries.length
    this.membersIndex = snapshot.index + entries.findLastIndex(({ members }) => members) + 1
    this.terms = entries.map(({ term }) => term)
    this.#entries = entries
  }

  entryAt(index: number): Entry | undefined {
    return this.#entries[index - this.snapshot.index - 1]
  }

  /** Returns -1 for an entry that is missing or compacted. */
  termAt(index: number): number {
    return index === this.snapshot.index ? this.snapshot.term : (this.entryAt(index)?.term ?? -1)
  }

  membersAt(index: number): Members | undefined {
    for (let at = Math.min(index, this.membersIndex); at > this.snapshot.index; at -= 1)
      if (this.entryAt(at)?.members) return this.entryAt(at)?.members
    return this.snapshot.members
  }

  entriesAfter(index: number): readonly Entry[] {
    return this.#entries.slice(Math.max(0, index - this.snapshot.index))
  }

  replaceAfter(index: number, entries: readonly Entry[]): Log {
    const kept = this.#entries.slice(0, Math.max(0, index - this.snapshot.index))
    return new Log(this.snapshot, [...kept, ...entries])
  }

  /** The last index up to which another log has the same entries. */
  findLastSharedIndex(other: Log): number {
    if (other === this) return this.lastIndex
    let index = this.snapshot.index
    if (other.snapshot.index < index && other.termAt(index) !== this.snapshot.term) return other.snapshot.index
    while (index < this.lastIndex && other.termAt(index + 1) === this.termAt(index + 1)) index += 1
    return index
  }

  /** For example, "log: snapshot(3)@1 5@2 read@2". Each term follows an @. */
  get text(): string {
    if (this.#text === undefined) {
      const { index, term } = this.snapshot
      const parts = this.#entries.map(
        ({ value, members, term }) => `${value ?? formatMembers(members) ?? "read"}@${term}`,
      )
      if (index > 0) parts.unshift(`snapshot(${index})@${term}`)
      this.#text = `log: ${parts.join(" ") || "empty"}`
    }
    return this.#text
  }
}

/** For example, "{1,2|1,3}" for a joint configuration, and "{1,2+3}" with a learner. */
const formatMembers = (members: Members | undefined): string | undefined =>
  members &&
  `{${members.outgoing ? `${members.outgoing}|` : ""}${members.voters}${members.learners.map((id) => `+${id}`).join("")}}`

/** What survives a crash. The term and the vote are always synced. */
export class Disk {
  term = 0
  votedFor: number | undefined
  log: Log = new Log({ index: 0, term: 0, values: [] }, [])
  #syncedLog = this.log

  get storedIndex(): number {
    return this.log.findLastSharedIndex(this.#syncedLog)
  }

  sync(): void {
    this.#syncedLog = this.log
  }

  losePower(): void {
    this.log = this.#syncedLog
  }
}
