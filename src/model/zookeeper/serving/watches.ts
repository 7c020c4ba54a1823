/**
 * Watches at a server: setting them, firing them when the server applies a transaction, and setting them again when a
 * client reconnects. They belong to a client's connection, and fire once. Only real clients of a served ensemble can
 * set persistent ones.
 */
import { current } from "../../../engine/draft/index.ts"
import { send } from "../../network/channels.ts"
import type { ProcessName } from "../../network/state.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import type { Zxid } from "../data/zxid.ts"
import type { ZkMessage, ZkWatchEvent } from "../messages.ts"
import {
  type ClientConnection,
  type DataTree,
  serverProcess,
  type WatchName,
  type ZkTxn,
  type ZnodePath,
  type ZooKeeperDraft,
} from "../state.ts"

/**
 * The events that a transaction causes, by path. If a multi deletes a node and creates it again, watchers only see that
 * it was deleted.
 */
function listWatchEvents(before: DataTree, { zxid, changes }: ZkTxn): ZkWatchEvent[] {
  const events: ZkWatchEvent[] = []
  for (const path of Object.keys(changes).sort()) {
    const was = before.nodes[path]
    const is = changes[path]
    if (was && (!is || is.czxid === zxid)) events.push({ type: "NodeDeleted", path })
    else if (!was && is) events.push({ type: "NodeCreated", path })
    else if (was && is) {
      if (is.mzxid === zxid) events.push({ type: "NodeDataChanged", path })
      if (is.pzxid === zxid) events.push({ type: "NodeChildrenChanged", path })
    }
  }
  return events
}

/** Sends the events of a transaction to the clients of one server that watch for them. */
export function fireWatches(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  before: DataTree,
  txn: ZkTxn,
): void {
  const connections = current(draft.servers[id]?.connections ?? {})
  const names = Object.keys(connections).sort()
  if (names.length === 0) return
  const isWatching = (name: ProcessName, { path }: ZkWatchEvent) =>
    connections[name]?.dataWatches.includes(path) || connections[name]?.childWatches.includes(path)
  for (const event of txn.events ?? listWatchEvents(before, txn))
    for (const name of names) {
      const hasFired = isWatching(name, event) && fire(draft, behaviour, id, name, event)
      if (hasFired || alwaysWatches(connections[name], event))
        send<ZkMessage>(draft.zkChannels, serverProcess(id), name, { kind: "WatchEvent", event })
    }
}

/** Whether a persistent watch covers an event: one on its path, or a recursive one on that path or above it. */
const alwaysWatches = (connection: ClientConnection | undefined, { type, path }: ZkWatchEvent): boolean | undefined =>
  connection?.persistentWatches?.includes(path) ||
  (type !== "NodeChildrenChanged" &&
    connection?.recursiveWatches?.some((top) => top === "/" || `${path}/`.startsWith(`${top}/`)))

/** Uses up the one-time watches that a client has for an event. Returns whether it had any. */
function fire(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  name: ProcessName,
  event: ZkWatchEvent,
): boolean {
  const connection = draft.servers[id]?.connections[name]
  if (!connection) return false
  const { type, path } = event
  const isData = type !== "NodeChildrenChanged" && connection.dataWatches.includes(path)
  const isChild = (type === "NodeChildrenChanged" || type === "NodeDeleted") && connection.childWatches.includes(path)
  if (isData && !keepsWatches(behaviour)) connection.dataWatches = connection.dataWatches.filter((p) => p !== path)
  if (isChild && !keepsWatches(behaviour)) connection.childWatches = connection.childWatches.filter((p) => p !== path)
  return isData || isChild
}

/** Sets a client's watch on the server that it is connected to. */
export function arm(draft: ZooKeeperDraft, id: number, name: ProcessName, watch: WatchName): void {
  const connection = draft.servers[id]?.connections[name]
  if (!connection) return
  const { table, path } = parseWatchName(watch)
  const paths = table === "child" ? connection.childWatches : connection.dataWatches
  if (paths.includes(path)) return
  paths.push(path)
  paths.sort()
}

/**
 * Sets a client's watches again after it has reconnected. If something has changed since the last zxid that the client
 * has seen, it gets the event at once. A node that was created and deleted in the meantime causes no event.
 */
export function rearm(
  draft: ZooKeeperDraft,
  id: number,
  name: ProcessName,
  tree: DataTree,
  watches: readonly WatchName[],
  seen: Zxid,
): void {
  const sent = new Set<string>()
  for (const watch of watches) {
    const event = findMissedEvent(tree, watch, seen)
    if (event === null) arm(draft, id, name, watch)
    else if (!sent.has(`${event.type} ${event.path}`)) {
      sent.add(`${event.type} ${event.path}`)
      send<ZkMessage>(draft.zkChannels, serverProcess(id), name, { kind: "WatchEvent", event })
    }
  }
}

function findMissedEvent({ nodes }: DataTree, watch: WatchName, seen: Zxid): ZkWatchEvent | null {
  const { table, path } = parseWatchName(watch)
  const node = nodes[path]
  if (table === "exist") return node ? { type: "NodeCreated", path } : null
  if (!node) return { type: "NodeDeleted", path }
  if (table === "data") return node.mzxid > seen ? { type: "NodeDataChanged", path } : null
  return node.pzxid > seen ? { type: "NodeChildrenChanged", path } : null
}

function parseWatchName(watch: WatchName): { readonly table: string; readonly path: ZnodePath } {
  const at = watch.indexOf(":")
  return { table: watch.slice(0, at), path: watch.slice(at + 1) }
}

/** A wrong server fires a watch for every change. */
const keepsWatches = ({ watches }: ZooKeeperBehaviour): boolean => watches === "everyTime"
