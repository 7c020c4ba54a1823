import { castDraft } from "immer"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { fromDraft, listChildren } from "../data/tree.ts"
import { serverOf } from "../servers.ts"
import type { DataTree, Znode, ZnodePath, ZooKeeperDraft } from "../state.ts"
import { writeSnapshot } from "./database.ts"
import { peerOf } from "./peers.ts"

/**
 * Begins a snapshot while other threads keep working. It claims the zxid of the last applied transaction. Some nodes
 * are written now, each with the names of its current children. The snapshot in progress is the server's
 * `serialisation`: `nodes` are the written ones, which `paths` names, and `listed` are the roots of the subtrees that
 * `finishSnapshot` writes later.
 */
export function beginSnapshot(draft: ZooKeeperDraft, id: number, paths: readonly ZnodePath[]): void {
  const server = serverOf(draft, id)
  const tree: DataTree = fromDraft(server.tree)
  const nodes: Record<ZnodePath, Znode> = {}
  for (const path of paths) if (tree.nodes[path] !== undefined) nodes[path] = tree.nodes[path]
  const listed = paths.length === 0 ? ["/"] : Object.keys(nodes).flatMap((path) => childrenOf(tree, path))
  peerOf(draft, id).serialisation = castDraft({
    zxid: server.lastProcessed,
    nodes,
    listed: listed.filter((path) => nodes[path] === undefined).sort(),
  })
}

/**
 * Writes the other nodes as they are by now. Of the children listed earlier, those that still exist are written, with
 * everything below them (`DataTree.serializeNode`). A
 * server starts from the snapshot with the largest zxid, so this one does not replace a later one.
 */
export function finishSnapshot(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): void {
  const { serialisation } = peerOf(draft, id)
  if (serialisation === null) return
  const { zxid, nodes: written, listed, sessions } = fromDraft(serialisation)
  const tree: DataTree = fromDraft(serverOf(draft, id).tree)
  const nodes: Record<ZnodePath, Znode> = { ...written }
  for (const [path, znode] of Object.entries(tree.nodes))
    if (written[path] === undefined && listed.some((top) => isWithin(path, top))) nodes[path] = znode
  if (zxid >= serverOf(draft, id).snapshotZxid)
    writeSnapshot(draft, behaviour, id, { nodes, sessions: sessions ?? tree.sessions }, zxid)
  peerOf(draft, id).serialisation = null
}

const childrenOf = (tree: DataTree, path: ZnodePath): ZnodePath[] =>
  listChildren(tree, path).map((name) => (path === "/" ? `/${name}` : `${path}/${name}`))

const isWithin = (path: ZnodePath, top: ZnodePath): boolean => path === top || top === "/" || path.startsWith(`${top}/`)
