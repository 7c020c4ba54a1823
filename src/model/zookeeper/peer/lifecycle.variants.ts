/**
 * What older releases did, and what unreleased fixes do, when a ZooKeeper server returns to LOOKING or starts. Each
 * rule is off unless the configuration chooses it.
 */
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { epochOf } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { lastLogged, serverOf } from "../servers.ts"
import type { ZkServer, ZooKeeperDraft } from "../state.ts"
import { loadDatabase } from "./database.ts"
import { peerOf } from "./peers.ts"
import { lastZxidOf } from "./vote.ts"

/** The log thread kept writing its queue during the election. */
export const leavesLogThreadRunning = ({ lookingLogThread }: ZooKeeperBehaviour): boolean =>
  lookingLogThread === "leftRunning"

/** The log thread wrote its queue after the log had been applied, so the database lacked those transactions. */
export const stopsLogThreadLate = ({ lookingLogThread }: ZooKeeperBehaviour): boolean =>
  lookingLogThread === "stoppedLate"

/** A server entered the election with only the transactions that it had applied. */
export const skipsFastForward = ({ lookingDatabase }: ZooKeeperBehaviour): boolean => lookingDatabase === "asItWas"

/** A learner kept its leader's snapshot as its own state, although it was not on disk. */
export const keepsIncompleteSnapshot = ({ incompleteSnapshot }: ZooKeeperBehaviour): boolean =>
  incompleteSnapshot === "kept"

/** A fix that no release has: a learner discards what it has applied after TRUNC and not yet written (ZOOKEEPER-5094). */
export const clearsIncompleteTruncation = ({ incompleteTruncation }: ZooKeeperBehaviour): boolean =>
  incompleteTruncation === "cleared"

/** A fix that no release has: a server loads its disk again if it has applied more than it could log (ZOOKEEPER-4882). */
export const dropsUnloggedMemory = (draft: ZooKeeperDraft, { memoryAhead }: ZooKeeperBehaviour, id: number): boolean =>
  memoryAhead === "reloaded" && serverOf(draft, id).lastProcessed > lastLogged(serverOf(draft, id))

/** A leader that could not write to its log kept its followers, and served no requests (ZOOKEEPER-2247). */
export const staysLeaderWithoutLog = ({ behaviour }: EnsembleSetup): boolean => behaviour.failedLeader === "stays"

/** A learner that could not truncate its log kept running (ZOOKEEPER-3701). */
export const survivesFailedTruncation = ({ behaviour }: EnsembleSetup): boolean =>
  behaviour.failedTruncation === "goesOn"

/** Such a learner loaded its disk again, and silently wrote no more snapshots. */
export function closeSnapshotFiles(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): void {
  peerOf(draft, id).skipsSnapshots = true
  loadDatabase(draft, behaviour, id)
}

/** A server kept no epochs on its disk. */
export const hasNoEpochFiles = ({ epochs }: ZooKeeperBehaviour): boolean => epochs === "fromLog"

/** Such a server took both epochs from its last transaction. */
export function guessEpochs(draft: ZooKeeperDraft, { lastZxid }: ZooKeeperBehaviour, id: number): void {
  const server = serverOf(draft, id)
  server.currentEpoch = epochOf(lastZxidOf(server, lastZxid))
  server.acceptedEpoch = server.currentEpoch
}

/** Whether a server starts although its last transaction is of a later epoch than its current one. It then takes that epoch. */
export const adoptsLaterEpoch = ({ bootEpoch }: ZooKeeperBehaviour, server: ZkServer): boolean =>
  bootEpoch === "fromLog" || (bootEpoch === "fromSnapshot" && server.log.length === 0)
