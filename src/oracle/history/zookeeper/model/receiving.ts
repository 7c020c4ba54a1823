// What every response implies in the reference model of ZooKeeper, whatever its operation: the changes that it shows
// have happened, the client never sees an older state again, and changes that its watches have not announced come
// later.

import { type ChangeId, clockBefore, join, latest, type OrderPosition, withHappened, withLater } from "./order.ts"
import { clientOf, type VisibleZooKeeper, withClient } from "./state.ts"
import { findTriggers, isUncertain } from "./watches.ts"

/**
 * The state after a client has received a response from a server that had come to `place`, or undefined if that is
 * impossible. `shown` are changes that the response shows, and `zxid` is the last that the server had applied.
 */
export function receiveResponse(
  state: VisibleZooKeeper,
  name: string,
  place: OrderPosition,
  shown: readonly ChangeId[],
  zxid: number | undefined,
): VisibleZooKeeper | undefined {
  if (zxid !== undefined && clockBefore(state.order, place).zxid > zxid) return undefined
  const client = clientOf(state, name)
  const now = latest(state.order.now, { answers: state.order.now.answers + 1, zxid: zxid ?? 0 })
  const by = { answers: now.answers, zxid: zxid ?? Number.MAX_SAFE_INTEGER }
  let order = withHappened({ ...state.order, now }, [...shown, ...place.also], by)
  if (order === undefined) return undefined
  for (const id of unseenBy(state, name)) {
    order = withLater(order, id, place)
    if (order === undefined) return undefined
  }
  // `at` is all that the client has seen. `answered` excludes later notifications, and is what survives a reconnect.
  const at = join(order, join(order, client.at, place), { clock: { answers: 0, zxid: zxid ?? 0 }, also: [] })
  return withClient({ ...state, order }, name, { ...client, at, answered: at })
}

/** The changes that a client cannot have seen: those that its watches must announce first, and the end of its session. */
function unseenBy(state: VisibleZooKeeper, name: string): readonly number[] {
  const { watches, end } = clientOf(state, name)
  const announced = watches.filter((watch) => !isUncertain(watch)).flatMap((watch) => findTriggers(state, watch))
  return [...announced.map(({ by }) => by), ...(end === undefined ? [] : [end])]
}
