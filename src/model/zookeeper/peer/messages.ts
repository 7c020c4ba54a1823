import type { ProcessName } from "../../network/state.ts"
import type { ZkOperation } from "../data/operations.ts"
import type { Zxid } from "../data/zxid.ts"
import type { DataTree, SessionId, ZkTxn } from "../state.ts"
import type { Vote } from "./state.ts"

/** A message between servers in an election (`FastLeaderElection.Notification`). */
export interface Notification {
  readonly state: PeerState
  readonly round: number
  /** Null if the sender is an observer that knows no leader yet. */
  readonly vote: Vote | null
}

/** The state of a server in its ensemble (`QuorumPeer.ServerState`). */
export type PeerState = "looking" | "following" | "leading" | "observing"

/** A packet between a leader and a learner (`QuorumPacket`). The kinds have the names of the constants in `Leader`. */
export type QuorumPacket = FromLearner | FromLeader

export type FromLearner =
  | { readonly kind: "FOLLOWERINFO" | "OBSERVERINFO"; readonly acceptedEpoch: number }
  /**
   * `currentEpoch` is null if the learner had accepted this epoch before. Such an ACKEPOCH does not count towards the
   * quorum.
   */
  | { readonly kind: "ACKEPOCH"; readonly currentEpoch: number | null; readonly lastZxid: Zxid }
  | { readonly kind: "ACK"; readonly zxid: Zxid }
  /** A client's request that the leader has to prepare. */
  | { readonly kind: "REQUEST"; readonly client: ProcessName; readonly asked: LeaderRequest }
  | { readonly kind: "SYNC"; readonly client: ProcessName }
  | { readonly kind: "REVALIDATE"; readonly client: ProcessName; readonly session: SessionId }

export type FromLeader =
  | { readonly kind: "LEADERINFO"; readonly epoch: number }
  | { readonly kind: "DIFF" | "TRUNC"; readonly zxid: Zxid }
  | { readonly kind: "SNAP"; readonly zxid: Zxid; readonly tree: DataTree }
  /** The leader's whole history; only with `grain: zab`. */
  | {
      readonly kind: "HISTORY"
      readonly snapshot: DataTree
      readonly snapshotZxid: Zxid
      readonly log: readonly ZkTxn[]
    }
  | { readonly kind: "NEWLEADER"; readonly epoch: number }
  | { readonly kind: "UPTODATE" }
  | { readonly kind: "PROPOSAL"; readonly txn: ZkTxn }
  | { readonly kind: "COMMIT"; readonly zxid: Zxid }
  /** A committed transaction for an observer. */
  | { readonly kind: "INFORM"; readonly txn: ZkTxn }
  /** Sent after everything that the leader had committed when it received the sync. */
  | { readonly kind: "SYNC"; readonly client: ProcessName }
  | {
      readonly kind: "REVALIDATE"
      readonly client: ProcessName
      readonly session: SessionId
      readonly isValid: boolean
    }

/** A request to a leader: to open a session, or an operation that needs a transaction. */
export type LeaderRequest = "createSession" | { readonly session: SessionId; readonly operation: ZkOperation }
