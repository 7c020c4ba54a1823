import type { ZkWatchEvent } from "../../../../model/zookeeper/messages.ts"
import { join, type Order, placeAfter, withHappened, withLater, withZxid } from "./order.ts"
import { type Client, clientOf, type VisibleZooKeeper, type Watch, withClient } from "./state.ts"
import { triggersOf } from "./watches.ts"

/** An event that the store sends to a client. */
export interface Notice {
  readonly type: ZkWatchEvent["type"]
  readonly path: string
  /** The zxid of the change, which only newer servers tell. */
  readonly zxid?: number
}

/** All states after a client has received the event of a watch. */
export function* notified(state: VisibleZooKeeper, name: string, notice: Notice): Iterable<VisibleZooKeeper> {
  if (!state.tellsWatches) {
    yield state
    return
  }
  const client = clientOf(state, name)
  const fired = client.watches.filter((watch) => isUsedUp(watch, notice))
  for (const watch of fired) {
    const rest = client.watches.filter((other) => !fired.includes(other))
    if (watch.isDoubtful) {
      yield withClient(state, name, { ...client, watches: rest })
      return
    }
    yield* firedBy(state, name, { ...client, watches: rest }, watch, notice)
  }
}

function* firedBy(
  state: VisibleZooKeeper,
  name: string,
  client: Client,
  watch: Watch,
  { type, zxid }: Notice,
): Iterable<VisibleZooKeeper> {
  const triggers = triggersOf(state, watch)
  const now = { ...state.order.now, answers: state.order.now.answers + 1 }
  for (const { by, type: fires } of triggers) {
    if (fires !== type) continue
    let order: Order | undefined = withHappened({ ...state.order, now }, [by], {
      ...now,
      zxid: Number.MAX_SAFE_INTEGER,
    })
    if (order !== undefined && zxid !== undefined) order = withZxid(order, by, zxid)
    if (!watch.isLoose)
      for (const other of triggers)
        if (order !== undefined && other.by !== by) order = withLater(order, other.by, placeAfter(order, by))
    if (order === undefined) continue
    const at = client.tellsConnections ? join(order, client.at, placeAfter(order, by)) : client.at
    yield withClient({ ...state, order }, name, { ...client, at })
  }
}

/** The watches that a client removes when an event arrives. */
export const isUsedUp = (watch: Pick<Watch, "kind" | "path">, { type, path }: Notice): boolean =>
  watch.path === path && (type === "NodeDeleted" || (watch.kind === "child") === (type === "NodeChildrenChanged"))
