// What the strict oracle expects a ZooKeeper ensemble to hold during one run. It keeps the tree after every write,
// because a read may show an older one. An index into that log is called a moment.

import type { DataTree } from "../../../src/model/zookeeper/state.ts"
import type { StrictRule } from "../core/rule.ts"
import type { StrictWatchKind } from "./operations.ts"

/** How many addresses the URL has, and the newer requests that the server supports. */
export interface ZooKeeperCapabilities {
  readonly servers: number
  readonly create2: boolean
  readonly getChildren2: boolean
  readonly setWatches: boolean
  readonly addWatch: boolean
}

export interface StrictNodeChange {
  readonly type: "NodeCreated" | "NodeDeleted" | "NodeDataChanged" | "NodeChildrenChanged"
  readonly path: string
}

/** The tree after a write. In place of zxids, its nodes have indexes of moments, because the server chooses the zxids. */
export interface TreeRevision {
  readonly tree: DataTree
  readonly changes: readonly StrictNodeChange[]
  readonly cause?: "multi" | "close"
  /** Both are unknown until a response shows them. */
  readonly zxid?: number | undefined
  time?: number | undefined
}

export interface StrictWatch {
  readonly kind: StrictWatchKind | "persistent" | "recursive"
  readonly path: string
  /** It was set again on a new connection. */
  readonly hasMoved?: boolean
}

/** An event that a session must get. Without a rule it repeats an event of the same moment, and may be left out. */
export interface PendingWatchEvent {
  readonly event: string
  readonly moment: number
  readonly rule: StrictRule | undefined
}

export interface StrictSession {
  readonly number: number
  server: number
  /** The oldest moment that a read may show. */
  seen: number
  /** The moment at which it lost its connection, until it resumes. */
  cutAt: number | undefined
  watches: readonly StrictWatch[]
  due: PendingWatchEvent[]
  /** The moment up to which its events were checked. Undefined until its first watch. */
  checked: number | undefined
}

export interface StrictZooKeeperState {
  readonly offer: ZooKeeperCapabilities
  readonly log: TreeRevision[]
  /** The open session of each client. */
  readonly sessions: Map<number, StrictSession>
  /** The last sequence number of each parent. */
  readonly numbers: Map<string, number>
  sessionCount: number
  valueCount: number
  /** A response has shown that the server is in another state than the model. Later commands do nothing. */
  isLost: boolean
}

/** The index of the newest moment. */
export const now = ({ log }: StrictZooKeeperState): number => log.length - 1

export const treeOf = ({ log }: StrictZooKeeperState): DataTree => (log.at(-1) as TreeRevision).tree

export const lastZxid = ({ log }: StrictZooKeeperState): number =>
  log.findLast(({ zxid }) => zxid !== undefined)?.zxid ?? 0

/** No two writes of a run have the same value. */
export const newValue = (state: StrictZooKeeperState): string => `v${++state.valueCount}`

export const describeInSession = ({ number }: StrictSession, text: string): string => `session ${number}: ${text}`
