// A server's database: its snapshots and its log on disk, and its tree and committed log in memory.
//
// - The log on disk is `Peer.olderLog` followed by `ZkServer.log`. A snapshot only moves the border between them.
// - A server loads the snapshot with the largest zxid: `Peer.newerSnapshot` if there is one, and otherwise `ZkServer.snapshot`.

import { castDraft } from "immer"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { applyTxn, fromDraft, itemsFromDraft } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import { serverOf } from "../servers.ts"
import type { DataTree, ZkTxn, ZooKeeperDraft } from "../state.ts"
import { peerOf } from "./peers.ts"
import { fitToTree, replayLog } from "./replay-log.ts"
import type { NewerSnapshot } from "./state.ts"
import { isRefusedByCommittedLog, refusesGaps } from "./zxid-gaps.ts"

/** Keeps a committed transaction for learners that are slightly behind, and drops the oldest (`ZKDatabase.addCommittedProposal`). */
export function addToCommittedLog(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number, txn: ZkTxn): void {
  const peer = peerOf(draft, id)
  const committedLog = itemsFromDraft(peer.committedLog)
  // Only a server that checks for gaps also ignores a transaction that is not newer than the last one in its committed log.
  const isKnown = txn.zxid <= (committedLog.at(-1)?.zxid ?? 0) && refusesGaps(behaviour)
  if (isKnown || isRefusedByCommittedLog(behaviour, committedLog, txn.zxid)) return
  peer.committedLog = castDraft([...committedLog, txn].slice(-behaviour.commitLogCount))
}

/** The whole log on a server's disk. */
export const readLog = (draft: ZooKeeperDraft, id: number): readonly ZkTxn[] => [
  ...fromDraft(peerOf(draft, id).olderLog),
  ...fromDraft(serverOf(draft, id).log),
]

function replaceLog(draft: ZooKeeperDraft, { grain }: ZooKeeperBehaviour, id: number, log: readonly ZkTxn[]): void {
  const server = serverOf(draft, id)
  const { snapshotZxid } = server
  server.log = castDraft(log.filter(({ zxid }) => zxid > snapshotZxid))
  if (grain === "server") peerOf(draft, id).olderLog = castDraft(log.filter(({ zxid }) => zxid <= snapshotZxid))
}

/** The snapshot that a server loads, and the transactions that it replays over it. */
export function readDisk(draft: ZooKeeperDraft, id: number): NewerSnapshot & { readonly log: readonly ZkTxn[] } {
  const server = serverOf(draft, id)
  const newer: NewerSnapshot | null = fromDraft(peerOf(draft, id).newerSnapshot)
  const { tree, zxid } = newer ?? { tree: fromDraft(server.snapshot), zxid: server.snapshotZxid }
  return { tree, zxid, log: fromDraft(server.log).filter((txn) => txn.zxid > zxid) }
}

/** Loads a server's disk into memory: the newest snapshot and every transaction logged after it, committed or not. */
export function loadDatabase(draft: ZooKeeperDraft, { commitLogCount, replay }: ZooKeeperBehaviour, id: number): void {
  const server = serverOf(draft, id)
  const { tree, zxid, log } = readDisk(draft, id)
  server.tree = castDraft(replayLog(tree, log, replay).tree)
  server.lastProcessed = log.at(-1)?.zxid ?? zxid
  peerOf(draft, id).committedLog = castDraft(log.slice(-commitLogCount))
}

/**
 * A server that begins to lead writes its tree to a snapshot, committed or not (`ZooKeeperServer.loadData`). The log still
 * reaches back further, so the snapshot only matters if a truncation loads it later.
 */
export function writeLeadersSnapshot(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): void {
  if (passesOverNewerSnapshot(behaviour) || behaviour.grain === "zab") return
  if (peerOf(draft, id).skipsSnapshots) return
  const server = serverOf(draft, id)
  if (server.lastProcessed === server.snapshotZxid) server.snapshot = fromDraft(server.tree)
  else if (server.lastProcessed > server.snapshotZxid)
    keepSnapshot(draft, id, fromDraft(server.tree), server.lastProcessed)
}

function keepSnapshot(draft: ZooKeeperDraft, id: number, tree: DataTree, zxid: Zxid): void {
  const peer = peerOf(draft, id)
  if (zxid >= (peer.newerSnapshot?.zxid ?? 0)) peer.newerSnapshot = castDraft({ zxid, tree })
}

/** Applies the logged transactions that are not yet in memory (`ZKDatabase.fastForwardDataBase`). */
export function fastForward(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): void {
  const server = serverOf(draft, id)
  for (const txn of fromDraft(server.log)) {
    if (txn.zxid <= server.lastProcessed) continue
    server.tree = castDraft(applyTxn(fromDraft(server.tree), fitToTree(fromDraft(server.tree), txn)))
    server.lastProcessed = txn.zxid
    addToCommittedLog(draft, behaviour, id, txn)
  }
}

/** Writes a transaction to the log, unless a truncation has left it there, and takes a snapshot once the log is long. */
export function appendToLog(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number, txn: ZkTxn): void {
  const server = serverOf(draft, id)
  const log = fromDraft(server.log)
  if (log.at(-1)?.zxid !== txn.zxid) server.log = castDraft([...log, txn])
  if (server.log.length > behaviour.snapCount) takeSnapshot(draft, behaviour, id)
}

/**
 * Writes a server's tree to a snapshot. One with a larger zxid stays on disk. That happens after a truncation, and such
 * a snapshot is kept as `newerSnapshot`. `skipsSnapshots` marks an older server that writes none after a failed
 * truncation.
 */
export function takeSnapshot(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): void {
  if (peerOf(draft, id).skipsSnapshots) return
  const { snapshot, snapshotZxid, tree, lastProcessed } = serverOf(draft, id)
  if (snapshotZxid > lastProcessed && behaviour.grain === "server" && !passesOverNewerSnapshot(behaviour))
    keepSnapshot(draft, id, fromDraft(snapshot), snapshotZxid)
  writeSnapshot(draft, behaviour, id, fromDraft(tree), lastProcessed)
  const { newerSnapshot } = peerOf(draft, id)
  if (newerSnapshot !== null && newerSnapshot.zxid <= lastProcessed) peerOf(draft, id).newerSnapshot = null
}

/** Replaces a server's snapshot by one that claims a zxid. With `grain: zab`, the log up to there is dropped. */
export function writeSnapshot(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  tree: DataTree,
  of: Zxid,
): void {
  const server = serverOf(draft, id)
  server.snapshot = castDraft(tree)
  server.snapshotZxid = of
  replaceLog(draft, behaviour, id, readLog(draft, id))
}

/**
 * Cuts a server's log after the first transaction at or above a zxid (`FileTxnLog.truncate`). Returns false if there is none.
 */
export function truncateLog(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number, to: Zxid): boolean {
  const log = readLog(draft, id)
  const last = truncatesExactly(behaviour)
    ? log.findLastIndex(({ zxid }) => zxid <= to)
    : log.findIndex(({ zxid }) => zxid >= to)
  if (last === -1 && !truncatesExactly(behaviour)) return false
  replaceLog(draft, behaviour, id, log.slice(0, last + 1))
  if (peerOf(draft, id).skipsSnapshots) delete peerOf(draft, id).skipsSnapshots
  return true
}

/** A fix that no release has: TRUNC removes every transaction above its zxid (`kept-transaction`). */
const truncatesExactly = ({ truncatedLog }: ZooKeeperBehaviour): boolean => truncatedLog === "exact"

/** A fix that no release has: a server never loads a snapshot from after a truncation point (ZOOKEEPER-4837). */
export const passesOverNewerSnapshot = ({ snapshotAfterTruncation }: ZooKeeperBehaviour): boolean =>
  snapshotAfterTruncation === "passedOver"
