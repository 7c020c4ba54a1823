// What exercises the properties of a ZooKeeper ensemble and its clients.

import { sameData } from "../../src/engine/data.ts"
import { type ClientWriteData, sharedPath, type ZooKeeperState } from "../../src/model/zookeeper/index.ts"
import { byAction, inState, inStep } from "../define-situation.ts"
import { findReceivedNotification } from "./received-notification.ts"

type State = ZooKeeperState

/** Whether a step has changed something in one of these servers, peers or clients. */
const changesOne = <T>(
  before: Readonly<Record<string, T>>,
  after: Readonly<Record<string, T>>,
  isChanged: (was: T, is: T) => boolean,
): boolean => Object.entries(after).some(([id, is]) => before[id] !== undefined && isChanged(before[id], is))

export const appliedTransaction = inStep<State>("a ZooKeeper server that applies a transaction", (before, after) =>
  changesOne(before.servers, after.servers, (was, is) => is.lastProcessed > was.lastProcessed),
)

export const cachedTransaction = inState<State>("a transaction that a server caches for synchronisation", ({ peers }) =>
  Object.values(peers).some(({ committedLog }) => committedLog.length > 0),
)

/** `grain: atomic` has no peers. */
export const quorumMessage = inStep<State>(
  "a message between ZooKeeper servers",
  (before, after) =>
    Object.keys(after.peers).length > 0 &&
    !(
      sameData(before.peers, after.peers) &&
      sameData(before.quorumChannels, after.quorumChannels) &&
      sameData(before.servers, after.servers)
    ),
)

export const proposedEpoch = inStep<State>(
  "a ZooKeeper leader that proposes an epoch to its learners",
  (before, after) =>
    changesOne(
      before.peers,
      after.peers,
      (was, is) => is.proposedEpoch !== null && is.proposedEpoch !== was.proposedEpoch,
    ),
)

export const synchronisation = inStep<State>(
  "a ZooKeeper server that synchronises with its leader",
  (before, after) =>
    Object.values(after.peers).some((peer) => peer.synchronisation != null) ||
    changesOne(
      before.servers,
      after.servers,
      (was, is) => is.role === "following" && (was.role !== is.role || was.currentEpoch !== is.currentEpoch),
    ),
)

export const electionByVotes = inStep<State>(
  "an election by notifications",
  (before, after, { action }) =>
    action !== "ElectZooKeeperLeader" &&
    changesOne(before.peers, after.peers, (was, is) => was.state === "looking" && is.state === "leading"),
)

export const changedVote = inStep<State>("a server that changes its vote within a round", (before, after) =>
  changesOne(
    before.peers,
    after.peers,
    ({ election: was }, { state, election: is }) =>
      state === "looking" && was.round === is.round && was.vote !== null && !sameData(was.vote, is.vote),
  ),
)

export const leaderAnnouncement = inStep<State>("a LOOKING server that hears from a leader", (before, _, step) => {
  const notification = findReceivedNotification(before, step)
  return notification?.state === "leading" && before.peers[notification.to]?.state === "looking"
})

export const serverRestart = inStep<State>("a restart of a ZooKeeper server", (_, __, { action }) =>
  action.startsWith("RestartServer"),
)

export const clientSession = inState<State>("a ZooKeeper client with a session", ({ zkClients }) =>
  Object.values(zkClients).some(({ session }) => session !== null),
)

export const reconnection = inStep<State>("a ZooKeeper client that reconnects within its session", (before, after) =>
  changesOne(
    before.zkClients,
    after.zkClients,
    (was, is) => was.session !== null && was.session === is.session && is.server !== null && is.server !== was.server,
  ),
)

export const syncRequest = byAction("a read after a sync", ["ClientReads"])

export const watch = inState<State>("a watch", ({ zkClients }) =>
  Object.values(zkClients).some(({ watches }) => Object.keys(watches).length > 0),
)

export const ephemeralNode = inState<State>("an ephemeral node", ({ servers }) =>
  Object.values(servers).some(({ tree }) =>
    Object.values(tree.nodes).some(({ ephemeralOwner }) => ephemeralOwner !== null),
  ),
)

/** The name of such a node ends in a number of ten digits. A leader chooses it before the node is in any tree. */
export const sequentialNode = inState<State>("the creation of a sequential node", ({ servers, peers }) => {
  const proposed = Object.values(peers).flatMap(({ outstanding }) => outstanding.map(({ txn }) => txn.changes))
  const stored = Object.values(servers).map(({ tree }) => tree.nodes)
  return [...proposed, ...stored].some((byPath) => Object.keys(byPath).some((path) => /\d{10}$/.test(path)))
})

export const secondWrite = inState<State>("two writes of one ZooKeeper client", ({ servers }) =>
  Object.values(servers).some(({ log }) => {
    const writers = log.flatMap(({ changes }) => (changes[sharedPath]?.data as ClientWriteData | null)?.by ?? [])
    return new Set(writers).size < writers.length
  }),
)
