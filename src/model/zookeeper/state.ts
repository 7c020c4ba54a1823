// The state of a ZooKeeper ensemble and its clients. The setting `grain` chooses the level of detail, and so which fields
// are used. With `atomic`, an election or a write is one step. With `zab`, servers exchange Zab's packets. With `server`,
// they also have ZooKeeper's threads, disk and fast leader election.

import type { Draft } from "immer"
import type { Visible } from "../../engine/model.ts"
import { memoizeOne, memoizeTwo } from "../memoized.ts"
import type { Channels, Links, ProcessName } from "../network/state.ts"
import type { ZkOperation, ZkResult } from "./data/operations.ts"
import type { Zxid } from "./data/zxid.ts"
import type { ZkMessage, ZkWatchEvent } from "./messages.ts"
import type { Notification, QuorumPacket } from "./peer/messages.ts"
import type { Peer, QuorumHistory } from "./peer/state.ts"

/** An absolute path, such as `/brokers/ids/1`. */
export type ZnodePath = string

/** The zxid of the transaction that opened the session. */
export type SessionId = number

/**
 * A node of the tree. `czxid`, `mzxid` and `pzxid` are the zxids of its creation, and of the last change of its data and of its
 * children.
 */
export interface Znode {
  readonly data: unknown
  readonly version: number
  readonly czxid: Zxid
  readonly mzxid: Zxid
  readonly pzxid: Zxid
  /** How many children were ever created. It numbers sequential nodes and never decreases. */
  readonly creates: number
  readonly ephemeralOwner: SessionId | null
}

/** The data that a server has applied. A tree is replaced and never changed in place, so that servers can share one. */
export interface DataTree {
  readonly nodes: Readonly<Record<ZnodePath, Znode>>
  readonly sessions: Readonly<Record<SessionId, ZkSession>>
}

export interface ZkSession {
  readonly client: ProcessName
}

/**
 * A transaction contains results and not operations, so that applying it twice changes nothing more. `changes` has the next value
 * of each node, or null for a deleted one. `session` opens a session, or ends it if `opened` is null.
 */
export interface ZkTxn {
  readonly zxid: Zxid
  readonly changes: Readonly<Record<ZnodePath, Znode | null>>
  readonly session: { readonly id: SessionId; readonly opened: ZkSession | null } | null
  /** The changes of each operation in a multi, in order, if they are applied one by one. */
  readonly parts?: readonly Readonly<Record<ZnodePath, Znode | null>>[]
  /** Only for real clients: the events of each operation, in order. Otherwise events follow from the net change. */
  readonly events?: readonly ZkWatchEvent[]
  /**
   * The request that this transaction answers. Only the leader and the server that forwarded the request know it, and
   * it is never logged.
   */
  readonly answers?: ZkRequestResult
}

/** A client's request, the server that received it, and its result. */
export interface ZkRequestResult {
  readonly server: number
  readonly client: ProcessName
  readonly result: ZkResult
}

/** What a server remembers of a connected client. */
export interface ClientConnection {
  readonly session: SessionId
  /** Paths watched by `getData` and `exists`, sorted. */
  readonly dataWatches: readonly ZnodePath[]
  /** Paths watched by `getChildren`, sorted. */
  readonly childWatches: readonly ZnodePath[]
  /** Paths watched by `addWatch`, which only real clients send. These watches stay when they fire. */
  readonly persistentWatches?: readonly ZnodePath[]
  /** Paths whose whole subtree has a persistent watch. These watches get no NodeChildrenChanged. */
  readonly recursiveWatches?: readonly ZnodePath[]
}

/** A voter's group and its weight there (`QuorumHierarchical`). */
export interface VoterWeight {
  readonly group: number
  readonly weight: number
}

export interface ZkServer {
  /** Only if votes are counted by groups. */
  readonly seat?: VoterWeight
  /** The voters in its configuration. Only if servers can have different ones. */
  readonly members?: readonly number[]
  /** Only on observers, which have the numbers after those of the voters. */
  readonly observer?: true
  readonly up: boolean
  /** It stays `looking` until the server serves clients. An observer that serves is `following`. */
  readonly role: "looking" | "following" | "leading"
  /** On a follower: its leader. */
  readonly leader: number | null
  /** The latest epoch that the server has accepted; on disk. */
  readonly acceptedEpoch: number
  /** The epoch of the last leader that it has synchronised with; on disk. */
  readonly currentEpoch: number
  readonly snapshot: DataTree
  readonly snapshotZxid: Zxid
  /** The transactions after the snapshot, oldest first; on disk. */
  readonly log: readonly ZkTxn[]
  readonly tree: DataTree
  /** The last transaction applied to the tree, or (epoch, 0) on a leader that has applied none of its own epoch. */
  readonly lastProcessed: Zxid
  readonly connections: Readonly<Record<ProcessName, ClientConnection>>
}

/** A client's watch: its kind and its path. */
export type WatchName = `${WatchKind}:${ZnodePath}`

type WatchKind = "data" | "exist" | "child"

export const watchName = memoizeTwo((kind: WatchKind, path: ZnodePath): WatchName => `${kind}:${path}`)

/**
 * A client's request that is not finished (`CommitProcessor.pendingRequests`): a new session, or operations with the
 * results so far. If the client's connection is gone, nobody receives the response, but the client's next requests still
 * wait for this one.
 */
export type PendingRequest =
  | { readonly kind: "session"; readonly isAbandoned: boolean }
  | {
      readonly kind: "operations"
      readonly operations: readonly ZkOperation[]
      readonly results: readonly ZkResult[]
      readonly armed: Readonly<Record<WatchName, Zxid>>
      readonly isAbandoned: boolean
    }

/**
 * What a client library remembers. It believes in its session until the ensemble says that it has expired. A `closed` one
 * never connects again.
 */
export interface ZkClient {
  readonly alive: boolean
  readonly phase: "disconnected" | "connecting" | "connected" | "expired" | "closed"
  readonly server: number | null
  readonly session: SessionId | null
  readonly lastZxidSeen: Zxid
  /** The purposes of the unfinished requests, oldest first. */
  readonly pending: readonly { readonly purpose: unknown }[]
  /**
   * The client's watches, each with the zxid of the last change that the client has seen, or 0 if the node did not
   * exist.
   */
  readonly watches: Readonly<Record<WatchName, Zxid>>
  /** Whether the client believes that it holds the lock. */
  readonly holdsLock?: true
}

/** Written by effects and read by properties only. No server knows it. */
export interface ZooKeeperHistory {
  /** Transactions that some quorum has committed and that are not yet in every server's snapshot. */
  readonly zkCommitted: readonly Zxid[]
  /** The newest transaction that is in every server's snapshot. */
  readonly zkCompacted: Zxid
  /** Properties about watches that were violated for a client. */
  readonly watchFaults: readonly WatchFault[]
  /** Used only with `grain: zab` and `grain: server`. */
  readonly quorum: QuorumHistory
  /** Absent until a server loses its disk, or gets another list of members. */
  readonly zkFaults?: QuorumFaults
}

/**
 * What lost disks and changed lists of members have cost an ensemble. ZooKeeper cannot keep its guarantees under all such
 * faults, so the properties exempt the transactions that these fields show to be affected. All lists are in ascending order.
 */
export interface QuorumFaults {
  /** The servers that have lost a disk. */
  readonly lostDisks: readonly number[]
  /** The transactions that such a fault has left on less than a quorum. */
  readonly exposed: readonly Zxid[]
  /** The committed ones among them that no disk has, that a later leader lacked, or that were committed on less than a quorum. */
  readonly lost: readonly Zxid[]
  /**
   * The latest epoch that the ensemble may have forgotten, or 0. That happens if a fault leaves the epoch on less than a
   * quorum. It is also raised to `lostPromise` if a server's forgotten promise does harm. Once `hasForked` is true, the
   * transactions up to this epoch are exempt.
   */
  readonly forgottenEpoch: number
  /**
   * The latest epoch that a lost disk had accepted. By accepting it, the server promised to follow no older leader, and it
   * has now forgotten that. This is often harmless, so no property reads this field. Absent with `grain: atomic`.
   */
  readonly lostPromise?: number
  /** Whether these faults have done harm: a committed transaction is lost or on a minority, an epoch was used again, or two quorums are disjoint. */
  readonly hasForked: boolean
}

export interface WatchFault {
  readonly client: ProcessName
  readonly path: ZnodePath
  readonly what: "news before the event" | "an event without a watch"
}

/** The part of a state that belongs to ZooKeeper. Servers are numbered from 1 without gaps. */
export interface ZooKeeperState {
  readonly servers: Readonly<Record<number, ZkServer>>
  readonly zkClients: Readonly<Record<ProcessName, ZkClient>>
  readonly links: Links
  readonly zkChannels: Channels<ZkMessage>
  /** The part of each server's state that only `grain: zab` and `grain: server` use. */
  readonly peers: Readonly<Record<number, Peer>>
  /** Packets between leaders and learners; empty with `grain: atomic`. */
  readonly quorumChannels: Channels<QuorumPacket>
  /** Notifications between servers in an election; empty with `grain: atomic`. */
  readonly electionChannels: Channels<Notification>
  /** How much is left of each kind of fault and request. A kind that is not listed has nothing left. */
  readonly budgets: Readonly<Record<string, number>>
  readonly history: ZooKeeperHistory
}

export type ZooKeeperView = Visible<ZooKeeperState>

export type ZooKeeperDraft = Draft<ZooKeeperState>

/**
 * How the engine divides the state for its caches: `each` by entry, and `eachField` by the fields of each entry. Larger
 * models that contain an ensemble use this too.
 */
export const zooKeeperComponents = {
  servers: "eachField",
  zkClients: "eachField",
  links: "each",
  zkChannels: "each",
  peers: "eachField",
  quorumChannels: "each",
  electionChannels: "each",
  budgets: "each",
  history: "each",
} as const

/**
 * The channels that can lose messages when a link is cut. Notifications are never lost, because the last one is sent
 * again.
 */
export const zooKeeperChannelKeys = ["zkChannels", "quorumChannels"] as const

/** The process name of a server, such as `zk1`. */
export const serverProcess = memoizeOne((id: number): ProcessName => `zk${id}`)

/** The number of voters, which is the largest number of a voter. */
export function ensembleSize(servers: Readonly<Record<number, { readonly observer?: true } | undefined>>): number {
  let id = 0
  while (servers[id + 1] !== undefined && servers[id + 1]?.observer !== true) id += 1
  return id
}
