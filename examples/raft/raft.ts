// Raft's elections, log replication, snapshots and joint consensus (Ongaro and Ousterhout, 2014), with well-known bugs behind a switch.
// Learners, transfers, pre-vote and check-quorum follow Ongaro's thesis.
// A node has no socket and no timer, so its owner decides when a message arrives and when time passes.

import type { RaftState } from "quorate"
import type { Bug } from "./bugs.ts"
import { type Disk, type Entry, Log, type Snapshot } from "./disk.ts"
import { countChangedVoters, isQuorum, listVoters, type Members } from "./members.ts"

export { type Bug, bugs, productionBugs } from "./bugs.ts"

type Body =
  | { type: "vote"; lastIndex: number; lastTerm: number }
  | { type: "pre-vote"; lastIndex: number; lastTerm: number }
  | { type: "vote-reply" | "pre-vote-reply"; isGranted: boolean }
  | { type: "timeout-now" }
  | { type: "append"; prevIndex: number; prevTerm: number; entries: readonly Entry[]; commitIndex: number }
  | { type: "snapshot"; snapshot: Snapshot }
  | { type: "append-reply" | "snapshot-reply"; isStored: boolean; index: number }

export type Message = Body & { readonly term: number }
type MessageOf<Type> = Message & { type: Type }

interface RaftOptions {
  readonly id: number
  readonly voters: readonly number[]
  readonly disk: Disk
  readonly bug?: Bug | undefined
  /** The node takes a snapshot whenever it has applied so many entries since the last one. */
  readonly snapshotThreshold?: number | undefined
  /** Pre-vote and check-quorum, which keep a cluster available while some links are cut. */
  readonly toleratesPartitions?: boolean | undefined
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
  readonly #firstMembers: Members
  readonly #onApplied = new Map<Entry, () => void>()
  #progress = new Map<number, { next: number; match: number }>()
  #votes: number[] = []
  #isPreVoting = false
  /** At a leader: who has replied since it last checked its quorum. */
  #heard = new Set<number>()
  /** At a follower: for how long it still refuses pre-votes, because it has heard from its leader. */
  #leaseTicks = 0
  #firstIndexOfTerm = 0
  #commitIndex = 0
  #ticksLeft = 0

  constructor(options: RaftOptions) {
    this.#options = options
    this.#disk = options.disk
    this.#bug = options.bug
    this.#firstMembers = { voters: options.voters, learners: [] }
    if (this.#bug === "vote-not-saved") this.#disk.votedFor = undefined
    this.#restore()
    this.#resetTimer()
  }

  get members(): Members {
    return this.#membersAt(this.#log.lastIndex)
  }

  /** For Quorate's checks of Raft's own invariants. */
  describeState(storedIndex: number): RaftState {
    const { snapshot, terms } = this.#log
    return {
      votedFor: this.#disk.votedFor,
      snapshotIndex: snapshot.index,
      snapshotTerm: snapshot.term,
      terms,
      storedIndex,
      commitIndex: this.#commitIndex,
      matchIndex: this.role === "leader" ? this.#matchIndex : undefined,
    }
  }

  tick(): void {
    this.#disk.sync()
    this.#ticksLeft -= 1
    this.#leaseTicks -= 1
    if (this.role === "leader" && this.#ticksLeft <= 0 && this.#options.toleratesPartitions) this.#checkQuorum()
    if (this.role === "leader") this.#replicateToAll()
    else if (this.#ticksLeft <= 0 && this.#mayCampaign) this.#campaign(this.#options.toleratesPartitions === true)
  }

  /** Returns false unless this node leads. */
  propose(value: number | undefined, onApplied: () => void): boolean {
    if (this.role !== "leader") return false
    const entry = { term: this.#disk.term, value }
    this.#onApplied.set(entry, onApplied)
    this.#append(entry)
    return true
  }

  /** A leader makes one change at a time, and ignores others meanwhile. */
  changeMembers(change: (members: Members) => Members | undefined): void {
    if (this.role !== "leader" || this.#log.membersIndex > this.#commitIndex || this.members.outgoing) return
    const members = change(this.members)
    if (members === undefined) return
    const isOneVoter = countChangedVoters(members) === 1
    const skipsJoint = this.#bug === "early-voter-change" && isOneVoter
    this.#append({ term: this.#disk.term, members: skipsJoint ? { ...members, outgoing: undefined } : members })
  }

  /** The request is ignored if the target is behind. */
  transferLeadership(target: number): void {
    const { match = 0 } = this.#progress.get(target) ?? {}
    if (this.#bug === "transfer-forgotten" && this.#firstIndexOfTerm > 1) return
    if (this.role === "leader" && match === this.#log.lastIndex) this.#send(target, { type: "timeout-now" })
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
    this.#saveSnapshot(
      { index, term, values: [...this.values], members: this.#log.membersAt(index) },
      this.#log.entriesAfter(index),
    )
  }

  receive(message: Message, from: number): void {
    this.#disk.sync()
    if (message.term > this.#disk.term) {
      if (this.role === "leader") this.#resetTimer()
      this.role = "follower"
      this.#disk.term = message.term
      this.#disk.votedFor = undefined
      this.#leaseTicks = 0
    }
    if (message.type === "vote") this.#handleVote(message, from)
    else if (message.type === "pre-vote") this.#handlePreVote(message, from)
    else if (message.type === "timeout-now") this.#handleTimeoutNow(message)
    else if (message.type === "append") this.#handleAppend(message, from)
    else if (message.type === "snapshot") this.#handleSnapshot(message, from)
    else if ("isGranted" in message) this.#handleVoteReply(message, from)
    else this.#handleReply(message, from)
  }

  /** A voter that is leaving may have the only log that can win. So it campaigns until it knows that its removal is committed. */
  get #mayCampaign(): boolean {
    const since = this.#bug === "leaving-voter-waits" ? this.#log.lastIndex : this.#commitIndex
    const all = [this.#membersAt(since), ...this.#log.entriesAfter(since).flatMap(({ members }) => members ?? [])]
    return all.some((members) => listVoters(members).includes(this.#options.id))
  }

  #campaign(isPreVoting: boolean): void {
    const { id } = this.#options
    this.role = "candidate"
    this.#isPreVoting = isPreVoting
    if (!isPreVoting || this.#bug === "pre-vote-raises-term") {
      this.#disk.term += 1
      this.#disk.votedFor = id
    }
    this.#votes = [id]
    this.#resetTimer()
    const { lastIndex } = this.#log
    const request = {
      type: isPreVoting ? "pre-vote" : "vote",
      lastIndex,
      lastTerm: this.#log.termAt(lastIndex),
    } as const
    for (const voter of listVoters(this.members)) if (voter !== id) this.#send(voter, request)
    if (this.#bug !== "sole-voter-waits") this.#countVotes()
  }

  #isUpToDate({ lastIndex, lastTerm }: MessageOf<"vote" | "pre-vote">): boolean {
    const seemsEmpty = this.#bug === "snapshot-ignored-in-vote" && this.#log.lastIndex === this.#log.snapshot.index
    const lead = seemsEmpty ? 0 : lastTerm - this.#log.termAt(this.#log.lastIndex) || lastIndex - this.#log.lastIndex
    return lead >= 0 || this.#bug === "vote-any-log"
  }

  #handlePreVote(request: MessageOf<"pre-vote">, candidate: number): void {
    const hasLeader = this.role === "leader" || this.#leaseTicks > 0
    const isGranted = (!hasLeader && this.#isUpToDate(request)) || this.#bug === "pre-vote-always-granted"
    this.#send(candidate, { type: "pre-vote-reply", isGranted })
  }

  #handleVote(request: MessageOf<"vote">, candidate: number): void {
    const isFree = request.term === this.#disk.term && (this.#disk.votedFor ?? candidate) === candidate
    const isGranted = isFree && this.#isUpToDate(request)
    if (isGranted) {
      this.#disk.votedFor = candidate
      this.#resetTimer()
    }
    this.#send(candidate, { type: "vote-reply", isGranted })
  }

  #handleVoteReply({ type, term, isGranted }: MessageOf<"vote-reply" | "pre-vote-reply">, voter: number): void {
    if (this.role !== "candidate" || !isGranted || this.#isPreVoting !== (type === "pre-vote-reply")) return
    if (term < this.#disk.term && this.#bug !== "stale-vote-reply") return
    if (!this.#votes.includes(voter) || this.#bug === "duplicate-vote") this.#votes.push(voter)
    this.#countVotes()
  }

  #handleTimeoutNow({ term }: MessageOf<"timeout-now">): void {
    if (term === this.#disk.term && this.role === "follower" && this.#mayCampaign) this.#campaign(false)
  }

  #countVotes(): void {
    if (!this.#isQuorum(this.#votes)) return
    if (this.#isPreVoting) this.#campaign(false)
    else this.#lead()
  }

  #lead(): void {
    this.role = "leader"
    this.#progress.clear()
    this.#heard.clear()
    this.#ticksLeft = electionTicks
    this.#firstIndexOfTerm = this.#log.lastIndex + 1
    this.#replicateToAll()
    // A change that an earlier leader has begun goes on only once this one has committed something.
    if (this.#log.membersIndex > this.#commitIndex || this.members.outgoing) this.#append({ term: this.#disk.term })
  }

  #checkQuorum(): void {
    const hasQuorum = this.#isQuorum([this.#options.id, ...this.#heard])
    if (this.#bug !== "isolated-leader-stays") this.#heard.clear()
    this.#ticksLeft = electionTicks
    if (!hasQuorum) this.#stepDown()
  }

  #stepDown(): void {
    this.role = "follower"
    this.#resetTimer()
  }

  #append(entry: Entry): void {
    this.#disk.log = this.#log.replaceAfter(this.#log.lastIndex, [entry])
    this.#disk.sync()
    this.#replicateToAll()
    this.#commitOnQuorum()
  }

  #replicateToAll(): void {
    const { members } = this
    for (const peer of [...listVoters(members), ...(this.#bug === "learner-starves" ? [] : members.learners)]) {
      if (peer === this.#options.id) continue
      const progress = this.#progress.get(peer) ?? { next: this.#log.lastIndex + 1, match: 0 }
      this.#progress.set(peer, progress)
      this.#replicate(peer, progress.next - 1)
    }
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
    this.#leaseTicks = electionTicks / 2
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
    this.#heard.add(follower)
    if (!isStored) {
      if (index < 0 || index + 1 >= progress.next) return
      progress.next = index + 1
      this.#replicate(follower, index)
      return
    }
    const coversAll = this.#bug === (type === "append-reply" ? "match-from-own-log" : "snapshot-wrong-match")
    progress.match = Math.max(progress.match, coversAll ? this.#log.lastIndex : index)
    progress.next = progress.match + 1
    this.#commitOnQuorum()
  }

  #commitOnQuorum(): void {
    const { id } = this.#options
    const { learners } = this.members
    const voterOf = (peer: number): number => (this.#bug === "learner-counts" && learners.includes(peer) ? id : peer)
    const isOnQuorum = (index: number): boolean =>
      this.#isQuorum([id, ...[...this.#progress].flatMap(([peer, { match }]) => (match >= index ? voterOf(peer) : []))])
    let index = this.#log.lastIndex
    while (index > this.#commitIndex && !isOnQuorum(index)) index -= 1
    if (this.#log.termAt(index) !== this.#disk.term && this.#bug !== "figure-8") return
    this.#commit(index)
    if (this.#log.membersIndex <= this.#commitIndex) this.#finishChange()
  }

  /** Takes the next step once the last change of the members is committed. */
  #finishChange(): void {
    const { outgoing, ...members } = this.members
    if (outgoing && this.#bug === "joint-abandoned" && this.#log.membersIndex < this.#firstIndexOfTerm) return
    if (outgoing) this.#append({ term: this.#disk.term, members })
    else if (!members.voters.includes(this.#options.id)) this.#stepDown()
  }

  #isQuorum(ids: readonly number[]): boolean {
    const { members } = this
    return isQuorum(this.#bug === "joint-counts-new-only" ? { ...members, outgoing: undefined } : members, ids)
  }

  #membersAt(index: number): Members {
    return this.#log.membersAt(index) ?? this.#firstMembers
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

  get #matchIndex(): Record<number, number> {
    const byPeer: Record<number, number> = {}
    for (const [peer, { match }] of this.#progress) byPeer[peer] = match
    return byPeer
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
