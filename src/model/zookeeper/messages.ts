import type { ZkOperation, ZkResult } from "./data/operations.ts"
import type { Zxid } from "./data/zxid.ts"
import type { SessionId, WatchName, ZnodePath } from "./state.ts"

export interface ZkWatchEvent {
  readonly type: "NodeCreated" | "NodeDeleted" | "NodeDataChanged" | "NodeChildrenChanged"
  readonly path: ZnodePath
}

/** A message between a client and a server. */
export type ZkMessage =
  | {
      readonly kind: "ConnectRequest"
      /** The session to continue, or null for a new one. */
      readonly session: SessionId | null
      readonly lastZxidSeen: Zxid
      /** The watches to set again. ZooKeeper sends them in a separate message right after this one. */
      readonly watches: readonly WatchName[]
    }
  | { readonly kind: "ConnectResponse"; readonly session: SessionId }
  | { readonly kind: "Request"; readonly operations: readonly ZkOperation[] }
  | {
      readonly kind: "Response"
      readonly results: readonly ZkResult[]
      readonly zxid: Zxid
      /** The watches that the operations have set. */
      readonly armed: Readonly<Record<WatchName, Zxid>>
      /** Whether the request closed the session. */
      readonly closed: boolean
    }
  | { readonly kind: "WatchEvent"; readonly event: ZkWatchEvent }
  | { readonly kind: "Expired" }
