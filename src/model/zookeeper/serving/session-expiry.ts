/**
 * How the leader expires sessions. The model has no clock, so there are two actions. If a client is dead or cannot reach the
 * leader through any server, its session expires as a normal step of the protocol. If it is in contact, the expiry is a fault and
 * spends a budget. `isInContact` decides which case applies. The flag `isLost` of the helpers selects a session that is out of
 * contact (true) or in contact (false).
 */
import { type Action, action } from "../../../engine/model.ts"
import { invariant } from "../../../support/errors.ts"
import { carries, connected, peekMessage } from "../../network/channels.ts"
import type { ProcessName } from "../../network/state.ts"
import { counterOf } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { leaderFor } from "../leaders.ts"
import { isServing } from "../servers.ts"
import { type SessionId, serverProcess, type ZkClient, type ZooKeeperState, type ZooKeeperView } from "../state.ts"
import { awaitsSession } from "./abandon-requests.ts"
import { endSession, newestTreeOf, writableLeader } from "./leader-writes.ts"
import { lateRemovalOfEphemerals } from "./session-expiry.variants.ts"

/** The leader ends sessions that their clients have not closed. */
export const sessionActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  expireLostSession(ensemble),
  expireSession(ensemble),
  ...lateRemovalOfEphemerals(ensemble),
]

/**
 * The leader expires the session of a living client in contact, which was too slow. The client still believes in its
 * session until it receives a message about it.
 */
const expireSession = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { client: ProcessName }>("ExpireSession", {
    kind: "fault",
    spends: "sessionExpiries",
    cites: ["zookeeper.session-expiry", "zookeeper.close-session", "zookeeper.ephemeral"],
    choices: ensemble.clients.map((client) => ({ client })),
    guard: (state, { client }) => {
      if (!state.zkClients[client]?.alive) return false
      const leader = writableLeader(state, ensemble)
      return leader !== null && findSessionToEnd(state, leader, client, false) !== null
    },
    effect: (draft, { client }) => endSessionOf(draft, ensemble, client, false),
  })

/**
 * The leader expires the oldest session of a client that is dead or that no server can reach. A client notices that it is cut
 * off before its session expires, and gives up its lock.
 */
const expireLostSession = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { client: ProcessName }>("ExpireLostSession", {
    kind: "protocol",
    cites: ["zookeeper.session-expiry", "zookeeper.close-session", "zookeeper.ephemeral"],
    choices: ensemble.clients.map((client) => ({ client })),
    guard: (state, { client }) => {
      const leader = writableLeader(state, ensemble)
      return leader !== null && findSessionToEnd(state, leader, client, true) !== null
    },
    effect: (draft, { client }) => endSessionOf(draft, ensemble, client, true),
  })

function endSessionOf(
  draft: Parameters<typeof endSession>[0],
  ensemble: EnsembleSetup,
  name: ProcessName,
  isLost: boolean,
): void {
  const leader = writableLeader(draft, ensemble)
  const session = leader === null ? null : findSessionToEnd(draft, leader, name, isLost)
  invariant(leader !== null && session !== null, `no session of ${name} to end`)
  endSession(draft, ensemble, leader, session)
  const client = draft.zkClients[name]
  if (isLost && client?.holdsLock && client.session === session) delete client.holdsLock
}

/** The oldest session of a client on the leader that is out of contact, or in contact, as requested. */
function findSessionToEnd(
  state: ZooKeeperView,
  leaderId: number,
  name: ProcessName,
  isLost: boolean,
): SessionId | null {
  const { sessions } = newestTreeOf(state, leaderId)
  let found: SessionId | null = null
  for (const key in sessions) {
    const id = Number(key)
    if (sessions[id]?.client !== name || (found !== null && found < id)) continue
    if (isLost !== isInContact(state, leaderId, name, id)) found = id
  }
  return found
}

/**
 * Whether messages of the client that owns a session can reach the leader, over its current connection or a new one.
 */
function isInContact(state: ZooKeeperView, leaderId: number, name: ProcessName, session: SessionId): boolean {
  const client = state.zkClients[name]
  if (!client?.alive) return false
  if (client.server !== null && isAttached(state, leaderId, name, client.server, session)) return true
  if (client.session !== session && !isResponseInFlight(state, name, client, session))
    return isBeingOpened(state, name, session)
  for (let id = 1; state.servers[id] !== undefined; id += 1)
    if (couldConnect(state, leaderId, name, client, id)) return true
  return false
}

/** Whether the response that gives a client this new session is on its way. */
function isResponseInFlight(
  state: ZooKeeperView,
  name: ProcessName,
  { server }: ZkClient,
  session: SessionId,
): boolean {
  const next = server === null ? undefined : peekMessage(state.zkChannels, state.links, serverProcess(server), name)
  return next?.kind === "ConnectResponse" && next.session === session
}

/** Whether a client waits for a new session, which may be this one. */
function isBeingOpened(state: ZooKeeperView, name: ProcessName, session: SessionId): boolean {
  const id = state.zkClients[name]?.server ?? null
  if (id === null || !awaitsSession(state, id, name)) return false
  return state.servers[id]?.tree.sessions[session] === undefined
}

function isAttached(
  state: ZooKeeperView,
  leaderId: number,
  name: ProcessName,
  id: number,
  session: SessionId,
): boolean {
  return (
    state.servers[id]?.connections[name]?.session === session &&
    leaderFor(state, id) === leaderId &&
    carries(state.links, name, serverProcess(id)) &&
    carries(state.links, serverProcess(id), name)
  )
}

/**
 * Whether a server accepts the client now, or once it has applied what is committed. A client that has seen (epoch, 0)
 * has to wait for the next transaction.
 */
function couldConnect(
  state: ZooKeeperView,
  leaderId: number,
  name: ProcessName,
  client: ZkClient,
  id: number,
): boolean {
  const server = state.servers[id]
  if (!isServing(server) || leaderFor(state, id) !== leaderId) return false
  const willApply = counterOf(client.lastZxidSeen) === 0 ? 0 : (state.peers[leaderId]?.lastCommitted ?? 0)
  return (
    Math.max(server.lastProcessed, willApply) >= client.lastZxidSeen && connected(state.links, name, serverProcess(id))
  )
}
