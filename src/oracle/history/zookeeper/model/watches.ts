// Watches in the reference model of ZooKeeper: how a read sets one, and which changes fire it. After a reconnect, a
// client sets its watches again on the new server, which can miss changes. Such a watch is called loose.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { ZkWatchEvent } from "../../../../model/zookeeper/messages.ts"
import type { VisibleTreeRead } from "./operations.ts"
import { type ChangeId, isAfter } from "./order.ts"
import {
  childrenOf,
  clientOf,
  isCreateOrDelete,
  type NodeVersion,
  nodeAt,
  type VisibleWatch,
  type VisibleZooKeeper,
  withClient,
} from "./state.ts"

export type WatchEventType = ZkWatchEvent["type"]

/** A change that fires a watch. */
export interface WatchTrigger {
  readonly by: ChangeId
  readonly type: WatchEventType
}

/** The changes that fire a watch, oldest first. The client sees none of them before the event. */
export function findTriggers(state: VisibleZooKeeper, watch: VisibleWatch): readonly WatchTrigger[] {
  const { path, kind, exists } = watch
  const node = nodeAt(state, path)
  const isNew = ({ by }: WatchTrigger) => !isAfter(state.order, watch.at, by)
  const own = node.versions.flatMap(({ by, events }) =>
    events.flatMap((event) => eventFor({ kind, exists }, event) ?? []).map((type): WatchTrigger => ({ by, type })),
  )
  const children = kind === "data" ? [] : childrenOf(state, path).flatMap((child) => nodeAt(state, child).versions)
  const turns = children.filter(({ events }) => isCreateOrDelete(events))
  return [...turns.map(({ by }): WatchTrigger => ({ by, type: "NodeChildrenChanged" })), ...own].filter(isNew)
}

/**
 * The event that a watch sends when something happens to its node, if any. After a reconnect, the new server only
 * compares zxids, so a node that was deleted and created again counts as changed.
 */
export function eventFor(
  { kind, exists }: Pick<VisibleWatch, "kind" | "exists">,
  event: WatchEventType,
): WatchEventType | undefined {
  if (event === "NodeDeleted") return exists ? event : undefined
  if (kind === "child") return event === "NodeDataChanged" ? undefined : "NodeChildrenChanged"
  return exists ? "NodeDataChanged" : "NodeCreated"
}

/** Whether a change of a node fires a watch. */
export const isWatching = ({ kind, path }: VisibleWatch, changed: string, events: NodeVersion["events"]): boolean =>
  kind === "data"
    ? path === changed && events.length > 0
    : isCreateOrDelete(events) && (path === changed || path === parentOf(changed))

/**
 * Whether a watch may miss a change without sending an event. After a reconnect, the new server knows nothing of a node
 * that was created and deleted in the meantime.
 */
export const isUncertain = ({ isLoose, exists, isDoubtful }: VisibleWatch): boolean =>
  (isLoose && !exists) || isDoubtful === true

/**
 * The state after a client has read a node, with the watch that it asked for. `tellsWatches` notes that the history
 * records watches, so that notifications are checked from now on. If the history does not record the client's
 * reconnects (`tellsConnections`), its watches are loose from the start.
 */
export function withWatch(
  state: VisibleZooKeeper,
  name: string,
  { f, path, watch }: VisibleTreeRead,
  isMissing: boolean,
): VisibleZooKeeper {
  if (watch === undefined) return state
  const told = state.tellsWatches ? state : { ...state, tellsWatches: true }
  if (!watch || (isMissing && f !== "exists")) return told
  const client = clientOf(told, name)
  const added = { kind: kindOf(f), path, at: client.at, exists: !isMissing, isLoose: !client.tellsConnections }
  const known = client.watches.filter((other) => other.path === path && other.kind === added.kind)
  if (known.some(({ isDoubtful }) => isDoubtful !== true)) return told
  const watches = [...client.watches.filter((other) => !known.includes(other)), added]
  return withClient(told, name, { ...client, watches })
}

/** The state after a read without a response, which may have set a watch. */
export function withPossibleWatch(
  state: VisibleZooKeeper,
  name: string,
  { f, path, watch }: VisibleTreeRead,
): VisibleZooKeeper {
  const client = clientOf(state, name)
  const kind = kindOf(f)
  if (watch !== true || client.watches.some((other) => other.path === path && other.kind === kind)) return state
  const added = { kind, path, at: client.answered, exists: true, isLoose: true, isDoubtful: true } as const
  return withClient({ ...state, tellsWatches: true }, name, { ...client, watches: [...client.watches, added] })
}

export const kindOf = (f: VisibleTreeRead["f"]): VisibleWatch["kind"] => (f === "children" ? "child" : "data")
