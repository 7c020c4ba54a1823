// Handles a watch notification in the reference model of ZooKeeper. The client must have a matching watch, and some
// change since the watch was set must cause this type of event. Each such change gives one possible next state.

import type { ZkWatchEvent } from "../../../../model/zookeeper/messages.ts"
import { type ChangeOrder, join, placeAfter, withHappened, withLater, withZxid } from "./order.ts"
import { clientOf, type VisibleClient, type VisibleWatch, type VisibleZooKeeper, withClient } from "./state.ts"
import { findTriggers } from "./watches.ts"

/** An event that the store sends to a client. */
export interface RecordedNotification {
  readonly type: ZkWatchEvent["type"]
  readonly path: string
  /** The zxid of the change, which only newer servers tell. */
  readonly zxid?: number
}

/** All states after a client has received the event of a watch. */
export function* applyNotification(
  state: VisibleZooKeeper,
  name: string,
  notice: RecordedNotification,
): Iterable<VisibleZooKeeper> {
  // No read has recorded whether it sets a watch, so notifications cannot be checked.
  if (!state.tellsWatches) {
    yield state
    return
  }
  const client = clientOf(state, name)
  const fired = client.watches.filter((watch) => isUsedUp(watch, notice))
  for (const watch of fired) {
    const rest = client.watches.filter((other) => !fired.includes(other))
    // The read that may have set this watch had no response, so nothing is known about the change that fired it.
    if (watch.isDoubtful) {
      yield withClient(state, name, { ...client, watches: rest })
      return
    }
    yield* firedBy(state, name, { ...client, watches: rest }, watch, notice)
  }
}

/**
 * One state for each change that can have fired the watch. That change has happened by now, and unless the watch is
 * loose, it came before the other changes that would have fired it.
 */
function* firedBy(
  state: VisibleZooKeeper,
  name: string,
  client: VisibleClient,
  watch: VisibleWatch,
  { type, zxid }: RecordedNotification,
): Iterable<VisibleZooKeeper> {
  const triggers = findTriggers(state, watch)
  // A notification advances the clock like a response. The largest zxid below says that it gives no bound on the zxid of the
  // change.
  const now = { ...state.order.now, answers: state.order.now.answers + 1 }
  for (const { by, type: fires } of triggers) {
    if (fires !== type) continue
    let order: ChangeOrder | undefined = withHappened({ ...state.order, now }, [by], {
      ...now,
      zxid: Number.MAX_SAFE_INTEGER,
    })
    if (order !== undefined && zxid !== undefined) order = withZxid(order, by, zxid)
    if (!watch.isLoose)
      for (const other of triggers)
        if (order !== undefined && other.by !== by) order = withLater(order, other.by, placeAfter(order, by))
    if (order === undefined) continue
    // The client now sees the change, unless it may have moved to a lagging server without the history saying so.
    const at = client.tellsConnections ? join(order, client.at, placeAfter(order, by)) : client.at
    yield withClient({ ...state, order }, name, { ...client, at })
  }
}

/** The watches that a client removes when an event arrives. */
export const isUsedUp = (watch: Pick<VisibleWatch, "kind" | "path">, { type, path }: RecordedNotification): boolean =>
  watch.path === path && (type === "NodeDeleted" || (watch.kind === "child") === (type === "NodeChildrenChanged"))
