// Raft's elections, log replication and snapshots (Ongaro and Ousterhout, 2014), with well-known bugs behind a switch.
// A node has no socket and no timer, so its owner decides when a message arrives and when time passes.

import { type Disk, type Entry, Log, type Snapshot } from "./disk.ts"

export const bugs = {
  "figure-8": "commits an entry of an older term by counting its replicas",
  "vote-not-saved": "forgets its vote in a restart",
  "vote-any-log": "votes for a candidate whose log is behind",
  "stale-vote-reply": "counts a vote from an earlier term",
  "duplicate-vote": "counts a repeated vote twice",
  "stale-append-truncates": "cuts off its log after a late append",
  "match-from-own-log": "assumes that a reply covers the leader's whole log",
  "local-read": "reads without asking a majority",
  "never-catches-up": "the last node commits nothing as a follower",
  "stale-append-reply": "counts a reply from an earlier term in which it led",
  "vote-forgotten": "forgets its vote when it hears from the leader",
  "late-sync": "syncs new entries only in its next step, after it has confirmed them",
  "snapshot-rolls-back": "installs a late snapshot, although it has committed more",
  "snapshot-keeps-conflict": "keeps its log if that reaches a received snapshot, without comparing the terms",
  "snapshot-drops-suffix": "drops its whole log for a received snapshot, although that log matches it",
  "snapshot-wrong-term": "gives a snapshot the current term, and not that of its last entry",
  "snapshot-ignored-in-vote": "votes as if its log were empty when all entries are compacted",
  "snapshot-beyond-commit": "also compacts the entries that are not committed",
  "snapshot-late-sync": "syncs a snapshot only in its next step, after it has deleted the log",
  "snapshot-wrong-match": "assumes that a follower with its snapshot has the leader's whole log",
} as const

export type Bug = keyof typeof bugs

type Body =
  | { type: "vote"; lastIndex: number; lastTerm: number }
  | { type: "vote-reply"; isGranted: boolean }
  | { type: "append"; prevIndex: number; prevTerm: number; entries: readonly Entry[]; commitIndex: number }
  | { type: "snapshot"; snapshot: Snapshot }
  | { type: "append-reply" | "snapshot-reply"; isStored: boolean; index: number }

export type Message = Body & { readonly term: number }
type MessageOf<Type> = Extract<Message, { type: Type }>

interface RaftOptions {
  readonly id: number
  readonly voters: readonly number[]
  readonly disk: Disk
  readonly bug?: Bug | undefined
  /** The node takes a snapshot whenever it has applied so many entries since the last one. */
  readonly snapshotThreshold?: number | undefined
  random(): number
  send(to: number, message: Message): void
}

/** The longest election timeout. A leader sends a heartbeat in every tick. */
export const electionTicks = 10

export class Raft {
  role: "follower" | "candidate" | "leader" = "follower"
  /** The state machine. */
  values: number[] = []
  readonly #options: RaftOptions
  readonly #disk: Disk
  readonly #bug: Bug | undefined
  readonly #peers: readonly number[]
  readonly #onApplied = new Map<Entry, () => void>()
  #progress = new Map<number, { next: number; match: number }>()
  #votes: number[] = []
  #commitIndex = 0
  #ticksLeft = 0

  constructor(options: RaftOptions) {
    this.#options = options
    this.#disk = options.disk
    this.#bug = options.bug
    this.#peers = options.voters.filter((id) => id !== options.id)
    if (this.#bug === "vote-not-saved") this.#disk.votedFor = undefined
    this.#restore()
    this.#resetTimer()
  }

  tick(): void {
    this.#disk.sync()
    this.#ticksLeft -= 1
    if (this.role === "leader") this.#replicateToAll()
    else if (this.#ticksLeft <= 0) this.#campaign()
  }

  /** Returns false unless this node leads. */
  propose(value: number | undefined, onApplied: () => void): boolean {
    if (this.role !== "leader") return false
    const entry = { term: this.#disk.term, value }
    this.#disk.log = this.#log.replaceAfter(this.#log.lastIndex, [entry])
    this.#disk.sync()
    this.#onApplied.set(entry, onApplied)
    this.#replicateToAll()
    return true
  }

  read(onRead: (values: readonly number[]) => void): boolean {
    const seemsCurrent = this.role === "leader" && this.#log.termAt(this.#commitIndex) === this.#disk.term
    if (this.#bug !== "local-read" || !seemsCurrent) return this.propose(undefined, () => onRead(this.values))
    onRead(this.values)
    return true
  }

  /** Replaces the applied entries with the state machine. */
  takeSnapshot(): void {
    const index = this.#bug === "snapshot-beyond-commit" ? this.#log.lastIndex : this.#commitIndex
    if (index <= this.#log.snapshot.index) return
    const term = this.#bug === "snapshot-wrong-term" ? this.#disk.term : this.#log.termAt(index)
    this.#saveSnapshot({ index, term, values: [...this.values] }, this.#log.entriesAfter(index))
  }

  receive(message: Message, from: number): void {
    this.#disk.sync()
    if (message.term > this.#disk.term) {
      if (this.role === "leader") this.#resetTimer()
      this.role = "follower"
      this.#disk.term = message.term
      this.#disk.votedFor = undefined
    }
    if (message.type === "vote") this.#handleVote(message, from)
    else if (message.type === "vote-reply") this.#handleVoteReply(message, from)
    else if (message.type === "append") this.#handleAppend(message, from)
    else if (message.type === "snapshot") this.#handleSnapshot(message, from)
    else this.#handleReply(message, from)
  }

  #campaign(): void {
    this.role = "candidate"
    this.#disk.term += 1
    this.#disk.votedFor = this.#options.id
    this.#votes = [this.#options.id]
    this.#resetTimer()
    const { lastIndex } = this.#log
    for (const peer of this.#peers) this.#send(peer, { type: "vote", lastIndex, lastTerm: this.#log.termAt(lastIndex) })
  }

  #handleVote({ term, lastIndex, lastTerm }: MessageOf<"vote">, candidate: number): void {
    const seemsEmpty = this.#bug === "snapshot-ignored-in-vote" && this.#log.lastIndex === this.#log.snapshot.index
    const lead = seemsEmpty ? 0 : lastTerm - this.#log.termAt(this.#log.lastIndex) || lastIndex - this.#log.lastIndex
    const isFree = term === this.#disk.term && (this.#disk.votedFor ?? candidate) === candidate
    const isGranted = isFree && (lead >= 0 || this.#bug === "vote-any-log")
    if (isGranted) {
      this.#disk.votedFor = candidate
      this.#resetTimer()
    }
    this.#send(candidate, { type: "vote-reply", isGranted })
  }

  #handleVoteReply({ term, isGranted }: MessageOf<"vote-reply">, voter: number): void {
    if (this.role !== "candidate" || !isGranted) return
    if (term < this.#disk.term && this.#bug !== "stale-vote-reply") return
    if (!this.#votes.includes(voter) || this.#bug === "duplicate-vote") this.#votes.push(voter)
    if (2 * this.#votes.length <= this.#options.voters.length) return
    this.role = "leader"
    this.#progress = new Map(this.#peers.map((peer) => [peer, { next: this.#log.lastIndex + 1, match: 0 }]))
    this.#replicateToAll()
  }

  #replicateToAll(): void {
    for (const [peer, { next }] of this.#progress) this.#replicate(peer, next - 1)
  }

  #replicate(peer: number, prevIndex: number): void {
    const { snapshot } = this.#log
    if (prevIndex < snapshot.index) {
      this.#send(peer, { type: "snapshot", snapshot })
      return
    }
    this.#send(peer, {
      type: "append",
      prevIndex,
      prevTerm: this.#log.termAt(prevIndex),
      entries: this.#log.entriesAfter(prevIndex),
      commitIndex: this.#commitIndex,
    })
  }

  #follow(): void {
    this.role = "follower"
    this.#resetTimer()
    if (this.#bug === "vote-forgotten") this.#disk.votedFor = undefined
  }

  #handleAppend({ term, prevIndex, prevTerm, entries, commitIndex }: MessageOf<"append">, leader: number): void {
    const isCurrent = term === this.#disk.term
    if (isCurrent) this.#follow()
    // Compacted entries are committed, so the leader has the same ones.
    const isMatch = prevIndex < this.#log.snapshot.index || this.#log.termAt(prevIndex) === prevTerm
    if (!isCurrent || !isMatch) {
      this.#send(leader, { type: "append-reply", isStored: false, index: Math.min(prevIndex - 1, this.#log.lastIndex) })
      return
    }
    this.#store(prevIndex, entries)
    const index = prevIndex + entries.length
    if (!this.#isStuck) this.#commit(Math.min(commitIndex, index))
    this.#send(leader, { type: "append-reply", isStored: true, index })
  }

  #store(prevIndex: number, entries: readonly Entry[]): void {
    if (this.#bug === "stale-append-truncates")
      this.#disk.log = this.#log.replaceAfter(Math.max(prevIndex, this.#commitIndex), [])
    for (const [offset, entry] of entries.entries()) {
      const index = prevIndex + 1 + offset
      if (index <= this.#log.snapshot.index || this.#log.termAt(index) === entry.term) continue
      if (index <= this.#commitIndex) throw new Error(`the leader overwrites the committed entry ${index}`)
      this.#disk.log = this.#log.replaceAfter(index - 1, entries.slice(offset))
    }
    if (this.#bug !== "late-sync") this.#disk.sync()
  }

  #handleSnapshot({ term, snapshot }: MessageOf<"snapshot">, leader: number): void {
    const isCurrent = term === this.#disk.term
    if (isCurrent) {
      this.#follow()
      if (this.#needs(snapshot)) {
        this.#saveSnapshot(snapshot, [])
        this.#restore()
      } else if (!this.#isStuck) this.#commit(snapshot.index)
    }
    this.#send(leader, { type: "snapshot-reply", isStored: isCurrent, index: snapshot.index })
  }

  /** A log that has the snapshot's last entry must stay, because the leader may have counted its later entries. */
  #needs({ index, term }: Snapshot): boolean {
    if (index <= this.#commitIndex) return this.#bug === "snapshot-rolls-back" && index < this.#commitIndex
    if (index > this.#log.lastIndex || this.#bug === "snapshot-drops-suffix") return true
    return this.#log.termAt(index) !== term && this.#bug !== "snapshot-keeps-conflict"
  }

  #saveSnapshot(snapshot: Snapshot, entries: readonly Entry[]): void {
    const log = new Log(snapshot, entries)
    // With the bug, only the deletion of the old entries is durable at first.
    this.#disk.log = this.#bug === "snapshot-late-sync" ? new Log(this.#log.snapshot, []) : log
    this.#disk.sync()
    this.#disk.log = log
  }

  #restore(): void {
    if (this.#isStuck) return
    this.values = [...this.#log.snapshot.values]
    this.#commitIndex = this.#log.snapshot.index
  }

  #handleReply({ type, term, isStored, index }: MessageOf<"append-reply" | "snapshot-reply">, follower: number): void {
    const progress = this.#progress.get(follower)
    if (this.role !== "leader" || progress === undefined || index > this.#log.lastIndex) return
    if (term < this.#disk.term && this.#bug !== "stale-append-reply") return
    if (!isStored) {
      if (index < 0 || index + 1 >= progress.next) return
      progress.next = index + 1
      this.#replicate(follower, index)
      return
    }
    const coversAll = this.#bug === (type === "append-reply" ? "match-from-own-log" : "snapshot-wrong-match")
    progress.match = Math.max(progress.match, coversAll ? this.#log.lastIndex : index)
    progress.next = progress.match + 1
    const matches = [this.#log.lastIndex, ...[...this.#progress.values()].map(({ match }) => match)].sort(
      (a, b) => b - a,
    )
    const onMajority = matches[Math.floor(matches.length / 2)] ?? 0
    if (this.#log.termAt(onMajority) === this.#disk.term || this.#bug === "figure-8") this.#commit(onMajority)
  }

  #commit(index: number): void {
    while (this.#commitIndex < Math.min(index, this.#log.lastIndex)) {
      this.#commitIndex += 1
      const entry = this.#log.entryAt(this.#commitIndex)
      if (entry?.value !== undefined) this.values.push(entry.value)
      if (entry !== undefined) this.#onApplied.get(entry)?.()
    }
    const { snapshotThreshold = Number.POSITIVE_INFINITY } = this.#options
    if (this.#commitIndex - this.#log.snapshot.index >= snapshotThreshold) this.takeSnapshot()
  }

  get #isStuck(): boolean {
    return this.#bug === "never-catches-up" && this.#options.id === this.#options.voters.at(-1)
  }

  get #log(): Log {
    return this.#disk.log
  }

  #resetTimer(): void {
    this.#ticksLeft = Math.ceil(((1 + this.#options.random()) * electionTicks) / 2)
  }

  #send(to: number, body: Body): void {
    this.#options.send(to, { ...body, term: this.#disk.term })
  }
}
