/**
 * The watches that a ZooKeeper client has set. Each maps to the zxid of the last change that the client saw when it set
 * the watch. They are used to check ZooKeeper's guarantees: no event arrives without a watch, and no response shows a
 * change before its event. A violation is written to `history.watchFaults` for the properties.
 */
import { invariant } from "../../../support/errors.ts"
import type { ProcessName } from "../../network/state.ts"
import type { ZkResult } from "../data/operations.ts"
import type { ZkMessage, ZkWatchEvent } from "../messages.ts"
import { type WatchFault, type WatchName, watchName, type ZnodePath, type ZooKeeperDraft } from "../state.ts"

/** Removes the watches that an event has triggered. An event without a watch is recorded as a fault. */
export function recordEvent(draft: ZooKeeperDraft, name: ProcessName, { type, path }: ZkWatchEvent): void {
  const watches = draft.zkClients[name]?.watches
  invariant(watches, `no client ${name}`)
  let known = false
  for (const watch of watchesByEvent[type]) {
    const key = watchName(watch, path)
    if (watches[key] === undefined) continue
    known = true
    delete watches[key]
  }
  if (!known) recordWatchFault(draft, { client: name, path, what: "an event without a watch" })
}

/**
 * Adds the watches that a response has set. Before that, it records a fault if the response shows a change whose event
 * has not arrived yet.
 */
export function recordResponse(
  draft: ZooKeeperDraft,
  name: ProcessName,
  { results, armed }: Pick<Extract<ZkMessage, { kind: "Response" }>, "results" | "armed">,
): void {
  const watches = draft.zkClients[name]?.watches
  invariant(watches, `no client ${name}`)
  for (const result of results) {
    if (result.path !== undefined && showsUnannouncedChange(watches, result.path, result))
      recordWatchFault(draft, { client: name, path: result.path, what: "news before the event" })
  }
  Object.assign(watches, armed)
}

/** The kinds of watch that each type of event removes (`ZKWatchManager.materialize`). */
const watchesByEvent = {
  NodeCreated: ["data", "exist"],
  NodeDataChanged: ["data", "exist"],
  NodeDeleted: ["data", "exist", "child"],
  NodeChildrenChanged: ["child"],
} as const satisfies Record<ZkWatchEvent["type"], readonly ("data" | "exist" | "child")[]>

/**
 * Whether a result shows a change that one of the client's watches has yet to report: the node is gone, has been created, or has
 * newer data (`mzxid`) or children (`pzxid`) than when the watch was set.
 */
function showsUnannouncedChange(
  watches: Readonly<Record<WatchName, number>>,
  path: ZnodePath,
  result: ZkResult,
): boolean {
  const data = watches[watchName("data", path)]
  if (!result.ok) return result.error === "NoNode" && data !== undefined
  const child = watches[watchName("child", path)]
  return (
    (result.mzxid !== undefined &&
      ((data !== undefined && result.mzxid > data) || watchName("exist", path) in watches)) ||
    (result.pzxid !== undefined && child !== undefined && result.pzxid > child)
  )
}

function recordWatchFault(draft: ZooKeeperDraft, found: WatchFault): void {
  const isKnown = draft.history.watchFaults.some(({ path, what }) => path === found.path && what === found.what)
  if (!isKnown) draft.history.watchFaults.push(found)
}
