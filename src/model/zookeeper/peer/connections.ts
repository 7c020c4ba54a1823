/**
 * The connection between a ZooKeeper leader and a learner, which is a follower or an observer. Packets arrive in order
 * and without gaps: if one is lost, the connection closes and all others on it are lost too. The learner's `connection`
 * holds the state for both ends.
 */
import { castDraft } from "immer"
import { connected, drop, send } from "../../network/channels.ts"
import type { ProcessName } from "../../network/state.ts"
import { fromDraft } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import { serverProcess, type ZkTxn, type ZooKeeperDraft, type ZooKeeperView } from "../state.ts"
import type { QuorumPacket } from "./messages.ts"
import { peerOf, withoutRequestResult } from "./peers.ts"
import type { LearnerHandler, PendingSync } from "./state.ts"

/** Whether a learner considers its connection to this leader open. Packets may still be lost on it. */
function isOpen({ peers }: ZooKeeperView, learner: number, leader: number): boolean {
  const peer = peers[learner]
  return peer?.leader === leader && peer.connection === "open"
}

/** Whether a learner and its leader have an open connection that carries packets both ways. */
export const isLinked = (state: ZooKeeperView, learner: number, leader: number): boolean =>
  isOpen(state, learner, leader) && connected(state.links, serverProcess(learner), serverProcess(leader))

/** Whether a leader sends a learner its proposals: from the moment that it synchronises the learner (rule zookeeper.forwarding). */
export const isForwarding = (handler: LearnerHandler | undefined): boolean =>
  handler !== undefined && forwardingPhases.includes(handler.phase)

const forwardingPhases: readonly LearnerHandler["phase"][] = [
  "serialising",
  "synchronising",
  "synchronised",
  "upToDate",
]

/**
 * Sends a learner a packet, after the snapshot if one is being sent. It is lost if the learner has closed the
 * connection. Until that snapshot is sent, the leader's record of the learner holds the packet in `snapshot.queued`.
 */
export function sendToLearner(draft: ZooKeeperDraft, leader: number, learner: number, packet: QuorumPacket): void {
  const snapshot = peerOf(draft, leader).learners[learner]?.snapshot ?? null
  if (snapshot !== null) snapshot.queued.push(castDraft(packet))
  else if (isOpen(draft, learner, leader))
    send<QuorumPacket>(draft.quorumChannels, serverProcess(leader), serverProcess(learner), packet)
}

/** Sends a learner's packet to its leader. It is lost without an open connection. */
export function sendToLeader(draft: ZooKeeperDraft, learner: number, packet: QuorumPacket): void {
  const { leader, connection } = peerOf(draft, learner)
  if (leader !== null && connection === "open")
    send<QuorumPacket>(draft.quorumChannels, serverProcess(learner), serverProcess(leader), packet)
}

/** Closes the connection between a learner and its leader, and loses all packets on it. The learner notices later. */
export function loseConnection(draft: ZooKeeperDraft, learner: number): void {
  const peer = peerOf(draft, learner)
  if (peer.leader === null || peer.connection !== "open") return
  drop(draft.quorumChannels, serverProcess(learner), serverProcess(peer.leader))
  drop(draft.quorumChannels, serverProcess(peer.leader), serverProcess(learner))
  forgetRequests(draft, peer.leader, learner)
  peer.connection = "lost"
}

/**
 * A leader still carries out requests that came over a closed connection, but nobody receives the responses: the learner no longer
 * knows which client sent them.
 */
function forgetRequests(draft: ZooKeeperDraft, leader: number, learner: number): void {
  const peer = peerOf(draft, leader)
  if (peer.syncs.some(({ server }) => server === learner))
    peer.syncs = peer.syncs.filter(({ server }) => server !== learner)
  const isOf = ({ answers }: ZkTxn) => answers?.server === learner
  if (peer.outstanding.some(({ txn }) => isOf(txn)))
    peer.outstanding = castDraft(
      peer.outstanding.map(({ txn, acks }) => ({
        txn: isOf(txn) ? withoutRequestResult(fromDraft(txn)) : fromDraft(txn),
        acks: [...acks],
      })),
    )
}

/**
 * Removes the syncs that were waiting for this transaction from the server's list, and returns them. A client's sync
 * waits for the zxid `after`: on a leader until that is committed, and on a learner until it is applied.
 */
export function takeFinishedSyncs(draft: ZooKeeperDraft, id: number, zxid: Zxid): readonly PendingSync[] {
  const peer = peerOf(draft, id)
  if (peer.syncs.length === 0) return []
  const syncs = peer.syncs.map((sync) => ({ ...sync }))
  peer.syncs = syncs.filter(({ after }) => after > zxid)
  return syncs.filter(({ after }) => after <= zxid)
}

/** Closes the connection on which packets between two servers were lost. For `onLoss` of the network's faults. */
export function breakPeerConnection(draft: ZooKeeperDraft, from: ProcessName, to: ProcessName): void {
  for (const learner of Object.keys(draft.peers).map(Number)) {
    const leader = draft.peers[learner]?.leader ?? null
    if (leader === null) continue
    const ends = [serverProcess(learner), serverProcess(leader)]
    if (ends.includes(from) && ends.includes(to)) loseConnection(draft, learner)
  }
}
