import { castDraft } from "immer"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { fromDraft, itemsFromDraft } from "../data/tree.ts"
import { zxid } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { serverOf } from "../servers.ts"
import type { ZkTxn, ZooKeeperDraft } from "../state.ts"
import { sendToLeader } from "./connections.ts"
import { appendToLog, takeSnapshot } from "./database.ts"
import { acceptCommit, acceptInform, acceptProposal } from "./learner.ts"
import { applySynchronised } from "./learner-synchronisation.ts"
import {
  diskBeforeUnsyncedSnapshot,
  logAllReceived,
  logsOtherTransactions,
  logsReceived,
  storesEpochLate,
  withEpochMisplaced,
} from "./new-leader.variants.ts"
import { refreshVote } from "./notifications.ts"
import { peerOf } from "./peers.ts"
import type { NewLeaderStep, Synchronisation } from "./state.ts"
import { dropLogAfterSnapshot, dropsOlderLog } from "./synchronisation.variants.ts"

/**
 * What a learner does when it receives NEWLEADER, in order (`Learner.syncWithLeader`). It writes its leader's history
 * to disk, then stores the epoch, and then acknowledges. The steps wait in `synchronisation.newLeader`, and the server
 * can crash between any two. `synchronisation.notLogged` has the proposals that it has received and not logged, and
 * `committed` the zxids whose COMMIT has arrived.
 */
export function newLeaderSteps(
  behaviour: ZooKeeperBehaviour,
  synchronisation: Synchronisation,
  isObserver: boolean,
): NewLeaderStep[] {
  const { mode, committed } = synchronisation
  const hasNew = logsOtherTransactions(behaviour) ? logsReceived(behaviour, synchronisation) : committed.length > 0
  const snapshot: NewLeaderStep[] = mode === "SNAP" || mode === "TRUNC" ? ["snapshot"] : []
  const log: NewLeaderStep[] = hasNew && !isObserver ? ["log"] : []
  // `withEpochMisplaced` is null under the current rule. Under others, it puts the epoch before the log or leaves it out.
  return [...snapshot, ...(withEpochMisplaced(behaviour, log) ?? [...log, "epoch" as const]), "acknowledge"]
}

/** A learner takes the next step towards its acknowledgement of NEWLEADER. */
export function takeNewLeaderStep(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  const peer = peerOf(draft, id)
  const epoch = serverOf(draft, id).acceptedEpoch
  const step = peer.synchronisation?.newLeader?.shift()
  if (step === "snapshot") saveTree(draft, ensemble.behaviour, id)
  else if (step === "epoch") serverOf(draft, id).currentEpoch = epoch
  else if (step === "acknowledge") sendToLeader(draft, id, { kind: "ACK", zxid: zxid(epoch, 0) })
  else if (step === "log" && logsOtherTransactions(ensemble.behaviour)) logAllReceived(draft, ensemble, id)
  else if (step === "log") logCommitted(draft, ensemble, id)
}

/** A learner writes its tree to disk, which its leader has sent or has had it truncate. */
function saveTree(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): void {
  const peer = peerOf(draft, id)
  if (peer.skipsSnapshots) return
  // An older learner does not flush this snapshot, so the earlier disk is remembered for a later power failure.
  peer.withoutSnapshot = castDraft(diskBeforeUnsyncedSnapshot(draft, behaviour, id))
  takeSnapshot(draft, behaviour, id)
  dropLogAfterSnapshot(draft, behaviour, id)
  if (dropsOlderLog(behaviour)) peer.olderLog = []
}

/** Logs and applies the transactions that the learner knows to be committed. */
function logCommitted(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  const synchronisation = peerOf(draft, id).synchronisation
  if (synchronisation === null) return
  for (const of of [...synchronisation.committed]) {
    const first: ZkTxn | undefined = fromDraft(synchronisation.notLogged[0])
    if (first?.zxid !== of) continue
    synchronisation.notLogged.shift()
    appendToLog(draft, ensemble.behaviour, id, first)
    applySynchronised(draft, ensemble, id, first, "logged")
    if (peerOf(draft, id).synchronisation === null) return
  }
  synchronisation.committed = []
}

/** A learner receives UPTODATE and starts to serve. Packets that it has kept until now are handled in their order. */
export function startServing(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  const peer = peerOf(draft, id)
  const server = serverOf(draft, id)
  const epoch = server.acceptedEpoch
  const synchronisation = peer.synchronisation
  if (synchronisation === null) return
  if (storesEpochLate(ensemble)) server.currentEpoch = epoch
  sendToLeader(draft, id, { kind: "ACK", zxid: zxid(epoch, 0) })
  // That ACK responds to UPTODATE. It has the same zxid as the earlier one for NEWLEADER, and the leader ignores it.
  const notLogged = itemsFromDraft(synchronisation.notLogged)
  const committed = [...synchronisation.committed]
  const toAcknowledge = [...synchronisation.toAcknowledge]
  peer.phase = "broadcast"
  peer.synchronisation = null
  server.role = "following"
  server.leader = peer.leader
  refreshVote(draft, ensemble, id, epoch)
  for (const of of toAcknowledge) sendToLeader(draft, id, { kind: "ACK", zxid: of })
  if (peer.state === "observing") {
    for (const txn of notLogged) if (committed.includes(txn.zxid)) acceptInform(draft, ensemble, id, txn)
    return
  }
  for (const txn of notLogged) acceptProposal(draft, ensemble, id, txn)
  for (const of of committed) acceptCommit(draft, ensemble, id, of)
}
