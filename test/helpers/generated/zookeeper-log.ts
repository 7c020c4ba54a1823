import type { ZkWrite } from "../../../src/model/zookeeper/data/operations.ts"
import { prepare, prepareCloseSession } from "../../../src/model/zookeeper/data/prepare.ts"
import { applyTxn, cversion, ephemeralsOf, listChildren, parentOf } from "../../../src/model/zookeeper/data/tree.ts"
import type { DataTree } from "../../../src/model/zookeeper/state.ts"

type ZooKeeperEvent = Readonly<Record<string, unknown>>

/** A tree of the protocol model, the zxid that made it, and the events that this change has for watches. */
export interface ZooKeeperLogEntry {
  readonly zxid: number
  readonly tree: DataTree
  readonly events: readonly { readonly path: string; readonly event: string }[]
}

/** An id as large as real ones. */
export const sessionId = (session: number): string => `0x${(0x1000037a1510000n + BigInt(session)).toString(16)}`

export function statOf(tree: DataTree, path: string): ZooKeeperEvent | undefined {
  const node = tree.nodes[path]
  if (node === undefined) return undefined
  const { version, czxid, mzxid, pzxid, ephemeralOwner: owner } = node
  const counts = { cversion: cversion(tree, path), numChildren: listChildren(tree, path).length }
  return { version, czxid, mzxid, pzxid, ...counts, ephemeralOwner: owner === null ? 0 : sessionId(owner) }
}

export function opened({ zxid, tree }: ZooKeeperLogEntry, id: number): ZooKeeperLogEntry {
  const txn = { zxid: zxid + 1, changes: {}, session: { id, opened: { client: "" } } }
  return { zxid: zxid + 1, tree: applyTxn(tree, txn), events: [] }
}

export const ended = ({ zxid, tree }: ZooKeeperLogEntry, session: number): ZooKeeperLogEntry => ({
  zxid: zxid + 1,
  tree: applyTxn(tree, prepareCloseSession(tree, session, zxid + 1)),
  events: ephemeralsOf(tree, session).flatMap((path) => eventsOf("delete", path)),
})

/** The entry after a write, and its response. A rejected write takes a zxid too. */
export function written(
  last: ZooKeeperLogEntry,
  session: number,
  request: ZooKeeperEvent,
): readonly [ZooKeeperLogEntry, ZooKeeperEvent] {
  if (request.f === "close") return [ended(last, session), { type: "ok" }]
  const zxid = last.zxid + 1
  const events: ZooKeeperLogEntry["events"][number][] = []
  const results: ZooKeeperEvent[] = []
  let { tree } = last
  for (const { f, value, version = -1, ...rest } of (request.operations ?? [request]) as readonly ZooKeeperEvent[]) {
    const write = { ...rest, op: f === "set" ? "setData" : f, data: value, version } as ZkWrite
    const { result, txn } = prepare(tree, session, write, zxid)
    if (!result.ok)
      return [
        { zxid, tree: last.tree, events: [] },
        { type: "fail", error: result.error },
      ]
    const path = result.path as string
    tree = txn === null ? tree : applyTxn(tree, txn)
    events.push(...eventsOf(f, path))
    const shown = f === "create" || f === "set" ? { version: result.version, stat: statOf(tree, path) } : {}
    results.push({ ...(f === "create" && { path }), ...shown })
  }
  return [
    { zxid, tree, events },
    { type: "ok", ...(request.f === "multi" ? { results } : results[0]) },
  ]
}

/** What one write means for watches: first for its node, then for the parent. */
export function eventsOf(f: unknown, path: string): ZooKeeperLogEntry["events"] {
  if (f !== "create" && f !== "delete") return f === "set" ? [{ path, event: "NodeDataChanged" }] : []
  const own = { path, event: f === "create" ? "NodeCreated" : "NodeDeleted" }
  return [own, { path: parentOf(path), event: "NodeChildrenChanged" }]
}
