import type { ZkError, ZkWrite } from "../data/operations.ts"
import { prepare } from "../data/prepare.ts"
import { type IndexedTree, parentOf } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import type { ZkWatchEvent } from "../messages.ts"
import type { DataTree, SessionId, ZkTxn, Znode, ZnodePath } from "../state.ts"
import { type Acl, blankContent, contentOf, isValidPath, systemPaths, withContent, type ZnodeContent } from "./nodes.ts"

/* `prepare` decides the writes of real clients too. This adds what only they send or see: bad arguments, ACLs, times, the order of events. */

/** An empty ACL is invalid. */
export type ServedZkWrite = { readonly path: ZnodePath } & (
  | ({ readonly op: "create"; readonly flags: number } & Pick<ZnodeContent, "bytes" | "acl">)
  | { readonly op: "setData"; readonly bytes: ZnodeContent["bytes"]; readonly version: number }
  | { readonly op: "setAcl"; readonly acl: readonly Acl[]; readonly version: number }
  | { readonly op: "delete" | "check"; readonly version: number }
)

type WriteError = ZkError | "BadArguments" | "InvalidACL" | "Unimplemented" | "QuotaExceeded"

/** A node right after the write that named it. */
export interface WrittenNode {
  readonly path: ZnodePath
  readonly node: Znode | null
}

/** With an error nothing has changed, and `written` has the writes before the failed one. */
export interface WriteOutcome {
  readonly written: readonly WrittenNode[]
  readonly error?: WriteError
}

interface Header {
  readonly session: SessionId | null
  readonly zxid: Zxid
  readonly time: number
}

interface Change {
  readonly path: ZnodePath
  readonly changes: ZkTxn["changes"]
}

/** `CreateMode`, by its flags. */
const modes = ["", "ephemeral", "sequential", "ephemeral sequential", "container", "ttl", "ttl sequential"]

/**
 * The transaction of one write, or of a multi. A failed one uses its zxid too. `prepare`, which a search uses too,
 * checks each write against the tree with the changes so far. The transaction lists its watch events, because real
 * clients see one for each operation and not only the net change.
 */
export function prepareWrites(
  tree: DataTree,
  writes: readonly ServedZkWrite[],
  header: Header,
): WriteOutcome & { readonly txn: ZkTxn } {
  const empty: ZkTxn = { zxid: header.zxid, changes: {}, session: null }
  const changes: Record<ZnodePath, Znode | null> = {}
  const now = overlayChanges(tree, changes)
  const events: ZkWatchEvent[] = []
  const written: WrittenNode[] = []
  for (const write of writes) {
    const change = validateWrite(write, now) ?? prepareChange(now, write, header)
    if (typeof change === "string") return { written, error: change, txn: empty }
    Object.assign(changes, change.changes)
    events.push(...listWatchEvents(write, change.path))
    written.push({ path: change.path, node: change.changes[change.path] ?? null })
  }
  return { written, txn: { ...empty, changes, events } }
}

/** The checks of `PrepRequestProcessor` that come before a node is looked up. */
function validateWrite(write: ServedZkWrite, { nodes }: DataTree): WriteError | undefined {
  const { op, path } = write
  if (!path.startsWith("/") || path.includes("\0")) return "BadArguments"
  if (op === "delete") return systemPaths.includes(path) ? "BadArguments" : undefined
  const mode = op === "create" ? modes[write.flags] : ""
  if (mode === undefined) return "BadArguments"
  if (mode.includes("ttl")) return "Unimplemented"
  if ("acl" in write && write.acl.length === 0) return "InvalidACL"
  // A sequential node gets a number appended, so its requested path may end in a slash. The 0 stands for that number.
  if (isValidPath(mode.includes("sequential") ? `${path}0` : path)) return undefined
  return op === "create" && !nodes[parentOf(path)] ? "NoNode" : "BadArguments"
}

function prepareChange(tree: DataTree, write: ServedZkWrite, { session, zxid, time }: Header): Change | WriteError {
  const node = tree.nodes[write.path]
  if (write.op === "setAcl") return node ? prepareAclChange(node, write) : "NoNode"
  const { result, txn } = prepare(tree, session, toModelWrite(write, node, time), zxid)
  if (!result.ok) return result.error
  const { path = write.path } = result
  const changes = { ...txn?.changes }
  const parent = write.op !== "setData" && changes[parentOf(path)]
  if (parent) {
    const numChildren = contentOf(parent).numChildren + (write.op === "create" ? 1 : -1)
    changes[parentOf(path)] = withContent(parent, { numChildren })
  }
  return { path, changes }
}

/** A view of a tree with the changes of a transaction so far (`outstandingChangesForPath`). It looks nodes up, and cannot list them. */
function overlayChanges({ nodes, sessions }: DataTree, changes: ZkTxn["changes"]): IndexedTree {
  const findNode = (path: ZnodePath): Znode | undefined => (path in changes ? changes[path] : nodes[path]) ?? undefined
  return {
    nodes: new Proxy({}, { get: (_, path: ZnodePath) => findNode(path) }),
    sessions,
    hasChildren(path) {
      const node = findNode(path)
      return node !== undefined && contentOf(node).numChildren > 0
    },
  }
}

function prepareAclChange(
  node: Znode,
  { path, acl, version }: Extract<ServedZkWrite, { op: "setAcl" }>,
): Change | WriteError {
  const { aversion } = contentOf(node)
  if (version !== -1 && version !== aversion) return "BadVersion"
  return { path, changes: { [path]: withContent(node, { acl, aversion: aversion + 1 }) } }
}

function toModelWrite(write: Exclude<ServedZkWrite, { op: "setAcl" }>, node: Znode | undefined, time: number): ZkWrite {
  if (write.op === "setData")
    return { ...write, data: node && withContent(node, { bytes: write.bytes, mtime: time }).data }
  if (write.op !== "create") return write
  const { op, path, bytes, acl, flags } = write
  const is = (kind: string): boolean => modes[flags]?.includes(kind) === true
  const data: ZnodeContent = { ...blankContent, bytes, acl, ctime: time, mtime: time, isContainer: is("container") }
  return { op, path, data, ephemeral: is("ephemeral"), sequential: is("sequential") }
}

function listWatchEvents({ op }: ServedZkWrite, path: ZnodePath): readonly ZkWatchEvent[] {
  if (op === "setData") return [{ type: "NodeDataChanged", path }]
  if (op === "setAcl" || op === "check") return []
  return [
    { type: op === "create" ? "NodeCreated" : "NodeDeleted", path },
    { type: "NodeChildrenChanged", path: parentOf(path) },
  ]
}
