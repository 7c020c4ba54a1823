// What a node stores. A log never changes, so a power loss only has to go back to the last log that was synced.

/** A read goes through the log too, as an entry without a value. */
export interface Entry {
  readonly term: number
  readonly value?: number | undefined
}

/** The state machine after the entry with that index and term. */
export interface Snapshot {
  readonly index: number
  readonly term: number
  readonly values: readonly number[]
}

/** A snapshot and the entries after it. Indexes count from 1. */
export class Log {
  readonly snapshot: Snapshot
  readonly lastIndex: number
  readonly #entries: readonly Entry[]
  #text: string | undefined

  constructor(snapshot: Snapshot, entries: readonly Entry[]) {
    this.snapshot = snapshot
    this.lastIndex = snapshot.index + entries.length
    this.#entries = entries
  }

  entryAt(index: number): Entry | undefined {
    return this.#entries[index - this.snapshot.index - 1]
  }

  /** Returns -1 for an entry that is missing or compacted. */
  termAt(index: number): number {
    return index === this.snapshot.index ? this.snapshot.term : (this.entryAt(index)?.term ?? -1)
  }

  entriesAfter(index: number): readonly Entry[] {
    return this.#entries.slice(Math.max(0, index - this.snapshot.index))
  }

  replaceAfter(index: number, entries: readonly Entry[]): Log {
    const kept = this.#entries.slice(0, Math.max(0, index - this.snapshot.index))
    return new Log(this.snapshot, [...kept, ...entries])
  }

  /** For example, "log: snapshot(3)@1 5@2 read@2". Each term follows an @. */
  get text(): string {
    if (this.#text === undefined) {
      const { index, term } = this.snapshot
      const parts = this.#entries.map((entry) => `${entry.value ?? "read"}@${entry.term}`)
      if (index > 0) parts.unshift(`snapshot(${index})@${term}`)
      this.#text = `log: ${parts.join(" ") || "empty"}`
    }
    return this.#text
  }
}

/** What survives a crash. The term and the vote are always synced. */
export class Disk {
  term = 0
  votedFor: number | undefined
  log: Log = new Log({ index: 0, term: 0, values: [] }, [])
  #syncedLog = this.log

  sync(): void {
    this.#syncedLog = this.log
  }

  losePower(): void {
    this.log = this.#syncedLog
  }
}
