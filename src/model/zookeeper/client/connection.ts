/**
 * The connection and session of a ZooKeeper client. A session outlives a connection, so a client that is disconnected
 * can continue it at another server. Each pending request has a `purpose`, a value that the caller has attached to it.
 * When a connection closes, the purposes of the requests without a response are returned, because their outcome is
 * unknown.
 */
import { invariant } from "../../../support/errors.ts"
import { connected, drop, send } from "../../network/channels.ts"
import { linkName, type ProcessName } from "../../network/state.ts"
import { defaultZooKeeperBehaviour, type ZooKeeperBehaviour } from "../behaviour/index.ts"
import type { ZkMessage } from "../messages.ts"
import { breakPeerConnection } from "../peer/connections.ts"
import { acceptsClientsAhead } from "../servers.ts"
import { awaitsSession } from "../serving/abandon-requests.ts"
import { forgetClientConnection } from "../serving/close-connection.ts"
import { serverProcess, type WatchName, type ZkClient, type ZooKeeperDraft, type ZooKeeperView } from "../state.ts"

/** A client that has just started. */
export const freshClient: ZkClient = {
  alive: true,
  phase: "disconnected",
  server: null,
  session: null,
  lastZxidSeen: 0,
  pending: [],
  watches: {},
}

/** Whether a client can connect to a server. The server rejects a client that has seen a later zxid than its own. */
export function canConnect(
  state: ZooKeeperView,
  name: ProcessName,
  id: number,
  behaviour: ZooKeeperBehaviour = defaultZooKeeperBehaviour,
): boolean {
  const client = state.zkClients[name]
  if (!client?.alive || (client.phase !== "disconnected" && client.phase !== "expired")) return false
  const server = state.servers[id]
  return (
    server?.up === true &&
    server.role !== "looking" &&
    (server.lastProcessed >= client.lastZxidSeen || acceptsClientsAhead(behaviour)) &&
    connected(state.links, name, serverProcess(id))
  )
}

/** Asks a server to continue the client's session, or for a new one if the client has none. */
export function connect(draft: ZooKeeperDraft, name: ProcessName, id: number): void {
  const client = clientOf(draft, name)
  client.phase = "connecting"
  client.server = id
  send<ZkMessage>(draft.zkChannels, name, serverProcess(id), {
    kind: "ConnectRequest",
    session: client.session,
    lastZxidSeen: client.lastZxidSeen,
    watches: (Object.keys(client.watches) as WatchName[]).sort(),
  })
}

/**
 * Whether the connection is gone: a link is cut, or the server is down, does not serve, or has closed the connection.
 * Messages that a crashed server had sent may still be read first, or be lost with the connection.
 */
export function mustDisconnect(state: ZooKeeperView, name: ProcessName): boolean {
  const client = state.zkClients[name]
  if (!client || client.server === null) return false
  const server = state.servers[client.server]
  const process = serverProcess(client.server)
  if (!server?.up || server.role === "looking" || !connected(state.links, name, process)) return true
  // The client stays while the server knows the connection, has a message in flight to it, or waits for the leader to
  // open or confirm its session. A client that is connecting also stays while its own request is in flight.
  if (server.connections[name] !== undefined || isBusy(state, process, name)) return false
  if (awaitsSession(state, client.server, name)) return false
  return client.phase === "connected" || !isBusy(state, name, process)
}

/**
 * Closes the connection on both sides and returns the purposes of the requests whose outcome is now unknown. All
 * messages on their way are lost, so no write of the old connection can be served after the session has moved to
 * another server.
 */
export function disconnect(draft: ZooKeeperDraft, name: ProcessName): readonly unknown[] {
  const client = clientOf(draft, name)
  const lost = client.pending.map(({ purpose }) => purpose)
  closeConnection(draft, name)
  client.phase = "disconnected"
  return lost
}

/**
 * Closes the connection on which messages between a client and a server were lost, because it cannot continue with a
 * gap. The client notices later. For `onLoss` of the network's faults.
 */
export function breakConnection(draft: ZooKeeperDraft, from: ProcessName, to: ProcessName): void {
  if (draft.zkClients[from] === undefined && draft.zkClients[to] === undefined) {
    breakPeerConnection(draft, from, to)
    return
  }
  const client = draft.zkClients[from] === undefined ? to : from
  const id = draft.zkClients[client]?.server ?? null
  if (id === null || serverProcess(id) !== (client === from ? to : from)) return
  drop(draft.zkChannels, client, serverProcess(id))
  drop(draft.zkChannels, serverProcess(id), client)
  forgetClientConnection(draft, id, client)
}

/** The client's process starts, without a session. */
export function startClient(draft: ZooKeeperDraft, name: ProcessName): void {
  draft.zkClients[name] = { ...freshClient, pending: [], watches: {} }
}

/** The client's process dies and forgets everything. Its session lives on until it expires. */
export function stopClient(draft: ZooKeeperDraft, name: ProcessName): void {
  closeConnection(draft, name)
  draft.zkClients[name] = { ...freshClient, pending: [], watches: {}, alive: false }
}

const isBusy = (state: ZooKeeperView, from: ProcessName, to: ProcessName): boolean =>
  (state.zkChannels[linkName(from, to)]?.length ?? 0) > 0

/** A client, to be changed by an effect. */
export function clientOf(draft: ZooKeeperDraft, name: ProcessName) {
  const client = draft.zkClients[name]
  invariant(client, `no client ${name}`)
  return client
}

function closeConnection(draft: ZooKeeperDraft, name: ProcessName): void {
  const client = clientOf(draft, name)
  if (client.server === null) return
  const process = serverProcess(client.server)
  drop(draft.zkChannels, name, process)
  drop(draft.zkChannels, process, name)
  forgetClientConnection(draft, client.server, name)
  client.server = null
  if (client.pending.length > 0) client.pending = []
  if (client.holdsLock) delete client.holdsLock
}

/**
 * For the client its session is over, and with it its watches and the last zxid that it has seen. An ensemble that does
 * not know this keeps the session until it expires. Returns the purposes of the requests that have no response.
 */
export function forgetSession(draft: ZooKeeperDraft, name: ProcessName, phase: ZkClient["phase"]): readonly unknown[] {
  const client = clientOf(draft, name)
  const lost = client.pending.map(({ purpose }) => purpose)
  closeConnection(draft, name)
  Object.assign(client, { phase, session: null, lastZxidSeen: 0, watches: {} })
  return lost
}
