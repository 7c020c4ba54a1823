/**
 * What a learner (a follower or an observer) does between its leader's DIFF, TRUNC or SNAP and UPTODATE. It keeps the
 * proposals that it receives in `notLogged`. After DIFF it only notes their commits in `committed`, to log and apply
 * them later. After TRUNC or SNAP it applies each commit in memory until NEWLEADER, when it writes a snapshot.
 */
import { castDraft } from "immer"
import { fromDraft } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { serverOf } from "../servers.ts"
import { applyToServer } from "../serving/apply-transaction.ts"
import type { DataTree, ZkTxn, ZooKeeperDraft } from "../state.ts"
import { applyIfNew } from "./broadcast.ts"
import { addToCommittedLog, loadDatabase, truncateLog } from "./database.ts"
import { crash, reloadDatabase, returnToLooking } from "./lifecycle.ts"
import { peerOf, recordFault } from "./peers.ts"
import type { Synchronisation } from "./state.ts"
import { claimsDifferenceAtOnce, forgetsSynchronised } from "./synchronisation.variants.ts"
import { isRefusedAfter, isRefusedByCommittedLog, refusesGaps } from "./zxid-gaps.ts"

/** A learner begins to synchronise: it keeps its log, truncates it, or loads the leader's snapshot into memory. */
export function beginSynchronising(
  draft: ZooKeeperDraft,
  { behaviour }: EnsembleSetup,
  id: number,
  packet: { readonly kind: "DIFF" | "TRUNC" | "SNAP"; readonly zxid: Zxid; readonly tree?: DataTree },
): void {
  const server = serverOf(draft, id)
  if (peerOf(draft, id).isAfterSnap) delete peerOf(draft, id).isAfterSnap
  if (packet.kind === "TRUNC") {
    // The process ends if its log has no transaction at or above the zxid of TRUNC.
    if (!truncateLog(draft, behaviour, id, packet.zxid)) crash(draft, id)
    if (!server.up || !reloadDatabase(draft, behaviour, id)) return
    server.lastProcessed = packet.zxid
  }
  if (packet.kind === "SNAP" && packet.tree !== undefined) {
    server.tree = castDraft(packet.tree)
    server.lastProcessed = packet.zxid
    peerOf(draft, id).committedLog = []
  }
  if (packet.kind === "DIFF" && claimsDifferenceAtOnce(behaviour)) server.lastProcessed = packet.zxid
  setSynchronising(draft, id, packet.kind)
}

/** With `grain: zab`, a follower replaces its disk and memory by its leader's whole history, as Zab's NEWLEADER does. */
export function takeHistory(
  draft: ZooKeeperDraft,
  { behaviour }: EnsembleSetup,
  id: number,
  history: { readonly snapshot: DataTree; readonly snapshotZxid: Zxid; readonly log: readonly ZkTxn[] },
): void {
  const { snapshot, snapshotZxid, log } = history
  Object.assign(serverOf(draft, id), castDraft({ snapshot, snapshotZxid, log }))
  loadDatabase(draft, behaviour, id)
  setSynchronising(draft, id, "HISTORY")
}

function setSynchronising(draft: ZooKeeperDraft, id: number, mode: Synchronisation["mode"]): void {
  peerOf(draft, id).synchronisation = { mode, notLogged: [], committed: [], newLeader: null, toAcknowledge: [] }
}

/**
 * Whether committed transactions wait to be logged. After SNAP or TRUNC they are applied in memory at once, until the learner has
 * written a snapshot (rule zookeeper.synchronising).
 */
const writesToLog = ({ mode, newLeader }: Synchronisation): boolean =>
  mode === "DIFF" || mode === "HISTORY" || newLeader !== null

/** A learner receives a transaction while it synchronises, and returns whether it stays (`Learner.enforceContinuousProposal`). */
function checkContinuity(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, next: Zxid): boolean {
  const synchronisation = peerOf(draft, id).synchronisation
  if (synchronisation === null || !refusesGaps(ensemble.behaviour)) return true
  const isRefused = isRefusedAfter(ensemble.behaviour, synchronisation.lastReceived, next)
  if (isRefused) returnToLooking(draft, ensemble, id)
  else synchronisation.lastReceived = next
  return !isRefused
}

/** A follower receives PROPOSAL while it synchronises. */
export function proposeWhileSynchronising(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  txn: ZkTxn,
): void {
  if (checkContinuity(draft, ensemble, id, txn.zxid)) peerOf(draft, id).synchronisation?.notLogged.push(castDraft(txn))
}

/** A follower receives COMMIT while it synchronises. */
export function commitWhileSynchronising(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, of: Zxid): void {
  const synchronisation = peerOf(draft, id).synchronisation
  if (synchronisation === null) return
  const first: ZkTxn | undefined = fromDraft(synchronisation.notLogged[0])
  if (first === undefined) {
    recordFault(draft, "illegal", id, "a COMMIT without a proposal")
    returnToLooking(draft, ensemble, id)
    return
  }
  if (writesToLog(synchronisation)) {
    synchronisation.committed.push(of)
    return
  }
  if (first.zxid !== of) return
  synchronisation.notLogged.shift()
  applySynchronised(draft, ensemble, id, first, "inMemory")
}

/** An observer receives INFORM while it synchronises. */
export function informWhileSynchronising(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, txn: ZkTxn): void {
  const synchronisation = peerOf(draft, id).synchronisation
  if (synchronisation === null || !checkContinuity(draft, ensemble, id, txn.zxid)) return
  if (writesToLog(synchronisation)) {
    synchronisation.notLogged.push(castDraft(txn))
    synchronisation.committed.push(txn.zxid)
  } else applySynchronised(draft, ensemble, id, txn, "inMemory")
}

/** Applies a transaction while a learner synchronises. It keeps the transaction in its committed log, or leaves at a gap. */
export function applySynchronised(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  txn: ZkTxn,
  kept: "inMemory" | "logged",
): void {
  const { behaviour } = ensemble
  if (claimsDifferenceAtOnce(behaviour)) applyToServer(draft, behaviour, id, txn)
  else applyIfNew(draft, behaviour, id, txn)
  if (forgetsSynchronised(behaviour, kept)) return
  if (isRefusedByCommittedLog(behaviour, peerOf(draft, id).committedLog, txn.zxid)) returnToLooking(draft, ensemble, id)
  else addToCommittedLog(draft, behaviour, id, txn)
}
