/**
 * Zab's broadcast: the way of a transaction from its proposal to the tree. The leader keeps a proposal in `outstanding`
 * until a quorum has acknowledged it and all earlier proposals are committed. On each server a transaction waits in
 * `logQueue` for the log thread and, once it is committed, in `commitQueue` for the thread that applies it. A server
 * acknowledges only what it has logged. `txn.answers` names the server and the client that wait for the result.
 */
import { castDraft } from "immer"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { fromDraft } from "../data/tree.ts"
import { counterOf } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { recordAcknowledgements, recordCommit } from "../fault-history.ts"
import { serverOf } from "../servers.ts"
import { applyToServer } from "../serving/apply-transaction.ts"
import type { ZkTxn, ZooKeeperDraft } from "../state.ts"
import { isForwarding, sendToLeader, sendToLearner, takeFinishedSyncs } from "./connections.ts"
import { addToCommittedLog, appendToLog } from "./database.ts"
import { isQuorum, isVoter, peerOf, withoutRequestResult } from "./peers.ts"
import { isClientWaiting, recordResult } from "./pending-requests.ts"
import { fitToTree } from "./replay-log.ts"

/** A leader proposes a transaction: it sends it to its followers and writes it to its own log. */
export function propose(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number, txn: ZkTxn): void {
  const peer = peerOf(draft, leader)
  peer.outstanding.push(castDraft({ txn, acks: [] }))
  draft.history.quorum.before[txn.zxid] = peer.lastProposed
  peer.lastProposed = txn.zxid
  for (const learner of learnersToForwardTo(draft, leader))
    if (isVoter(ensemble, learner))
      sendToLearner(draft, leader, learner, { kind: "PROPOSAL", txn: txnFor(learner, txn) })
  queueForLog(draft, ensemble, leader, txn)
}

/** Queues a transaction for the server's log thread. With `grain: zab` it is written at once. */
export function queueForLog(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, txn: ZkTxn): void {
  peerOf(draft, id).logQueue.push(castDraft(withoutRequestResult(txn)))
  if (ensemble.behaviour.grain === "zab") logNext(draft, ensemble, id)
}

/**
 * The log thread writes the next transaction, and then the server acknowledges it: a leader to itself, a follower to
 * its leader.
 */
export function logNext(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  const peer = peerOf(draft, id)
  const txn: ZkTxn | undefined = fromDraft(peer.logQueue[0])
  if (txn === undefined) return
  peer.logQueue.shift()
  appendToLog(draft, ensemble.behaviour, id, txn)
  if (peer.state === "leading") acknowledge(draft, ensemble, id, id, txn.zxid)
  else if (peer.state === "following") sendToLeader(draft, id, { kind: "ACK", zxid: txn.zxid })
}

/**
 * A leader counts an acknowledgement and commits proposals strictly in order. Late acknowledgements change nothing. A
 * zxid with counter 0 acknowledges a new epoch and not a proposal.
 */
export function acknowledge(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  by: number,
  zxid: number,
): void {
  if (counterOf(zxid) === 0) return
  const peer = peerOf(draft, leader)
  const proposal = peer.outstanding.find(({ txn }) => txn.zxid === zxid)
  if (proposal === undefined || proposal.acks.includes(by)) return
  proposal.acks.push(by)
  proposal.acks.sort((a, b) => a - b)
  while (true) {
    const next = peerOf(draft, leader).outstanding[0]
    if (next === undefined || !isQuorum(ensemble, "writeQuorum", leader, (id) => next.acks.includes(id))) return
    commitNext(draft, ensemble, leader, fromDraft(next.txn))
    recordAcknowledgements(draft, leader, (id) => next.acks.includes(id))
  }
}

function commitNext(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number, txn: ZkTxn): void {
  const peer = peerOf(draft, leader)
  peer.outstanding.shift()
  peer.lastCommitted = txn.zxid
  recordCommit(draft, txn.zxid)
  for (const learner of learnersToForwardTo(draft, leader))
    sendToLearner(
      draft,
      leader,
      learner,
      isVoter(ensemble, learner) ? { kind: "COMMIT", zxid: txn.zxid } : { kind: "INFORM", txn: txnFor(learner, txn) },
    )
  for (const learner of takeFinishedSyncs(draft, leader, txn.zxid))
    sendToLearner(draft, leader, learner.server, { kind: "SYNC", client: learner.client })
  queueForApplying(draft, ensemble, leader, txn)
}

/** Queues a committed transaction for the thread that applies it. With `grain: zab` it is applied at once. */
export function queueForApplying(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, txn: ZkTxn): void {
  peerOf(draft, id).commitQueue.push(castDraft(txn))
  if (ensemble.behaviour.grain === "zab") applyNext(draft, ensemble.behaviour, id)
}

/** A server applies the next committed transaction and keeps it for learners that are slightly behind. */
export function applyNext(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): void {
  const peer = peerOf(draft, id)
  const txn: ZkTxn | undefined = fromDraft(peer.commitQueue[0])
  if (txn === undefined) return
  if (stopsWithinMulti(draft, behaviour, id, txn)) return
  peer.commitQueue.shift()
  applyIfNew(draft, behaviour, id, txn)
  addToCommittedLog(draft, behaviour, id, withoutRequestResult(txn))
  // If the transaction opens a session, the last argument gives the waiting client its id.
  if (txn.answers?.server === id) recordResult(draft, behaviour, id, txn.answers, txn.session?.id ?? null)
  // A leader's `syncs` are those of its learners, and `commitNext` has responded to them.
  if (peer.state === "leading") return
  for (const { client } of takeFinishedSyncs(draft, id, txn.zxid))
    recordResult(draft, behaviour, id, { client, result: { ok: true } }, null)
}

/**
 * Applies a transaction unless the tree already contains it, as a snapshot taken during the proposal can. `fitToTree` leaves out
 * the changes that would fail in this tree, which can have diverged from that of the leader.
 */
export function applyIfNew(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number, txn: ZkTxn): void {
  if (txn.zxid <= serverOf(draft, id).lastProcessed) return
  const requester =
    txn.answers?.server === id && isClientWaiting(draft, id, txn.answers.client) ? txn.answers.client : null
  applyToServer(draft, behaviour, id, fitToTree(fromDraft(serverOf(draft, id).tree), txn), requester)
}

/** A transaction as a learner receives it: only the server that forwarded the request also receives its result. */
const txnFor = (learner: number, txn: ZkTxn): ZkTxn =>
  txn.answers?.server === learner ? txn : withoutRequestResult(txn)

/** The learners to which a leader sends its proposals, in order of their numbers. */
function learnersToForwardTo(draft: ZooKeeperDraft, leader: number): readonly number[] {
  const { learners } = peerOf(draft, leader)
  return Object.keys(learners)
    .map(Number)
    .filter((learner) => isForwarding(learners[learner]))
}

/**
 * With `multiProgress: firstChange` the changes of a multi are applied one by one, and after the first the server
 * already counts all of them as applied. Returns true while changes are left.
 */
function stopsWithinMulti(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  { parts = [], ...txn }: ZkTxn,
): boolean {
  if (behaviour.multiProgress === "whole" || behaviour.grain !== "server") return false
  const peer = peerOf(draft, id)
  const changes = parts[peer.partsApplied]
  if (changes === undefined) return false
  applyToServer(draft, behaviour, id, { ...txn, changes })
  peer.partsApplied = (peer.partsApplied + 1) % parts.length
  return peer.partsApplied !== 0
}
