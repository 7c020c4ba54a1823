/**
 * How a ZooKeeper server returns to LOOKING, crashes and starts, at the levels `zab` and `server`. What matters in each
 * case is which state survives. A crash keeps only the disk. A return to LOOKING also keeps the tree in memory, which
 * can then differ from the disk. A start checks the disk first, and the server stays down if a check fails.
 */
import { castDraft } from "immer"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { emptyTree, fromDraft, itemsFromDraft } from "../data/tree.ts"
import { epochOf } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { lastLogged, serverOf } from "../servers.ts"
import { closeClientConnection } from "../serving/close-connection.ts"
import type { ZkTxn, ZooKeeperDraft } from "../state.ts"
import { applyNext } from "./broadcast.ts"
import { loseConnection } from "./connections.ts"
import { appendToLog, fastForward, loadDatabase, readDisk } from "./database.ts"
import { freshPeer } from "./initial.ts"
import {
  adoptsLaterEpoch,
  clearsIncompleteTruncation,
  closeSnapshotFiles,
  dropsUnloggedMemory,
  guessEpochs,
  hasNoEpochFiles,
  keepsIncompleteSnapshot,
  leavesLogThreadRunning,
  skipsFastForward,
  staysLeaderWithoutLog,
  stopsLogThreadLate,
  survivesFailedTruncation,
} from "./lifecycle.variants.ts"
import { logsOtherTransactions } from "./new-leader.variants.ts"
import { beginElection } from "./notifications.ts"
import { peerOf, recordFault } from "./peers.ts"
import { replayLog } from "./replay-log.ts"
import type { Peer } from "./state.ts"
import { renewVoteConnections } from "./vote-connections.ts"
import { hasRefusedGap } from "./zxid-gaps.ts"

/**
 * A server stops following or leading and looks for a leader. Its process keeps running. It writes what is queued for its
 * log. If it has served, it applies the whole log to its database. It discards a leader's snapshot that is not yet on disk.
 */
export function returnToLooking(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  const { behaviour } = ensemble
  const peer = peerOf(draft, id)
  // After an interrupted SNAP, memory has the leader's tree and the disk does not, so the disk is loaded again. As in
  // ZooKeeper the mark stays until the next synchronisation, so leaving another leader before then reloads it too.
  const isAfterSnap = (isIncomplete(draft, id, "SNAP") && !keepsIncompleteSnapshot(behaviour)) || peer.isAfterSnap
  const isCleared =
    (isAfterSnap && peer.leader !== null) || (isIncomplete(draft, id, "TRUNC") && clearsIncompleteTruncation(behaviour))
  const hasStarted = peer.phase === "broadcast" || logsOtherTransactions(behaviour)
  // A multi that is partly applied is finished first.
  while (peerOf(draft, id).partsApplied > 0) applyNext(draft, behaviour, id)
  const { logQueue, committedLog, skipsSnapshots, stalledCommit } = peer
  const { round, vote } = peer.election
  const unwritten = itemsFromDraft(logQueue)
  closeConnections(draft, id)
  draft.peers[id] = castDraft({
    ...freshPeer,
    election: { ...freshPeer.election, round },
    committedLog: itemsFromDraft(committedLog),
    ...diskOf(peer),
    logQueue: leavesLogThreadRunning(behaviour) ? unwritten : [],
    ...(skipsSnapshots && { skipsSnapshots }),
    ...(isAfterSnap && { isAfterSnap }),
    ...(stalledCommit && { stalledCommit: fromDraft(stalledCommit) }),
  })
  // The log thread's queue is written before the log is applied. Older rules write it afterwards, or during the
  // election.
  if (!leavesLogThreadRunning(behaviour) && !stopsLogThreadLate(behaviour)) writeAll(draft, behaviour, id, unwritten)
  if (isCleared || dropsUnloggedMemory(draft, behaviour, id)) {
    if (!reloadDatabase(draft, behaviour, id)) return
  } else if (hasStarted && !skipsFastForward(behaviour)) fastForward(draft, behaviour, id)
  if (stopsLogThreadLate(behaviour)) writeAll(draft, behaviour, id, unwritten)
  beginElection(draft, ensemble, id, fromDraft(vote))
}

/** The part of a peer that is on disk. */
const diskOf = ({ olderLog, newerSnapshot, withoutSnapshot, acceptedOnDisk }: Peer): Partial<Peer> => ({
  olderLog: fromDraft(olderLog),
  newerSnapshot: fromDraft(newerSnapshot),
  withoutSnapshot: fromDraft(withoutSnapshot),
  acceptedOnDisk,
})

const gapInLog = "a transaction is missing in its log"

/** A running server loads its disk again, and returns whether it could. ZooKeeper would try forever, and here the process ends. */
export function reloadDatabase(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): boolean {
  if (hasRefusedGap(behaviour, readDisk(draft, id).log)) {
    recordFault(draft, "refusals", id, gapInLog)
    crash(draft, id)
    return false
  }
  loadDatabase(draft, behaviour, id)
  return true
}

function writeAll(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number, txns: readonly ZkTxn[]): void {
  for (const txn of txns) appendToLog(draft, behaviour, id, txn)
}

/**
 * A server cannot write to its log, as on a full disk. It loses what it had to write, stops serving and looks for a leader. Its
 * memory can contain transactions that its log will never have.
 */
export function failToLog(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  peerOf(draft, id).logQueue = []
  if (serverOf(draft, id).role === "leading" && staysLeaderWithoutLog(ensemble)) hang(draft, id, "pinging")
  else returnToLooking(draft, ensemble, id)
}

/** A leader stops serving and drops its work, but does not look for another leader. */
export function hang(draft: ZooKeeperDraft, id: number, hung: NonNullable<Peer["hung"]>): void {
  stopServing(draft, id)
  Object.assign(peerOf(draft, id), { hung, logQueue: [], commitQueue: [], partsApplied: 0 })
}

/** A learner cannot truncate its log. Its process ends. */
export function failToTruncate(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  if (survivesFailedTruncation(ensemble)) {
    closeSnapshotFiles(draft, ensemble.behaviour, id)
    returnToLooking(draft, ensemble, id)
  } else crash(draft, id)
}

/** Whether a server synchronises in this mode, and has not written the snapshot that ends it. */
function isIncomplete(draft: ZooKeeperDraft, id: number, mode: "SNAP" | "TRUNC"): boolean {
  const synchronisation = draft.peers[id]?.synchronisation
  if (synchronisation?.mode !== mode) return false
  return synchronisation.newLeader === null || synchronisation.newLeader.includes("snapshot")
}

/** A server closes its connections to its leader, its learners and its clients. */
function closeConnections(draft: ZooKeeperDraft, id: number): void {
  loseConnection(draft, id)
  for (const key of Object.keys(draft.peers))
    if (draft.peers[Number(key)]?.leader === id) loseConnection(draft, Number(key))
  stopServing(draft, id)
}

function stopServing(draft: ZooKeeperDraft, id: number): void {
  for (const name of Object.keys(draft.zkClients)) closeClientConnection(draft, id, name)
  const server = serverOf(draft, id)
  server.role = "looking"
  server.leader = null
}

/** The process dies. Only what is on disk survives. */
export function crash(draft: ZooKeeperDraft, id: number): void {
  closeConnections(draft, id)
  draft.peers[id] = castDraft({ ...freshPeer, ...diskOf(peerOf(draft, id)) })
  const server = serverOf(draft, id)
  server.up = false
  server.tree = castDraft(emptyTree())
  server.lastProcessed = 0
}

/** The process starts from its disk, unless a check of the disk fails. */
export function start(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  const { behaviour } = ensemble
  const refusal = checkStart(draft, behaviour, id)
  if (refusal !== null) {
    recordFault(draft, "refusals", id, refusal)
    return
  }
  const server = serverOf(draft, id)
  const peer = peerOf(draft, id)
  server.up = true
  server.acceptedEpoch = peer.acceptedOnDisk ?? server.acceptedEpoch
  peer.acceptedOnDisk = null
  renewVoteConnections(draft, id)
  loadDatabase(draft, behaviour, id)
  // The current epoch can rise here only under `adoptsLaterEpoch`. Otherwise `checkStart` has refused such a disk.
  if (hasNoEpochFiles(behaviour)) guessEpochs(draft, behaviour, id)
  else server.currentEpoch = Math.max(server.currentEpoch, epochOf(server.lastProcessed))
  beginElection(draft, ensemble, id, null)
}

/** Why a server refuses to start from its disk, or null if it starts (`QuorumPeer.loadDataBase`). */
function checkStart(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): string | null {
  if (hasRefusedGap(behaviour, readDisk(draft, id).log)) return gapInLog
  const epochs = hasNoEpochFiles(behaviour) ? null : checkEpochFiles(draft, behaviour, id)
  if (epochs !== null) return epochs
  const server = serverOf(draft, id)
  const { orphan } = replayLog(fromDraft(server.snapshot), fromDraft(server.log), behaviour.replay)
  return orphan === null ? null : `${orphan} is created below a node that is not there`
}

/** Compares the epoch files with the last transaction. */
function checkEpochFiles(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): string | null {
  const server = serverOf(draft, id)
  const { acceptedOnDisk, newerSnapshot } = peerOf(draft, id)
  if ((acceptedOnDisk ?? server.acceptedEpoch) < server.currentEpoch)
    return "it is of a later epoch than it has accepted"
  if (adoptsLaterEpoch(behaviour, server)) return null
  const last = Math.max(lastLogged(server), newerSnapshot?.zxid ?? 0)
  return epochOf(last) > server.currentEpoch ? "its last transaction is of a later epoch than it is" : null
}
