// Sessions and connections in the reference model of ZooKeeper. The end of a session is a change like a write, which
// deletes its ephemeral nodes, and it can happen before the client learns of it. That change has no request of its own,
// so its id is that of an earlier request of the session plus 0.5.
//
// A client's `at` is the place that it has seen, and `answered` is the part of that which responses have shown. `first`
// is the first request of its session, and `end` is the change that ended the session while the client does not know
// it. `tellsConnections` says that the history records the client's reconnects.

import { applyWrite } from "./changes.ts"
import { isSameSession, type SessionName } from "./operations.ts"
import { start, withHappened, withLater } from "./order.ts"
import { clientOf, newestOf, sessionOf, type VisibleRequest, type VisibleZooKeeper, withClient } from "./state.ts"

/** The state after a client has connected. If the number of the session is new, or unknown, the session is new. */
export function connect(
  state: VisibleZooKeeper,
  { client: name, since }: VisibleRequest,
  session: SessionName | undefined,
): VisibleZooKeeper {
  const client = clientOf(state, name)
  const next = isSameSession(session, client.sessionName)
    ? changeServer(state, name)
    : withNewSession(state, name, since)
  return withClient(next, name, {
    ...clientOf(next, name),
    tellsConnections: true,
    ...(session && { sessionName: session }),
  })
}

/** The state after a client has lost its connection or found another server, which may know less than the last one. */
export function changeServer(state: VisibleZooKeeper, name: string): VisibleZooKeeper {
  const client = clientOf(state, name)
  const watches = client.watches.map((watch) => ({ ...watch, isLoose: true }))
  return withClient(state, name, { ...client, at: client.answered, watches, tellsConnections: true })
}

/** The state after a session has ended. Its client need not know yet, or has forgotten it. Undefined if it had ended before. */
export function endSession(state: VisibleZooKeeper, session: string): VisibleZooKeeper | undefined {
  const name = session.slice(0, session.lastIndexOf("/"))
  const client = clientOf(state, name)
  const isCurrent = sessionOf(name, client) === session
  const id = (isCurrent ? client.first : firstNodeOf(state, session)) ?? 0
  if (id === 0 || (isCurrent && client.end !== undefined)) return undefined
  const end = { id: id + 0.5, client: name, session, operation: { f: "expire" }, since: start.clock } as const
  const ended = applyWrite(state, end)
  if (ended === undefined || !isCurrent) return ended?.state
  const order = withLater(ended.state.order, end.id, client.at)
  return order && withClient({ ...ended.state, order }, name, { ...clientOf(ended.state, name), end: end.id })
}

/** The change that made the first of the nodes that go with a session. */
function firstNodeOf({ nodes }: VisibleZooKeeper, session: string): number | undefined {
  const owned = nodes.items.map(newestOf)
  const made = owned.filter(({ facts }) => facts.session === session).map(({ by }) => by)
  return made.length === 0 ? undefined : Math.min(...made)
}

/** The state after a client has learnt that its session is over. */
export function expireSession(state: VisibleZooKeeper, name: string): VisibleZooKeeper | undefined {
  // A deposed leader may have announced the expiry, so the old session need not have ended yet.
  if (state.rules.expiry === "announced") return withNewSession(state, name)
  const { end, first } = clientOf(state, name)
  const ended =
    end === undefined && first !== undefined ? endSession(state, sessionOf(name, clientOf(state, name))) : state
  if (ended === undefined) return undefined
  // The notice advances the clock like a response, and the session has ended by then. The largest zxid says that its zxid is
  // unknown.
  const now = { ...ended.order.now, answers: ended.order.now.answers + 1 }
  const by = { ...now, zxid: Number.MAX_SAFE_INTEGER }
  const order = withHappened({ ...ended.order, now }, [clientOf(ended, name).end ?? 0], by)
  return order && withNewSession({ ...ended, order }, name)
}

/** The state of a client whose session is over. A next one has yet to be opened, so it knows all that had happened. */
export function withNewSession(state: VisibleZooKeeper, name: string, since = state.order.now): VisibleZooKeeper {
  const { sessions, tellsConnections } = clientOf(state, name)
  const at = { clock: since, also: [] }
  return withClient(state, name, { sessions: sessions + 1, at, answered: at, wrote: at, watches: [], tellsConnections })
}
