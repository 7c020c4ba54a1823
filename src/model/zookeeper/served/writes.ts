import type { Write, ZkError } from "../data/operations.ts"
import { prepare } from "../data/prepare.ts"
import { changeNodes, parentOf } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import type { WatchEvent } from "../messages.ts"
import type { Path, SessionId, Tree, Txn, Znode } from "../state.ts"
import { type Acl, blankContent, type Content, contentOf, isValidPath, systemPaths, withContent } from "./nodes.ts"

/* `prepare` decides the writes of real clients too. This adds what only they send or see: bad arguments, ACLs, times, the order of events. */

/** An empty ACL is invalid. */
export type OpenWrite = { readonly path: Path } & (
  | ({ readonly op: "create"; readonly flags: number } & Pick<Content, "bytes" | "acl">)
  | { readonly op: "setData"; readonly bytes: Content["bytes"]; readonly version: number }
  | { readonly op: "setAcl"; readonly acl: readonly Acl[]; readonly version: number }
  | { readonly op: "delete" | "check"; readonly version: number }
)

type WriteError = ZkError | "BadArguments" | "InvalidACL" | "Unimplemented" | "QuotaExceeded"

/** A node right after the write that named it. */
export interface WrittenNode {
  readonly path: Path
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
  readonly path: Path
  readonly changes: Txn["changes"]
}

/** `CreateMode`, by its flags. */
const modes = ["", "ephemeral", "sequential", "ephemeral sequential", "container", "ttl", "ttl sequential"]

/** The transaction of one write, or of a multi. A failed one uses its zxid too. */
export function prepareWrites(
  tree: Tree,
  writes: readonly OpenWrite[],
  header: Header,
): WriteOutcome & { readonly txn: Txn } {
  const empty: Txn = { zxid: header.zxid, changes: {}, session: null }
  const working = writes.length > 1 ? { ...tree.nodes } : undefined
  const now: Tree = { ...tree, nodes: working ?? tree.nodes }
  const changes: Record<Path, Znode | null> = {}
  const events: WatchEvent[] = []
  const written: WrittenNode[] = []
  for (const write of writes) {
    const change = mistakeIn(write, now) ?? changeOf(now, write, header)
    if (typeof change === "string") return { written, error: change, txn: empty }
    Object.assign(changes, change.changes)
    events.push(...eventsOf(write, change.path))
    written.push({ path: change.path, node: change.changes[change.path] ?? null })
    if (working) changeNodes(working, change.changes)
  }
  return { written, txn: { ...empty, changes, events } }
}

/** The checks of `PrepRequestProcessor` that come before a node is looked up. */
function mistakeIn(write: OpenWrite, { nodes }: Tree): WriteError | undefined {
  const { op, path } = write
  if (!path.startsWith("/") || path.includes("\0")) return "BadArguments"
  if (op === "delete") return systemPaths.includes(path) ? "BadArguments" : undefined
  const mode = op === "create" ? modes[write.flags] : ""
  if (mode === undefined) return "BadArguments"
  if (mode.includes("ttl")) return "Unimplemented"
  if ("acl" in write && write.acl.length === 0) return "InvalidACL"
  if (isValidPath(mode.includes("sequential") ? `${path}0` : path)) return undefined
  return op === "create" && !nodes[parentOf(path)] ? "NoNode" : "BadArguments"
}

function changeOf(tree: Tree, write: OpenWrite, { session, zxid, time }: Header): Change | WriteError {
  const node = tree.nodes[write.path]
  if (write.op === "setAcl") return node ? aclChange(node, write) : "NoNode"
  const { result, txn } = prepare(partFor(write, tree), session, inModel(write, node, time), zxid)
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

/** `prepare` searches the whole tree for the children of a node to delete. For a leaf, it needs only the leaf and its parent. */
function partFor({ op, path }: OpenWrite, tree: Tree): Tree {
  const node = tree.nodes[path]
  const parent = tree.nodes[parentOf(path)]
  const isLeaf = op === "delete" && node && parent && contentOf(node).numChildren === 0
  return isLeaf ? { ...tree, nodes: { [path]: node, [parentOf(path)]: parent } } : tree
}

function aclChange(node: Znode, { path, acl, version }: Extract<OpenWrite, { op: "setAcl" }>): Change | WriteError {
  const { aversion } = contentOf(node)
  if (version !== -1 && version !== aversion) return "BadVersion"
  return { path, changes: { [path]: withContent(node, { acl, aversion: aversion + 1 }) } }
}

function inModel(write: Exclude<OpenWrite, { op: "setAcl" }>, node: Znode | undefined, time: number): Write {
  if (write.op === "setData")
    return { ...write, data: node && withContent(node, { bytes: write.bytes, mtime: time }).data }
  if (write.op !== "create") return write
  const { op, path, bytes, acl, flags } = write
  const is = (kind: string): boolean => modes[flags]?.includes(kind) === true
  const data: Content = { ...blankContent, bytes, acl, ctime: time, mtime: time, isContainer: is("container") }
  return { op, path, data, ephemeral: is("ephemeral"), sequential: is("sequential") }
}

function eventsOf({ op }: OpenWrite, path: Path): readonly WatchEvent[] {
  if (op === "setData") return [{ type: "NodeDataChanged", path }]
  if (op === "setAcl" || op === "check") return []
  return [
    { type: op === "create" ? "NodeCreated" : "NodeDeleted", path },
    { type: "NodeChildrenChanged", path: parentOf(path) },
  ]
}
