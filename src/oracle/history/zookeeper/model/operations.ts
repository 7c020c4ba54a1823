// ZooKeeper's requests and responses in the form that both the reference model and the fast checker use.

import type { ZnodePath } from "../../../../model/zookeeper/state.ts"

/** An operation that can change the tree. A field that is absent was not recorded, and version -1 matches any version. */
export type VisibleTreeWrite =
  | {
      readonly f: "create"
      readonly path: ZnodePath
      readonly value?: unknown
      readonly ephemeral?: boolean
      readonly sequential?: boolean
    }
  | { readonly f: "set"; readonly path: ZnodePath; readonly value?: unknown; readonly version?: number }
  | { readonly f: "delete"; readonly path: ZnodePath; readonly version?: number }
  | { readonly f: "check"; readonly path: ZnodePath; readonly version?: number }

/** `final` marks a read after everything has healed, which sees all changes that had happened before it. */
export interface VisibleTreeRead {
  readonly f: "get" | "exists" | "children"
  readonly path: ZnodePath
  readonly watch?: boolean
  readonly final?: boolean
}

/** What a client can request. `expire` is the end of a session that its client has not requested. */
export type VisibleTreeOperation =
  | VisibleTreeWrite
  | VisibleTreeRead
  | { readonly f: "multi"; readonly operations: readonly VisibleTreeWrite[] }
  | { readonly f: "sync" | "connect" | "close" | "expire" }

/** Errors that say something about the tree. */
export type TreeError = "NoNode" | "NodeExists" | "BadVersion" | "NotEmpty" | "NoChildrenForEphemerals"

/** What a response says about a node. */
export interface ObservedNodeFields {
  readonly value?: unknown
  readonly version?: number
  readonly czxid?: number
  readonly mzxid?: number
  readonly pzxid?: number
  readonly cversion?: number
  readonly numChildren?: number
  readonly ephemeral?: boolean
  /** The id of the session that an ephemeral node belongs to. */
  readonly owner?: string
}

/** A response, as far as it was recorded. */
export interface VisibleTreeResponse {
  readonly error?: TreeError | "other"
  /** The last zxid that the server had applied. For a write, this is its own. */
  readonly zxid?: number
  readonly exists?: boolean
  /** The path of a new node. For a sequential one it includes the number. */
  readonly path?: ZnodePath
  readonly children?: readonly string[]
  readonly node?: ObservedNodeFields
  readonly results?: readonly Pick<VisibleTreeResponse, "path" | "node">[]
  readonly session?: SessionName
}

/** What a history calls a session, and its id if that is a number. */
export interface SessionName {
  readonly name: string
  readonly id: string | undefined
}

export const isSameSession = (a: SessionName | undefined, b: SessionName | undefined): boolean =>
  a !== undefined && b !== undefined && (a.id ?? a.name) === (b.id ?? b.name)

/** Whether a response says that a node does not exist. */
export const isMissing = ({ error, exists }: VisibleTreeResponse): boolean => error === "NoNode" || exists === false

/** What a response says about each of the writes of its request. */
export const resultsOf = (
  { f }: VisibleTreeOperation,
  response: VisibleTreeResponse,
): NonNullable<VisibleTreeResponse["results"]> => (f === "multi" ? (response.results ?? []) : [response])

export const isRead = (operation: VisibleTreeOperation): operation is VisibleTreeRead =>
  operation.f === "get" || operation.f === "exists" || operation.f === "children"

/** The operations of a request that can change the tree. They take effect together or not at all. */
export function writesOf(operation: VisibleTreeOperation): readonly VisibleTreeWrite[] {
  if (operation.f === "multi") return operation.operations
  return operation.f === "create" || operation.f === "set" || operation.f === "delete" || operation.f === "check"
    ? [operation]
    : []
}
