import { castDraft } from "immer"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { fromDraft, itemsFromDraft } from "../data/tree.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { serverOf } from "../servers.ts"
import type { ZooKeeperDraft } from "../state.ts"
import { queueForLog } from "./broadcast.ts"
import { appendToLog } from "./database.ts"
import { peerOf } from "./peers.ts"
import type { NewLeaderStep, Peer, Synchronisation } from "./state.ts"

/** Older followers logged all received transactions before they acknowledged NEWLEADER, or queued them, or logged none. */
export const logsOtherTransactions = ({ newLeaderLog }: ZooKeeperBehaviour): boolean => newLeaderLog !== "committed"

/** Whether such a follower has transactions to log or to queue. */
export const logsReceived = ({ newLeaderLog }: ZooKeeperBehaviour, { notLogged }: Synchronisation): boolean =>
  newLeaderLog !== "none" && notLogged.length > 0

/**
 * With `newLeaderLog: all` every received transaction is logged, and with `queued` it is queued for the log thread.
 * `notLogged` has the proposals received during the synchronisation. They move to `pending`, where a follower's
 * proposals wait for their COMMIT. Those in `toAcknowledge` get their ACK when the follower starts to serve.
 */
export function logAllReceived(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  const { newLeaderLog } = ensemble.behaviour
  const synchronisation = peerOf(draft, id).synchronisation
  if (synchronisation === null) return
  for (const txn of itemsFromDraft(synchronisation.notLogged)) {
    peerOf(draft, id).pending.push(castDraft(txn))
    if (newLeaderLog === "queued") queueForLog(draft, ensemble, id, txn)
    else appendToLog(draft, ensemble.behaviour, id, txn)
    if (newLeaderLog === "all") synchronisation.toAcknowledge.push(txn.zxid)
  }
  synchronisation.notLogged = []
}

/** The steps of a follower that stored the epoch before its log, or only later. Null under the current rule. */
export function withEpochMisplaced(
  { newLeaderEpoch }: ZooKeeperBehaviour,
  log: NewLeaderStep[],
): NewLeaderStep[] | null {
  if (newLeaderEpoch === "afterLog") return null
  return newLeaderEpoch === "beforeLog" ? ["epoch", ...log] : log
}

/** A follower stored the epoch only when it started to serve (ZOOKEEPER-1282). */
export const storesEpochLate = ({ behaviour }: EnsembleSetup): boolean => behaviour.newLeaderEpoch === "atUpToDate"

/** A learner did not flush its leader's snapshot, so a loss of power could leave this disk. Null under the current rule. */
export function diskBeforeUnsyncedSnapshot(
  draft: ZooKeeperDraft,
  { learnerSnapshot }: ZooKeeperBehaviour,
  id: number,
): Peer["withoutSnapshot"] {
  if (learnerSnapshot === "synced" || peerOf(draft, id).synchronisation?.mode !== "SNAP") return null
  const { snapshot, snapshotZxid, log } = serverOf(draft, id)
  return { snapshot: fromDraft(snapshot), snapshotZxid, log: fromDraft(log) }
}
