// States that look dangerous, and the events that would turn each into a violation.
//
// A correct library can be in such a state. For example, etcd applies a change of the voters late, so a node with old voters may
// seem able to win without a committed entry. But that node then refuses to campaign. So a suspicion blames nobody. It only
// chooses the next events, and the rules judge what happens in them.

import type { RaftNode } from "../../judge/raft-invariants.ts"
import { type EntryId, hasEntry, lastIndexOf, storedIndexOf, termAt } from "../../judge/raft-log.ts"
import type { EventRecord, Simulation } from "../simulate/simulation.ts"
import { isMajority, listFirstVoters } from "../simulate/voters.ts"
import type { FollowUps } from "./scripts.ts"

interface Suspicion {
  /** The same state has the same key, so that a run examines it once. */
  readonly key: string
  readonly events: FollowUps
}

/** In some libraries one type of suspicion is common and harmless. It must not take over a run. */
const examinationsMax = 2

export class Suspicions {
  readonly #simulation: Simulation
  readonly #examined = new Map<string, string[]>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  /** The events that examine a new suspicion, if there is one. `commit` is the last event, if that has committed a value. */
  findNext(commit: EventRecord | undefined): FollowUps | undefined {
    const simulation = this.#simulation
    return (
      this.#take("backlog", listBacklogs(simulation)) ??
      this.#take("incomplete log", listIncompleteCandidates(simulation)) ??
      this.#take("second majority", commit ? listSecondMajorities(simulation, commit) : []) ??
      this.#take("forgotten vote", listForgottenVotes(simulation))
    )
  }

  #take(type: string, suspicions: Iterable<Suspicion>): FollowUps | undefined {
    const keys = this.#examined.get(type) ?? []
    if (keys.length === examinationsMax) return undefined
    for (const { key, events } of suspicions) {
      if (keys.includes(key)) continue
      this.#examined.set(type, [...keys, key])
      return events
    }
    return undefined
  }
}

const listVotersOf = (simulation: Simulation, id: number): readonly number[] =>
  simulation.node(id).status.voters ?? listFirstVoters(simulation)

/** The last event has left many messages under way. A recovery of all nodes delivers them until they end, or are a flood. */
function* listBacklogs({ records, nodes }: Simulation): Iterable<Suspicion> {
  if (!records.at(-1)?.hasBacklog) return
  const peers = nodes.slice(1).map(({ id }) => id)
  yield { key: String(records.length), events: [{ op: "recover", node: 1, peers, reach: "all", cutsLinks: false }] }
}

/**
 * Makes a node the leader of a group, and writes to it. The node may still lead in an old epoch. It then steps down when
 * its peers refuse its heartbeat, and campaigns like any other node.
 */
function electAndWrite(node: number, group: readonly number[]): FollowUps {
  const peers = group.filter((id) => id !== node)
  return [
    { op: "elect", node, peers, isCalm: true },
    { op: "write", node, peers, isCalm: true },
  ]
}

/** A value was committed, although a node's own voters have a majority that took no part. This needs no Raft state. */
function* listSecondMajorities(simulation: Simulation, { event }: EventRecord): Iterable<Suspicion> {
  const { nodes, history } = simulation
  const others = nodes
    .filter(({ id }) => id !== event?.node && !event?.peers.includes(id))
    .filter(({ status }) => status.committed.length < history.committed.length)
    .map(({ id }) => id)
  const leaderVoters = listVotersOf(simulation, event?.node ?? 1)
  // If the others are a majority of the leader's own voters, the commit has only finished what earlier events replicated to
  // them.
  if (isMajority(others, leaderVoters)) return
  for (const id of others)
    if (isMajority(others, listVotersOf(simulation, id)))
      yield { key: `${id} ${others}`, events: electAndWrite(id, others) }
}

const lastEntryAt = ({ raft }: RaftNode, index: number): EntryId => ({ index, term: termAt(raft, index) })

const isAtLeastAsNew = (a: EntryId, b: EntryId): boolean => ((a.term ?? 0) - (b.term ?? 0) || a.index - b.index) >= 0

/**
 * A node lacks a committed entry, and a majority of its voters have stored no better log, so it could win an election. A
 * voter whose log is better only in memory restarts first, and so loses the entries that it has not stored.
 */
function* listIncompleteCandidates(simulation: Simulation): Iterable<Suspicion> {
  const { nodes, lastCommitted } = simulation.raftInvariants
  if (lastCommitted === undefined) return
  const op = simulation.has("powerLoss") ? "powerLoss" : "crash"
  for (const candidate of nodes.values()) {
    if (hasEntry(candidate.raft, lastCommitted)) continue
    const own = lastEntryAt(candidate, lastIndexOf(candidate.raft))
    const supporters = [...nodes.values()].filter((one) =>
      isAtLeastAsNew(own, lastEntryAt(one, storedIndexOf(one.raft))),
    )
    const group = supporters.map(({ id }) => id)
    if (!isMajority(group, listVotersOf(simulation, candidate.id))) continue
    const restarts = supporters
      .filter((one) => !isAtLeastAsNew(own, lastEntryAt(one, lastIndexOf(one.raft))))
      .map(({ id }) => ({ op, node: id, peers: [] }) as const)
    yield {
      key: `${candidate.id} ${own.index} ${own.term}`,
      events: [...restarts, ...electAndWrite(candidate.id, group)],
    }
  }
}

/** A node has told a candidate of its vote, and shows none now. Another node may still campaign in that epoch. */
function* listForgottenVotes({ raftInvariants: { nodes } }: Simulation): Iterable<Suspicion> {
  for (const { id, status, raft, announcedVote } of nodes.values()) {
    if (announcedVote === undefined) continue
    const { epoch, candidate } = announcedVote
    if (status.epoch > epoch || (status.epoch === epoch && raft.votedFor)) continue
    const group = [...nodes.keys()].filter((one) => one !== candidate)
    const rival = group.find((one) => one !== id && nodes.get(one)?.status.epoch === epoch - 1)
    // The election needs no write, because a second leader in the epoch is already a violation.
    if (rival !== undefined) yield { key: `${id} ${epoch}`, events: electAndWrite(rival, group).slice(0, 1) }
  }
}
