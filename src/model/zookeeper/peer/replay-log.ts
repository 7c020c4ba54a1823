import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { applyTxn, parentOf } from "../data/tree.ts"
import type { DataTree, ZkTxn, Znode, ZnodePath } from "../state.ts"

type Replay = ZooKeeperBehaviour["replay"]

export interface LogReplayResult {
  readonly tree: DataTree
  /** The first node that could not be created because its parent was missing. */
  readonly orphan: ZnodePath | null
}

/**
 * Replays a log over a snapshot, parts of which may be newer than its zxid. That does no harm, because transactions contain
 * results and not operations.
 */
export const replayLog = (snapshot: DataTree, log: readonly ZkTxn[], replay: Replay): LogReplayResult =>
  replay === "idempotent"
    ? { tree: log.reduce((tree, txn) => applyTxn(tree, fitToTree(tree, txn)), snapshot), orphan: null }
    : replayWithChecks(snapshot, log, replay)

/**
 * What a transaction changes in a tree that may differ from the one for which it was prepared (`DataTree.processTxn`). A create
 * fails if the node exists or its parent does not, and a change fails if the node is missing. So a diverged tree stays diverged.
 */
export function fitToTree({ nodes }: DataTree, txn: ZkTxn): ZkTxn {
  // `wanted` is the node as the transaction has it, or null for a delete. The transaction creates the node if its
  // `czxid` is the transaction's zxid, and sets its data if its `mzxid` is. `creates` counts the children ever created,
  // and never falls.
  function nodeAfter(path: ZnodePath, wanted: Znode | null): Znode | null {
    const found = nodes[path]
    if (wanted === null) return null
    if (wanted.czxid === txn.zxid) {
      const hasParent = parentOf(path) in nodes || txn.changes[parentOf(path)]?.czxid === txn.zxid
      return found ?? (hasParent ? wanted : null)
    }
    if (found === undefined) return null
    if (found.czxid === wanted.czxid && found.creates <= wanted.creates) return wanted
    const { data, version, mzxid } = wanted.mzxid === txn.zxid ? wanted : found
    return { ...found, data, version, mzxid, pzxid: wanted.pzxid, creates: Math.max(found.creates, wanted.creates) }
  }
  const changes = Object.entries(txn.changes)
  if (changes.every(([path, wanted]) => nodeAfter(path, wanted) === wanted)) return txn
  return { ...txn, changes: Object.fromEntries(changes.map(([path, wanted]) => [path, nodeAfter(path, wanted)])) }
}

/**
 * Earlier versions checked every change again when they replayed it, so the tree could come out differently. `parts`
 * has the changes of a multi by operation, and each is checked on its own. With `replay: counted` a replayed create or
 * delete raises the parent's counter, instead of setting it.
 */
function replayWithChecks(snapshot: DataTree, log: readonly ZkTxn[], replay: Replay): LogReplayResult {
  let tree = snapshot
  for (const { parts, ...txn } of log) {
    for (const changes of parts ?? [txn.changes]) {
      const orphan = replay === "parentRequired" ? findOrphan(tree, changes) : null
      if (orphan !== null) return { tree, orphan }
      tree = applyTxn(tree, { ...txn, changes: recheckChanges(tree, { ...txn, changes }, replay) })
    }
  }
  return { tree, orphan: null }
}

/** The changes that are left after the check: none if the node to delete is gone, or the node to create exists. */
function recheckChanges(tree: DataTree, txn: ZkTxn, replay: Replay): ZkTxn["changes"] {
  if (replay === "withoutSessionPzxid") return txn.session === null ? txn.changes : keepRemainingNodes(tree, txn)
  const child = Object.keys(txn.changes).find((path) => isAddedOrRemoved(txn, path))
  if (child === undefined) return txn.changes
  const isGone = txn.changes[child] === null && tree.nodes[child] === undefined
  const isThere = txn.changes[child] !== null && tree.nodes[child] !== undefined
  if (isGone || (isThere && replay === "counted")) return {}
  const parent = txn.changes[parentOf(child)]
  if (replay !== "counted" || !parent) return txn.changes
  const counted: Znode = { ...parent, creates: (tree.nodes[parentOf(child)]?.creates ?? 0) + 1 }
  return { ...txn.changes, [parentOf(child)]: counted }
}

/** The end of a session did not list its nodes, so it changed only those still in the tree, and their parents. */
function keepRemainingNodes(tree: DataTree, { changes }: ZkTxn): ZkTxn["changes"] {
  const remaining = Object.keys(changes).filter((path) => changes[path] === null && tree.nodes[path] !== undefined)
  const changed = [...remaining, ...remaining.map(parentOf)]
  return Object.fromEntries(Object.entries(changes).filter(([path]) => changed.includes(path)))
}

const isAddedOrRemoved = ({ changes, zxid }: ZkTxn, path: ZnodePath): boolean =>
  changes[path] === null || changes[path]?.czxid === zxid

function findOrphan(tree: DataTree, changes: ZkTxn["changes"]): ZnodePath | null {
  const orphan = Object.keys(changes).find(
    (path) => path !== "/" && changes[path] !== null && tree.nodes[parentOf(path)] === undefined,
  )
  return orphan ?? null
}
