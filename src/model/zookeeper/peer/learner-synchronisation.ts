import { castDraft } from "immer"
import { fromDraft } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { serverOf } from "../servers.ts"
import { applyToServer } from "../serving/apply-transaction.ts"
import type { DataTree, ZkTxn, ZooKeeperDraft } from "../state.ts"
import { applyIfNew } from "./broadcast.ts"
import { addToCommittedLog, loadDatabase, truncateLog } from "./database.ts"
import { returnToLooking } from "./lifecycle.ts"
import { peerOf, recordFault } from "./peers.ts"
import type { Synchronisation } from "./state.ts"
import { claimsDifferenceAtOnce, forgetsSynchronised } from "./synchronisation.variants.ts"

/** A learner begins to synchronise: it keeps its log, truncates it, or loads the leader's snapshot into memory. */
export function beginSynchronising(
  draft: ZooKeeperDraft,
  { behaviour }: EnsembleSetup,
  id: number,
  packet: { readonly kind: "DIFF" | "TRUNC" | "SNAP"; readonly zxid: Zxid; readonly tree?: DataTree },
): void {
  const server = serverOf(draft, id)
  if (packet.kind === "TRUNC") truncateLog(draft, behaviour, id, packet.zxid)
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
  if (synchronisation === null) return
  if (writesToLog(synchronisation)) {
    synchronisation.notLogged.push(castDraft(txn))
    synchronisation.committed.push(txn.zxid)
  } else applySynchronised(draft, ensemble, id, txn, "inMemory")
}

/** Applies a transaction while a learner synchronises. It keeps the transaction in its committed log. */
export function applySynchronised(
  draft: ZooKeeperDraft,
  { behaviour }: EnsembleSetup,
  id: number,
  txn: ZkTxn,
  kept: "inMemory" | "logged",
): void {
  if (claimsDifferenceAtOnce(behaviour)) applyToServer(draft, behaviour, id, txn)
  else applyIfNew(draft, behaviour, id, txn)
  if (!forgetsSynchronised(behaviour, kept)) addToCommittedLog(draft, behaviour, id, txn)
}
