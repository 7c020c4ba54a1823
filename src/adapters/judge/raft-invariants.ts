// The invariants of Raft's proof (Ongaro's thesis, figure 3.2), for an adapter whose status has the field `raft`.
//
// Most bugs damage a node's state long before a client can see it, and the next election usually repairs the damage. These rules
// fail in the step that does the damage.
//
// Each rule must hold in every correct design, so each asks only for what another node already relies on:
//
// - With asynchronous storage, a node's memory is ahead of its disk, and a crash takes the difference back. So an epoch, a vote or
//   a commit counts only once the node shows it with empty queues.
// - No rule counts a majority. So it does not matter when a change of the voters takes effect, or whether a configuration is joint.
// - No rule reads a message. So it does not matter whether a leader sends its entries, or its followers fetch them.
//
// A state that only looks dangerous is no violation. `nodes/generate/suspicions.ts` then chooses events that would expose it.

import type { NodeSettings, NodeStatus, RaftState } from "../protocol/node-types.ts"
import { type AdapterRule, RuleViolation } from "../protocol/rules.ts"
import {
  type EntryId,
  findLastKeptIndex,
  formatEntry,
  formatLog,
  hasEntry,
  lastIndexOf,
  storedIndexOf,
  termAt,
} from "./raft-log.ts"

/** What one step has shown of its node. */
export interface ObservedStep {
  readonly node: number
  readonly status: NodeStatus
  readonly isBoot: boolean
  /** Whether the node has been recovering ever since a restart. Only then may it lack its state. */
  readonly hasLostState: boolean
  /** Whether the node's queues are empty after the step. */
  readonly isIdle: boolean
  /** The message that the step has received, with the epoch that its sender had. */
  readonly received?: { readonly from: number; readonly epoch: number } | undefined
  readonly sent: readonly { readonly to: number }[]
}

export interface Vote {
  readonly epoch: number
  /** Undefined where only the epoch matters. */
  readonly candidate: number | undefined
}

/** What the rules remember of a node. */
export interface RaftNode {
  readonly id: number
  status: NodeStatus
  raft: RaftState
  isIdle: boolean
  /** The newest epoch that the node has ever had. A leader of that epoch may have replaced some of its entries. */
  highestEpoch: number
  /** The last entry of its log that was compared with the committed ones. */
  comparedIndex: number
  /** The last vote for a candidate to which it has also sent something. */
  announcedVote?: Vote
  /** The newest epoch that another node relies on, with the node's vote in it. A restart must keep both. */
  promise?: Vote | undefined
}

interface CommittedEntry extends EntryId {
  /** The node that first showed the entry as committed, and its epoch then. The commit happened in that epoch or before. */
  readonly node: number
  readonly epoch: number
}

interface Predecessor {
  readonly term: number
  readonly node: number
}

export class RaftInvariants {
  /** The nodes whose last status had a Raft state, by id. */
  readonly nodes = new Map<number, RaftNode>()
  /** How much the rules had to check. A report names each rule that had nothing. */
  readonly counts = {
    raftStates: 0,
    statusesWithoutRaft: 0,
    recoveringStatuses: 0,
    statusesWithEntries: 0,
    storedIndexes: 0,
    votesToKeep: 0,
    committedEntries: 0,
    matchIndexChecks: 0,
  }
  /** By index, with gaps where only a snapshot has shown the commit. */
  readonly #committed: (CommittedEntry | undefined)[] = []
  /** By index and term: the term of the entry before it, in the first log that had both. */
  readonly #predecessors: (Map<number, Predecessor> | undefined)[] = []
  readonly #leaderOfEpoch = new Map<number, number>()
  /** By node: its `promise` when its status ceased to have a Raft state. It applies again once a status has one. */
  readonly #unseenPromises = new Map<number, Vote | undefined>()
  /** By node: its last promise before it lost its state. It may forget that vote, but not give another one. */
  readonly #lostPromises = new Map<number, Vote | undefined>()
  readonly #skipRules: readonly string[]
  readonly #leaderReplacesVote: boolean

  constructor({ leaderReplacesVote = false }: Partial<NodeSettings>, skipRules: readonly string[] = []) {
    this.#skipRules = skipRules
    this.#leaderReplacesVote = leaderReplacesVote
  }

  get lastCommitted(): EntryId | undefined {
    return this.#committed.at(-1)
  }

  /** Throws a `RuleViolation`, unless its rule is skipped. */
  see(step: ObservedStep): void {
    const { node: id, status, isBoot, hasLostState, isIdle } = step
    const { raft, epoch } = status
    const known = this.nodes.get(id)
    if (status.role === "leader") this.#leaderOfEpoch.set(epoch, id)
    if (hasLostState && known !== undefined) this.#lostPromises.set(id, known.promise)
    this.#checkLostPromise(id, status)
    if (raft === undefined || hasLostState) {
      this.counts[hasLostState ? "recoveringStatuses" : "statusesWithoutRaft"] += 1
      if (hasLostState) this.#unseenPromises.delete(id)
      else if (known !== undefined) this.#unseenPromises.set(id, known.promise)
      this.nodes.delete(id)
      return
    }
    this.counts.raftStates += 1
    if (lastIndexOf(raft) > 0) this.counts.statusesWithEntries += 1
    if (raft.storedIndex !== undefined) this.counts.storedIndexes += 1
    const promise = this.#unseenPromises.get(id)
    const node: RaftNode = known ?? { id, status, raft, isIdle, highestEpoch: epoch, comparedIndex: 0, promise }
    const hasWon = status.role === "leader" && node.status.role !== "leader"
    const previousEpoch = node.status.epoch
    // Up to this index, the step has left the log unchanged. So only later entries need to be checked again.
    const keptIndex = known === undefined ? 0 : findLastKeptIndex(known.raft, raft)
    if (known !== undefined && !isBoot) this.#checkAppendOnly(known, status, raft, keptIndex)
    node.status = status
    node.raft = raft
    node.isIdle = isIdle
    node.highestEpoch = Math.max(node.highestEpoch, epoch)
    node.comparedIndex = Math.min(node.comparedIndex, keptIndex)
    this.nodes.set(id, node)

    if (epoch < previousEpoch && !isBoot) this.#violateEpoch(node, previousEpoch)
    this.#checkPromise(node)
    this.#notePromise(node, step)
    if (hasWon && step.received?.epoch === epoch) this.#noteDecisiveVote(node, step.received.from)
    this.#checkNewEntries(node, keptIndex)
    if (isIdle) this.#checkCommitted(node)
    for (const leader of this.nodes.values()) if (leader.status.role === "leader") this.#checkLeader(leader, node)
  }

  #checkLostPromise(id: number, { epoch, raft }: NodeStatus): void {
    const promise = this.#lostPromises.get(id)
    const vote = raft?.votedFor
    if (promise?.epoch !== epoch || promise.candidate === undefined || !vote) return
    if (vote === promise.candidate || vote === this.#leaderOfEpoch.get(epoch)) return
    const detail = `Node ${id} has voted for ${promise.candidate} in epoch ${epoch}, and now votes for ${vote}.`
    this.#violate("votes-and-epochs-are-kept", detail)
  }

  #checkAppendOnly(
    { id, status, raft }: RaftNode,
    { role, epoch }: NodeStatus,
    now: RaftState,
    keptIndex: number,
  ): void {
    if (status.role !== "leader" || role !== "leader" || status.epoch !== epoch) return
    const index = keptIndex + 1
    if (index > lastIndexOf(raft)) return
    this.#violate(
      "leader-only-appends",
      `Leader ${id} of epoch ${epoch} has dropped ${formatEntry({ index, term: termAt(raft, index) })}. Its log: ${formatLog(now)}.`,
      "A leader has dropped an entry.",
    )
  }

  /** Checks that a node has kept the epoch and the vote that another node relies on. */
  #checkPromise(node: RaftNode): void {
    const { id, promise, status, raft } = node
    if (promise === undefined || status.epoch > promise.epoch) return
    if (status.epoch < promise.epoch) {
      this.#violateEpoch(node, promise.epoch)
      return
    }
    const vote = raft.votedFor ?? undefined
    if (promise.candidate === undefined || vote === promise.candidate) return
    // A node may change its vote to the leader of the epoch, because that cannot make a second node win.
    const leader = this.#leaderOfEpoch.get(status.epoch)
    if (leader !== undefined && (vote === leader || (vote === undefined && this.#leaderReplacesVote))) return
    const now = vote === undefined ? "has forgotten that" : `now votes for ${vote}`
    this.#violate(
      "votes-and-epochs-are-kept",
      `Node ${id} has voted for ${promise.candidate} in epoch ${status.epoch}, and ${now}.`,
    )
  }

  #violateEpoch({ id, status }: RaftNode, epoch: number): void {
    this.#violate("votes-and-epochs-are-kept", `Node ${id} goes back from epoch ${epoch} to ${status.epoch}.`)
  }

  /**
   * Notes what the node must keep from now on. A vote is announced once the node sends anything to its candidate, and
   * binds once the node's queues are empty too. A candidate's vote for itself matters to no other node until it has
   * won.
   */
  #notePromise(node: RaftNode, { sent, isIdle }: ObservedStep): void {
    const { epoch, role } = node.status
    const candidate = node.raft.votedFor ?? undefined
    const isAnnounced = candidate === node.id ? role === "leader" : sent.some(({ to }) => to === candidate)
    const isCurrent = (vote: Vote | undefined): boolean => vote?.epoch === epoch && vote.candidate === candidate
    if (isAnnounced) node.announcedVote = { epoch, candidate }
    if (!isIdle || isCurrent(node.promise)) return
    if (isCurrent(node.announcedVote)) {
      node.promise = { epoch, candidate }
      this.counts.votesToKeep += 1
    } else if (role === "leader") promiseEpoch(node)
  }

  /** The message with which a candidate wins is surely a vote. So its sender must keep that vote, even if its write still waits. */
  #noteDecisiveVote({ id, status: { epoch } }: RaftNode, from: number): void {
    const voter = this.nodes.get(from)
    if (voter?.announcedVote?.epoch !== epoch || voter.announcedVote.candidate !== id) return
    voter.promise = voter.announcedVote
    this.#checkPromise(voter)
  }

  /** If each entry follows the same one in all logs, then logs that share an entry share all earlier ones. */
  #checkNewEntries({ id, raft }: RaftNode, keptIndex: number): void {
    const { snapshotIndex = 0 } = raft
    // A new snapshot can change the predecessor of the first entry, so that entry is always checked.
    this.#checkPredecessor(id, raft, snapshotIndex + 1)
    for (let index = Math.max(snapshotIndex + 1, keptIndex) + 1; index <= lastIndexOf(raft); index += 1)
      this.#checkPredecessor(id, raft, index)
  }

  #checkPredecessor(node: number, raft: RaftState, index: number): void {
    const term = termAt(raft, index)
    const previous = termAt(raft, index - 1)
    if (term === undefined || previous === undefined) return
    const byTerm = this.#predecessors[index] ?? new Map<number, Predecessor>()
    this.#predecessors[index] = byTerm
    const first = byTerm.get(term)
    if (first === undefined) byTerm.set(term, { term: previous, node })
    else if (first.term !== previous)
      this.#violate(
        "logs-match",
        `At node ${node}, ${formatEntry({ index, term })} follows one of term ${previous}. At node ${first.node}, it followed one of term ${first.term}.`,
      )
  }

  #checkCommitted(node: RaftNode): void {
    const { raft } = node
    const { snapshotIndex = 0, commitIndex } = raft
    const end = Math.min(commitIndex, lastIndexOf(raft))
    this.#seeCommitted(node, snapshotIndex)
    for (let index = Math.max(snapshotIndex, node.comparedIndex) + 1; index <= end; index += 1)
      this.#seeCommitted(node, index)
    node.comparedIndex = Math.max(node.comparedIndex, end)
  }

  #seeCommitted({ id, raft, status }: RaftNode, index: number): void {
    const term = termAt(raft, index)
    if (term === undefined) return
    const first = this.#committed[index]
    if (first === undefined) {
      this.#committed[index] = { index, term, node: id, epoch: status.epoch }
      this.counts.committedEntries += 1
    } else if (first.term !== term) {
      const verb = index === raft.snapshotIndex ? "has a snapshot that ends with" : "has committed"
      this.#violate(
        "committed-logs-agree",
        `Node ${id} ${verb} ${formatEntry({ index, term })}, but node ${first.node} had committed ${formatEntry(first)}.`,
      )
    }
  }

  /**
   * Checks the leader's match indexes, and that it has the committed entries. Of the match indexes, it checks only
   * those that the step of the node `changed` can have affected.
   */
  #checkLeader(leader: RaftNode, changed: RaftNode): void {
    if (leader !== changed) this.#checkMatch(leader, changed)
    else for (const follower of this.nodes.values()) if (follower !== leader) this.#checkMatch(leader, follower)
    if (!leader.isIdle) return
    // Logs match, so a log with the last of these entries has all others.
    const { epoch } = leader.status
    const entry = this.#committed.findLast((one) => one !== undefined && one.epoch <= epoch)
    if (entry === undefined || hasEntry(leader.raft, entry)) return
    this.#violate(
      "leader-has-committed-entries",
      `Node ${leader.id} leads in epoch ${epoch} without ${formatEntry(entry)}, which node ${entry.node} had committed in epoch ${entry.epoch}. Its log: ${formatLog(leader.raft)}.`,
      "A leader lacks a committed entry.",
    )
  }

  /**
   * Checks that a follower has stored the entry at its leader's `matchIndex`. A follower that has seen a newer epoch
   * may have replaced it. A learner need not sync, because a leader does not count it. Kafka's observers do not.
   */
  #checkMatch(leader: RaftNode, follower: RaftNode): void {
    const { epoch, voters } = leader.status
    const index = leader.raft.matchIndex?.[follower.id] ?? 0
    if (index === 0 || follower.highestEpoch > epoch || voters?.includes(follower.id) === false) return
    this.counts.matchIndexChecks += 1
    if (follower.isIdle && follower.status.epoch === epoch) promiseEpoch(follower)
    const entry = { index, term: termAt(leader.raft, index) }
    const isInLog = hasEntry(follower.raft, entry)
    if (isInLog && mayBeStored(follower.raft, index)) return
    const lack = isInLog ? "has not stored it yet" : "does not have it"
    this.#violate(
      "counted-entries-are-stored",
      `Leader ${leader.id} counts on ${formatEntry(entry)} at node ${follower.id}, which ${lack}. That node's log: ${formatLog(follower.raft)}, stored up to ${storedIndexOf(follower.raft)}.`,
      `A voter ${lack}.`,
    )
  }

  #violate(rule: AdapterRule, detail: string, problem = detail): void {
    if (this.#skipRules.includes(rule)) return
    // Some libraries learn of a commit before they have its entry. But an adapter that omits its snapshot looks the same.
    const odd = [...this.nodes.values()].find(({ raft }) => raft.commitIndex > lastIndexOf(raft))
    const hint = odd
      ? ` The commitIndex of node ${odd.id} is beyond its log, so check snapshotIndex and terms in its status.`
      : ""
    throw new RuleViolation(rule, detail + hint, problem)
  }
}

/**
 * An entry below the snapshot counts as stored. While a node waits to store a snapshot that has replaced its log, its
 * status no longer shows which older entries its disk has.
 */
const mayBeStored = (raft: RaftState, index: number): boolean =>
  index <= storedIndexOf(raft) || index < (raft.snapshotIndex ?? 0)

/** Notes that the node must keep its epoch. A vote that it has promised in that epoch stays. */
function promiseEpoch(node: RaftNode): void {
  const { epoch } = node.status
  if (node.promise?.epoch !== epoch) node.promise = { epoch, candidate: undefined }
}
