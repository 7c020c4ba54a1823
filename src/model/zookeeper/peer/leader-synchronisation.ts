/**
 * The leader's side of Zab's synchronisation phase. The leader sends each learner (a follower or an observer) the
 * missing transactions (DIFF), an order to truncate (TRUNC) or its whole tree (SNAP), and then NEWLEADER. When a quorum
 * has acknowledged NEWLEADER, the leader's history is committed and it starts to serve. While a tree is being sent,
 * later packets for that learner wait in `handler.snapshot.queued`.
 */
import { fromDraft, itemsFromDraft } from "../data/tree.ts"
import { counterOf, type Zxid, zxid } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { recordServingLeader } from "../fault-history.ts"
import { lastLogged, serverOf } from "../servers.ts"
import type { ZooKeeperDraft } from "../state.ts"
import { sendToLearner } from "./connections.ts"
import { readLog } from "./database.ts"
import { refreshVote } from "./notifications.ts"
import { handlerOf, isQuorum, isVoter, peerOf, recordFault, withoutRequestResult } from "./peers.ts"
import {
  avoidsTruncatingSnapshot,
  forgetAcknowledgements,
  forgetsAcknowledgements,
  includesUnapplied,
  queuesNewLeaderEarly,
} from "./synchronisation.variants.ts"
import { type LeaderHistory, planSnapshot, planSynchronisation } from "./synchronisation-plan.ts"

/**
 * A leader sends a learner what it lacks, then the transactions that are not yet applied or committed, and last
 * NEWLEADER. From now on the learner receives every proposal (`LearnerHandler.run`, `Leader.startForwarding`).
 */
export function synchroniseLearner(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  learner: number,
): void {
  const peer = peerOf(draft, leader)
  const handler = handlerOf(draft, leader, learner)
  const history = historyOf(draft, ensemble, leader)
  const plan = planSynchronisation(history, handler.lastZxid, ensemble.behaviour)
  // The planned `packets` bring the learner up to the zxid `upTo`. Only with an unreleased fix does SNAP replace a planned TRUNC.
  const { packets, upTo } = avoidsTruncatingSnapshot(draft, ensemble, learner, plan) ? planSnapshot(history) : plan
  const first = packets[0]
  if (first?.kind === "SNAP" && ensemble.behaviour.snapshotTransfer === "fuzzy") {
    handler.phase = "serialising"
    handler.snapshot = { zxid: first.zxid, queued: [] }
  } else {
    handler.phase = "synchronising"
    for (const packet of packets) sendToLearner(draft, leader, learner, packet)
  }
  for (const txn of itemsFromDraft(peer.commitQueue)) {
    if (txn.zxid <= upTo) continue
    sendToLearner(draft, leader, learner, { kind: "PROPOSAL", txn: withoutRequestResult(txn) })
    sendToLearner(draft, leader, learner, { kind: "COMMIT", zxid: txn.zxid })
  }
  if (forgetsAcknowledgements(ensemble)) forgetAcknowledgements(draft, leader, learner)
  if (isVoter(ensemble, learner))
    for (const { txn } of itemsFromDraft(peer.outstanding))
      if (txn.zxid > upTo) sendToLearner(draft, leader, learner, { kind: "PROPOSAL", txn: withoutRequestResult(txn) })
  if (handler.snapshot === null || queuesNewLeaderEarly(ensemble))
    sendToLearner(draft, leader, learner, { kind: "NEWLEADER", epoch: peer.proposedEpoch ?? 0 })
}

/** The leader's tree has been sent, with everything applied meanwhile. The packets that were queued after it follow. */
export function sendSnapshot(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number, learner: number): void {
  const handler = handlerOf(draft, leader, learner)
  const { snapshot } = handler
  if (snapshot === null) return
  handler.snapshot = null
  handler.phase = "synchronising"
  const tree = fromDraft(serverOf(draft, leader).tree)
  sendToLearner(draft, leader, learner, { kind: "SNAP", zxid: snapshot.zxid, tree })
  for (const packet of itemsFromDraft(snapshot.queued)) sendToLearner(draft, leader, learner, packet)
  if (!queuesNewLeaderEarly(ensemble))
    sendToLearner(draft, leader, learner, { kind: "NEWLEADER", epoch: peerOf(draft, leader).proposedEpoch ?? 0 })
}

/** The history that a leader synchronises learners to: the transactions that it has applied. */
function historyOf(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number): LeaderHistory {
  const { tree, snapshot, snapshotZxid, lastProcessed } = serverOf(draft, leader)
  const { committedLog, commitQueue } = peerOf(draft, leader)
  const toApply = includesUnapplied(ensemble) ? itemsFromDraft(commitQueue).map(withoutRequestResult) : []
  return {
    tree,
    snapshot,
    snapshotZxid,
    log: readLog(draft, leader),
    lastProcessed,
    committed: toApply.at(-1)?.zxid ?? lastProcessed,
    committedLog: [...itemsFromDraft(committedLog), ...toApply],
  }
}

/**
 * The first acknowledgement of a learner must be for NEWLEADER. With a quorum of them the leader starts to serve, and
 * everything in its log is committed. It then sends UPTODATE to each learner (`Leader.waitForNewLeaderAck`).
 */
export function acknowledgeNewLeader(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  learner: number,
  of: number,
): void {
  const peer = peerOf(draft, leader)
  const handler = handlerOf(draft, leader, learner)
  handler.phase = "synchronised"
  if (of === zxid(peer.proposedEpoch ?? 0, 0)) handler.hasAcknowledged = true
  else recordFault(draft, "illegal", leader, "an acknowledgement before that of NEWLEADER")
  establish(draft, ensemble, leader)
  if (peer.phase !== "broadcast") return
  for (const id of Object.keys(peer.learners).map(Number)) {
    const synchronised = handlerOf(draft, leader, id)
    if (synchronised.phase !== "synchronised") continue
    synchronised.phase = "upToDate"
    sendToLearner(draft, leader, id, { kind: "UPTODATE" })
  }
}

/** A leader starts to serve once a quorum, itself included, has acknowledged NEWLEADER. */
export function establish(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number): void {
  const { phase, learners } = peerOf(draft, leader)
  const hasAcknowledged = (id: number) => id === leader || learners[id]?.hasAcknowledged === true
  if (phase === "synchronisation" && isQuorum(ensemble, "electionQuorum", leader, hasAcknowledged))
    startServing(draft, ensemble, leader)
}

/**
 * The transactions of the history that ends with this one, without those that every server has in its snapshot. For the
 * properties, `quorum.before` links each zxid to its predecessor on the leader that proposed it.
 */
function historyUpTo({ quorum, zkCompacted }: ZooKeeperDraft["history"], last: Zxid): readonly Zxid[] {
  const found: Zxid[] = []
  // A leader that rolls into the next epoch shares zxids with that epoch's leader, so the links could form a cycle.
  const before = (at: Zxid): Zxid => ((quorum.before[at] ?? at) < at ? (quorum.before[at] ?? 0) : 0)
  for (let at = last; at > zkCompacted; at = before(at)) if (counterOf(at) !== 0) found.push(at)
  return found
}

/** The leader's epoch begins with zxid (epoch, 0), and its whole history is committed. */
function startServing(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number): void {
  const peer = peerOf(draft, leader)
  const server = serverOf(draft, leader)
  const epoch = peer.proposedEpoch ?? 0
  peer.phase = "broadcast"
  peer.lastProposed = zxid(epoch, 0)
  peer.lastCommitted = zxid(epoch, 0)
  server.lastProcessed = zxid(epoch, 0)
  server.role = "leading"
  server.leader = null
  refreshVote(draft, ensemble, leader, epoch)
  const { history } = draft
  const others = history.quorum.leaders[epoch] ?? []
  if (!others.includes(leader)) history.quorum.leaders[epoch] = [...others, leader].sort((a, b) => a - b)
  const last = lastLogged({ log: fromDraft(server.log), snapshotZxid: server.snapshotZxid })
  history.quorum.before[zxid(epoch, 0)] = last
  recordServingLeader(draft, leader, historyUpTo(history, last))
}
