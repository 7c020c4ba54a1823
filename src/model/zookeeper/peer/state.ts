import type { ProcessName } from "../../network/state.ts"
import type { Zxid } from "../data/zxid.ts"
import type { DataTree, PendingRequest, SessionId, WatchName, ZkServer, ZkTxn, ZnodePath } from "../state.ts"
import type { Notification, PeerState, QuorumPacket } from "./messages.ts"

/** A vote for a leader, with the leader's last zxid and epoch (`Vote`). */
export interface Vote {
  readonly leader: number
  readonly zxid: Zxid
  readonly epoch: number
}

/** A notification that contains a vote. */
export interface ReceivedVote extends Notification {
  readonly vote: Vote
}

/** A server's election (`FastLeaderElection`). After the election it keeps the result, for replies to others. */
export interface Election {
  /** The logical clock, which counts elections. A server takes over a later round from others. */
  readonly round: number
  /** The current proposal during the election, and then its result (`QuorumPeer.currentVote`). */
  readonly vote: Vote | null
  /** The votes of this round by server, with its own. */
  readonly received: Readonly<Record<number, ReceivedVote>>
  /** The votes of servers that follow or lead, from any round. */
  readonly outOfElection: Readonly<Record<number, ReceivedVote>>
  /** Whether a quorum agrees with the vote, so that the server only waits for a better one (`finalizeWait`). */
  readonly isDecided: boolean
  /** During an election, the result of the previous one, for replies to observers. Null without observers. */
  readonly formerVote: Vote | null
}

/** A learner's connection to its leader. */
export type LearnerConnection = "none" | "open" | "lost"

/** What a learner keeps while it synchronises (`Learner.syncWithLeader`). */
export interface Synchronisation {
  readonly mode: "DIFF" | "TRUNC" | "SNAP" | "HISTORY"
  /** Received proposals that are not yet in the log (`packetsNotLogged`). */
  readonly notLogged: readonly ZkTxn[]
  /** Those of them that are committed (`packetsCommitted`). */
  readonly committed: readonly Zxid[]
  /** The steps left before the learner acknowledges NEWLEADER, in order. Null until NEWLEADER arrives. */
  readonly newLeader: readonly NewLeaderStep[] | null
  /** Proposals that were logged before the acknowledgement of NEWLEADER, and are acknowledged after it. */
  readonly toAcknowledge: readonly Zxid[]
  /** With `zxidGaps: refused`: the last transaction that it has received (`lastQueued`). */
  readonly lastReceived?: Zxid
}

/** A step before the acknowledgement of NEWLEADER. The server can crash between any two. */
export type NewLeaderStep = "snapshot" | "log" | "epoch" | "acknowledge"

/**
 * A leader's record of one learner (`LearnerHandler`). Its `phase` is `connected` after FOLLOWERINFO, `informed` after LEADERINFO
 * and `promised` after ACKEPOCH. It is `serialising` while the leader's tree is being sent, `synchronising` until the learner's
 * first ACK, then `synchronised`, and `upToDate` after UPTODATE.
 */
export interface LearnerHandler {
  /** `closed`: the learner has connected again, and the new connection has not delivered anything yet. */
  readonly phase:
    | "closed"
    | "connected"
    | "informed"
    | "promised"
    | "serialising"
    | "synchronising"
    | "synchronised"
    | "upToDate"
  /** The epoch that the learner had accepted when it connected. */
  readonly acceptedEpoch: number
  /** The last zxid in the learner's ACKEPOCH. */
  readonly lastZxid: Zxid
  /** Whether the learner has accepted this leader's epoch now, and not earlier. */
  readonly hasPromised: boolean
  /** Whether the learner has acknowledged NEWLEADER. */
  readonly hasAcknowledged: boolean
  /** Set while the leader's tree is being sent: the zxid that it claims, and the packets to send after it. */
  readonly snapshot: { readonly zxid: Zxid; readonly queued: readonly QuorumPacket[] } | null
}

/** A proposal that is not committed yet, with the servers that have acknowledged it. */
export interface OutstandingProposal {
  readonly txn: ZkTxn
  readonly acks: readonly number[]
}

/** A client wants to continue its session here, and the leader has yet to confirm that the session exists. */
export interface Revalidation {
  readonly session: SessionId
  readonly lastZxidSeen: Zxid
  readonly watches: readonly WatchName[]
}

/** A sync that waits for a transaction: on a leader until it is committed, on a learner until it is applied. */
export interface PendingSync {
  readonly server: number
  readonly client: ProcessName
  readonly after: Zxid
}

/** A snapshot on disk that is newer than `snapshot`, after which the log begins. */
export interface NewerSnapshot {
  readonly zxid: Zxid
  readonly tree: DataTree
}

/** What a server had on disk before its leader's snapshot. */
export type OlderDisk = Pick<ZkServer, "snapshot" | "snapshotZxid" | "log">

/** A snapshot that is being written while transactions are applied (rule zookeeper.fuzzy-snapshots). */
export interface Serialisation {
  /** The zxid that the snapshot claims: the last transaction applied when it was begun. */
  readonly zxid: Zxid
  /** The nodes written so far. */
  readonly nodes: DataTree["nodes"]
  /** Children of the written nodes that are still to be written, sorted. */
  readonly listed: readonly ZnodePath[]
  /** With `sessionProgress: zxidFirst`: the written sessions, if they are older than the claimed zxid. */
  readonly sessions?: DataTree["sessions"]
}

/**
 * The state of a server that only `grain: zab` and `grain: server` use: its election, its connections to other servers,
 * and its threads. A crash loses it, except for `olderLog`, `newerSnapshot`, `withoutSnapshot` and `acceptedOnDisk`.
 */
export interface Peer {
  readonly state: PeerState
  readonly phase: "election" | "discovery" | "synchronisation" | "broadcast"
  readonly election: Election
  /** The leader that this server follows or observes. */
  readonly leader: number | null
  readonly connection: LearnerConnection
  readonly synchronisation: Synchronisation | null
  /** On a leader: its record of each learner. */
  readonly learners: Readonly<Record<number, LearnerHandler>>
  /** On a leader: the epoch that it proposes, once a quorum has connected. */
  readonly proposedEpoch: number | null
  readonly outstanding: readonly OutstandingProposal[]
  readonly lastProposed: Zxid
  readonly lastCommitted: Zxid
  /** The transactions that the log thread still has to write (`SyncRequestProcessor`). */
  readonly logQueue: readonly ZkTxn[]
  /** On a follower: the proposals that are not committed yet (`pendingTxns`). */
  readonly pending: readonly ZkTxn[]
  /** Committed transactions that are not applied yet. */
  readonly commitQueue: readonly ZkTxn[]
  /** The last committed transactions, kept for learners that are slightly behind (`committedLog`). */
  readonly committedLog: readonly ZkTxn[]
  /** With `grain: server`: the log on disk up to `snapshotZxid`. It lacks what the server has only got in a snapshot. */
  readonly olderLog: readonly ZkTxn[]
  readonly newerSnapshot: NewerSnapshot | null
  /** With `learnerSnapshot: unsynced`: the older disk, which is left if the power fails. */
  readonly withoutSnapshot: OlderDisk | null
  /** A snapshot that is being written. A crash loses all of it. */
  readonly serialisation: Serialisation | null
  /** With `multiProgress: firstChange`: how many changes of the first transaction in `commitQueue` are applied. */
  readonly partsApplied: number
  /** On a leader, with `multiRollback: forgetsParents`: the paths whose proposed changes it has forgotten. */
  readonly forgotten: readonly ZnodePath[]
  /**
   * Set if the server could not write its accepted epoch and uses it all the same: the epoch in the file on its disk.
   */
  readonly acceptedOnDisk: number | null
  /** Set on a leader that handles nothing any more. If it is `pinging`, its learners stay with it. */
  readonly hung?: "pinging" | "deadlocked"
  /** With `failedTruncation: goesOn`: set from a failed truncation until one succeeds (`FileSnap.close`). */
  readonly skipsSnapshots?: true
  /** Set from a SNAP that was interrupted until the next synchronisation (`QuorumPeer.syncMode`). */
  readonly isAfterSnap?: true
  /** The write that the commit thread of an earlier role has yet to apply. */
  readonly stalledCommit?: ZkTxn
  /** The unfinished requests of each client, oldest first. */
  readonly requests: Readonly<Record<ProcessName, readonly PendingRequest[]>>
  readonly revalidations: Readonly<Record<ProcessName, Revalidation>>
  readonly syncs: readonly PendingSync[]
  /** On a leader: the server to which each session belongs, as far as the leader knows. */
  readonly owners: Readonly<Record<SessionId, number>>
}

/** Written by effects and read by properties only. No server knows it. */
export interface QuorumHistory {
  /** All leaders that have served in each epoch, sorted. */
  readonly leaders: Readonly<Record<number, readonly number[]>>
  /** The transaction before each transaction, and before the start of each epoch, on the leader that proposed it. */
  readonly before: Readonly<Record<Zxid, Zxid>>
  /** Packets that a server should never receive in its phase. */
  readonly illegal: readonly PeerError[]
  /** Servers that refused to start from their disks. */
  readonly refusals: readonly PeerError[]
  /** Sequential nodes that were rejected because their new names already existed. */
  readonly collisions: readonly ZnodePath[]
  /** What was committed when each client sent the sync that it waits for. */
  readonly syncs: Readonly<Record<ProcessName, Zxid>>
  /** Syncs answered by a server that lacked a transaction committed before the request. */
  readonly staleSyncs: readonly { readonly server: number; readonly client: ProcessName; readonly zxid: Zxid }[]
}

export interface PeerError {
  readonly server: number
  readonly what: string
}
