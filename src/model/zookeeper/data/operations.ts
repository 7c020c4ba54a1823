import type { ZnodePath } from "../state.ts"
import type { Zxid } from "./zxid.ts"

/** An operation that changes the tree. Version -1 matches any version. */
export type ZkWrite =
  | {
      readonly op: "create"
      readonly path: ZnodePath
      readonly data: unknown
      readonly ephemeral?: boolean
      readonly sequential?: boolean
    }
  | { readonly op: "setData"; readonly path: ZnodePath; readonly data: unknown; readonly version: number }
  | { readonly op: "delete"; readonly path: ZnodePath; readonly version: number }
  /**
   * With `czxid`, the check also fails if the node has been created again since. ZooKeeper's own check has no such field. There,
   * an application would check a second node, whose name is unique to this creation.
   */
  | { readonly op: "check"; readonly path: ZnodePath; readonly version: number; readonly czxid?: number }

/** An operation that a server serves from its own tree. */
export type ZkRead =
  | { readonly op: "getData"; readonly path: ZnodePath; readonly watch?: boolean }
  | { readonly op: "exists"; readonly path: ZnodePath; readonly watch?: boolean }
  | { readonly op: "getChildren"; readonly path: ZnodePath; readonly watch?: boolean }

/** An operation that a client can request. All except reads go through the leader. */
export type ZkOperation =
  | ZkWrite
  | ZkRead
  | { readonly op: "multi"; readonly operations: readonly ZkWrite[] }
  | { readonly op: "sync" }
  | { readonly op: "closeSession" }

/** An error, with the name that ZooKeeper gives it. */
export type ZkError =
  "NoNode" | "NodeExists" | "BadVersion" | "NotEmpty" | "NoChildrenForEphemerals" | "SessionExpired" | "SessionMoved"

export type ZkResult = ZkSuccess | ZkFailure

export interface ZkSuccess {
  readonly ok: true
  /** The path read or written. For a sequential node it includes the number. */
  readonly path?: ZnodePath
  readonly data?: unknown
  readonly version?: number
  readonly czxid?: Zxid
  readonly mzxid?: Zxid
  /** The names of the children, sorted. */
  readonly children?: readonly string[]
  readonly pzxid?: Zxid
  /** The session that owns an ephemeral node, or null. */
  readonly ephemeralOwner?: number | null
  readonly results?: readonly ZkResult[]
}

export interface ZkFailure {
  readonly ok: false
  readonly error: ZkError
  readonly path?: ZnodePath
  /** The position of the failed operation in a multi. */
  readonly index?: number
}

export const isRead = (operation: ZkOperation): operation is ZkRead =>
  operation.op === "getData" || operation.op === "exists" || operation.op === "getChildren"
