/** What ZooKeeper's servers must show in a state of the model, in the form of `Status.java`. */

import { linkName } from "../../../src/model/network/state.ts"
import { type Zxid, zxid } from "../../../src/model/zookeeper/data/zxid.ts"
import {
  serverProcess,
  type ZkServer,
  type ZkTxn,
  type ZooKeeperBehaviour,
  type ZooKeeperState,
} from "../../../src/model/zookeeper/index.ts"
import type { QuorumPacket } from "../../../src/model/zookeeper/peer/messages.ts"
import type { LearnerHandler, Peer } from "../../../src/model/zookeeper/peer/state.ts"
import { type Facts, onlyThese } from "../runner.ts"

export function expectFacts(rules: ZooKeeperBehaviour, state: ZooKeeperState): Facts {
  const running = Object.entries(state.servers).filter(([, { up }]) => up)
  const servers = running.map(([id, server]) => [id, expectServer(rules, state, Number(id), server)])
  const hasAllNotifications = rules.election === "fast" && rules.lateAnswers === "kept"
  return {
    servers: onlyThese(Object.fromEntries(servers)),
    ...(hasAllNotifications && { notifications: expectNotifications(state) }),
  }
}

const listZxids = (txns: readonly ZkTxn[]): readonly Zxid[] => txns.map((txn) => txn.zxid)

function expectServer(rules: ZooKeeperBehaviour, state: ZooKeeperState, id: number, server: ZkServer): Facts {
  const peer = state.peers[id] as Peer
  const { round, vote, isDecided } = peer.election
  const nodes = Object.entries(server.tree.nodes).filter(([path]) => path !== "/")
  return {
    state: peer.state,
    phase: peer.phase === "synchronisation" ? "synchronization" : peer.phase,
    ...(rules.election === "fast" && { vote: { round, ...vote }, isDecided }),
    acceptedEpoch: server.acceptedEpoch,
    currentEpoch: server.currentEpoch,
    lastProcessed: server.lastProcessed,
    lastCommitted: peer.lastCommitted,
    outstanding: listZxids(peer.outstanding.map(({ txn }) => txn)),
    log: listZxids([...peer.olderLog, ...server.log]),
    committedLog: listZxids(peer.committedLog),
    nodes: onlyThese(
      Object.fromEntries(nodes.map(([path, { czxid, mzxid, version }]) => [path, { czxid, mzxid, version }])),
    ),
    gates: expectGates(state, id, peer),
    connection: expectConnection(state, id, peer),
  }
}

/** The next work of each thread. What a leader does for a learner that is gone has no effect, and is not compared. */
function expectGates({ peers }: ZooKeeperState, id: number, peer: Peer): Facts {
  const handlers = Object.entries(peer.learners)
    .filter(([learner]) => peers[Number(learner)]?.leader === id && peers[Number(learner)]?.connection === "open")
    .map(([learner, handler]) => [`handler${learner}`, findHandlersWork(peer, handler)])
  return {
    ...Object.fromEntries(handlers),
    connect: peer.leader !== null && peer.connection === "none" ? "" : undefined,
    newLeader: peer.synchronisation?.newLeader?.[0],
    log: peer.logQueue[0]?.zxid,
    apply: peer.commitQueue[0]?.zxid,
    stalledCommit: peer.stalledCommit?.zxid,
  }
}

function findHandlersWork(leader: Peer, { phase }: LearnerHandler): string | undefined {
  if (phase === "serialising") return "sendSnapshot"
  return phase === "promised" && leader.phase !== "discovery" ? "synchronise" : undefined
}

function expectConnection({ quorumChannels }: ZooKeeperState, id: number, { connection, leader }: Peer): Facts | null {
  if (connection !== "open" || leader === null) return null
  const listPackets = (from: number, to: number): readonly string[] =>
    (quorumChannels[linkName(serverProcess(from), serverProcess(to))] ?? []).map(describePacket)
  return { toLeader: listPackets(id, leader), toLearner: listPackets(leader, id) }
}

/** Its kind and the zxid in its header. ACKEPOCH also has the learner's current epoch. */
function describePacket(packet: QuorumPacket): string {
  const { kind } = packet
  if (kind === "ACKEPOCH") return `${kind} ${packet.lastZxid} ${packet.currentEpoch ?? -1}`
  if ("zxid" in packet) return `${kind} ${packet.zxid}`
  if ("txn" in packet) return `${kind} ${packet.txn.zxid}`
  if ("epoch" in packet) return `${kind} ${zxid(packet.epoch, 0)}`
  return `${kind} ${"acceptedEpoch" in packet ? zxid(packet.acceptedEpoch, 0) : -1}`
}

function expectNotifications({ electionChannels }: ZooKeeperState): Facts {
  const inFlight = Object.entries(electionChannels).flatMap(([link, notifications]) =>
    notifications.map(({ state, round, vote }) => [link.replaceAll("zk", ""), { state, round, ...vote }]),
  )
  return onlyThese(Object.fromEntries(inFlight))
}
