import type { Visible } from "../../src/engine/index.ts"
import { committedVersion } from "../../src/model/kraft/metadata-log.ts"
import { isSameVersion, logOf } from "../../src/model/kraft/quorum/voters.ts"
import type { KraftCluster } from "../../src/model/kraft/state.ts"
import {
  authoritativeTree,
  epochOf,
  holds,
  type ZkServer,
  type ZooKeeperState,
} from "../../src/model/zookeeper/index.ts"
import { QuorateError } from "../../src/support/errors.ts"
import { type StateOrSimulation, unwrapState } from "./given-state.ts"

type QuorumView = Visible<KraftCluster> | Visible<ZooKeeperState>

type Quorum = StateOrSimulation<QuorumView>

/** A KRaft controller or a ZooKeeper server, as it sees the election. */
export interface VoteView {
  readonly id: number
  readonly isUp: boolean
  /** In ZooKeeper, the epoch of the last leader that it has synchronised with. */
  readonly epoch: number
  /** Whether it runs and acts as the leader. Another one may lead a later epoch. */
  readonly isLeader: boolean
  readonly votedFor: number | null
  /** Whether it is one of `votersOf`. */
  readonly isVoter: boolean
}

/** An entry of the metadata log at its offset, or a ZooKeeper transaction at its zxid. */
export interface QuorumEntryView {
  readonly position: number
  readonly epoch: number
}

/** A session that has not expired. */
export interface SessionView {
  /** ZooKeeper's session id, or in KRaft the broker's id. */
  readonly id: number
  /** The process, such as `broker1` or `client2`. */
  readonly owner: string
  /** The paths of its ephemeral nodes. KRaft has none. */
  readonly ephemerals: readonly string[]
}

/** Each controller or server with its vote. Throws with `kraft.grain: log`, where the quorum is one process and has no elections. */
export function votesOf(quorum: Quorum): readonly VoteView[] {
  const state = readQuorum("votesOf", quorum)
  const votes = listVotes("votesOf", state)
  const voters = findVoters(state, votes)
  return votes.map((vote) => ({ ...vote, isVoter: voters.includes(vote.id) }))
}

/**
 * The ids of the controllers or servers whose votes count, also while they are down: no observers, spare or removed controllers, or
 * servers of weight 0. A change of KRaft's voters counts once it is committed. Throws as `votesOf` does.
 */
export function votersOf(quorum: Quorum): readonly number[] {
  const state = readQuorum("votersOf", quorum)
  return findVoters(state, listVotes("votersOf", state))
}

type Vote = Omit<VoteView, "isVoter">

/** While an operator rolls out a new list of voters, the list of the newest leader counts, or else that of a member of its epoch. */
function findVoters(state: QuorumView, votes: readonly Vote[]): readonly number[] {
  const ids = votes.map(({ id }) => id)
  const [newest] = votes.toSorted(
    (a, b) => b.epoch - a.epoch || Number(b.isLeader) - Number(a.isLeader) || Number(b.isUp) - Number(a.isUp),
  )
  const { id: member = 0 } = newest ?? {}
  if ("metadataLog" in state) return [...(state.quorum[member]?.staticVoters ?? committedVersion(state).voters ?? ids)]
  const listed = state.servers[member]?.members ?? ids
  return listed.filter((id) => !state.servers[id]?.observer && state.servers[id]?.seat?.weight !== 0)
}

function readQuorum(caller: string, given: Quorum): QuorumView {
  const state = unwrapState<QuorumView>(caller, given)
  if ("metadataLog" in state || "servers" in state) return state
  throw new QuorateError("USAGE", `${caller}: this model has no quorum. Use the model kraft, cluster or zookeeper`)
}

function listVotes(caller: string, state: QuorumView): readonly Vote[] {
  if ("metadataLog" in state && Object.keys(state.quorum).length === 0)
    throw Object.assign(
      new QuorateError(
        "USAGE",
        `${caller} has nothing to read, because this cluster has no elections. Set kraft.grain to raft or voters`,
      ),
      { needsQuorum: true },
    )
  if ("metadataLog" in state)
    return Object.entries(state.quorum).map(([id, { isUp, epoch, role, votedFor }]) => ({
      id: Number(id),
      isUp,
      epoch,
      isLeader: isUp && role === "leader",
      votedFor,
    }))
  return Object.entries(state.servers).map(([key, { up, role, leader, currentEpoch }]) => {
    const id = Number(key)
    const isLeader = up && role === "leading"
    // Where an election is one step, a server has voted for its leader.
    const votedFor = state.peers[id]?.election.vote?.leader ?? (isLeader ? id : leader)
    return { id, isUp: up, epoch: currentEpoch, isLeader, votedFor }
  })
}

/** The log of a controller or server, oldest first, as far as no snapshot has replaced it. */
export function quorumLogOf(quorum: Quorum, id: number): readonly QuorumEntryView[] {
  const state = readQuorum("quorumLogOf", quorum)
  const entries =
    "metadataLog" in state
      ? state.quorum[id] && logOf(state, id).map(({ offset, epoch = 0 }) => ({ position: offset, epoch }))
      : state.servers[id]?.log.map(({ zxid }) => ({ position: zxid, epoch: epochOf(zxid) }))
  if (entries === undefined) throw new QuorateError("USAGE", `expected an id from votesOf(state), found ${id}`)
  return entries
}

/**
 * What the quorum has committed, oldest first, each with the controllers or servers whose disks have it. An entry that all of them
 * have in a snapshot is left out. Throws as `votesOf` does.
 */
export function committedEntries(
  quorum: Quorum,
): readonly (QuorumEntryView & { readonly storedOn: readonly number[] })[] {
  const state = readQuorum("committedEntries", quorum)
  const ids = listVotes("committedEntries", state).map(({ id }) => id)
  if (!("metadataLog" in state))
    return (state as ZooKeeperState).history.zkCommitted.map((zxid) => ({
      position: zxid,
      epoch: epochOf(zxid),
      storedOn: ids.filter((id) => holds(state.servers[id] as ZkServer, zxid)),
    }))
  const { versions, committed } = state.metadataLog
  return versions
    .filter(({ offset }) => offset <= committed)
    .map((version) => ({
      position: version.offset,
      epoch: version.epoch ?? 0,
      storedOn: ids.filter((id) => {
        const log = logOf(state, id)
        return log.some((own) => isSameVersion(own, version)) || (log[0]?.offset ?? -1) > version.offset
      }),
    }))
}

/** ZooKeeper's committed sessions, or the brokers' sessions at the active KRaft controller. */
export function sessionsOf(quorum: Quorum): readonly SessionView[] {
  const state = readQuorum("sessionsOf", quorum)
  if ("metadataLog" in state)
    return state.controller.sessions.map((id) => ({ id, owner: `broker${id}`, ephemerals: [] }))
  const { sessions, nodes } = authoritativeTree(state as ZooKeeperState)
  const paths = Object.keys(nodes).sort()
  return Object.entries(sessions).map(([id, { client }]) => ({
    id: Number(id),
    owner: client,
    ephemerals: paths.filter((path) => nodes[path]?.ephemeralOwner === Number(id)),
  }))
}
