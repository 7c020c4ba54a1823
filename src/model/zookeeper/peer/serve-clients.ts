/**
 * How a ZooKeeper server handles a client's messages, at the levels `zab` and `server`. It serves reads itself, and
 * forwards writes, syncs and new sessions to the leader. Before a client continues its session at this server, the
 * leader must confirm that the session still exists, which ZooKeeper calls revalidation.
 */
import { invariant } from "../../../support/errors.ts"
import type { ProcessName } from "../../network/state.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { fromDraft } from "../data/tree.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import type { ZkMessage } from "../messages.ts"
import { acceptsClientsAhead } from "../servers.ts"
import { reattachClient, sendExpired } from "../serving/sessions.ts"
import type { SessionId, ZooKeeperDraft } from "../state.ts"
import { sendToLeader } from "./connections.ts"
import { prepareRequest, revalidate } from "./leader-requests.ts"
import type { LeaderRequest } from "./messages.ts"
import { peerOf } from "./peers.ts"
import { addRequest, isServedLocally, recordResult } from "./pending-requests.ts"
import type { Revalidation } from "./state.ts"

export function serveMessage(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  client: ProcessName,
  message: ZkMessage,
): void {
  if (message.kind === "ConnectRequest") serveConnect(draft, ensemble, id, client, message)
  else if (message.kind === "Request") serveRequest(draft, ensemble, id, client, message)
  else invariant(false, `a client sent a ${message.kind}`)
}

/** Forwards writes to the leader at once, and keeps the request until all of its operations are done. */
function serveRequest(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  client: ProcessName,
  { operations }: Extract<ZkMessage, { kind: "Request" }>,
): void {
  const session = draft.servers[id]?.connections[client]?.session
  if (session === undefined) return
  if (operations.some(({ op }) => op === "sync")) recordSync(draft, client)
  addRequest(draft, ensemble.behaviour, id, client, {
    kind: "operations",
    operations,
    results: [],
    armed: {},
    isAbandoned: false,
  })
  for (const operation of operations) {
    if (isServedLocally(draft, ensemble.behaviour, id, operation)) continue
    if (operation.op === "sync" && !syncsThroughQuorum(ensemble.behaviour))
      sendToLeader(draft, id, { kind: "SYNC", client })
    else forward(draft, ensemble, id, client, { session, operation })
  }
}

/** Records for properties what was committed when a client sent a sync. */
function recordSync({ history }: ZooKeeperDraft, client: ProcessName): void {
  history.quorum.syncs[client] = Math.max(history.zkCompacted, ...history.zkCommitted)
}

/**
 * Opens a session, which is a transaction, or asks the leader whether the client may continue its session. A client
 * that has seen a later zxid than the server gets no response (rule zookeeper.monotonic-client).
 */
function serveConnect(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  client: ProcessName,
  { session, lastZxidSeen, watches }: Extract<ZkMessage, { kind: "ConnectRequest" }>,
): void {
  const seen = draft.servers[id]?.lastProcessed ?? 0
  if (seen < lastZxidSeen && !acceptsClientsAhead(ensemble.behaviour)) return
  if (session === null) {
    addRequest(draft, ensemble.behaviour, id, client, { kind: "session", isAbandoned: false })
    forward(draft, ensemble, id, client, "createSession")
    return
  }
  const peer = peerOf(draft, id)
  if (peer.state === "leading") {
    const isValid = revalidate(draft, id, session, id)
    finishRevalidation(draft, id, client, { session, lastZxidSeen, watches }, isValid)
    return
  }
  peer.revalidations[client] = { session, lastZxidSeen, watches: [...watches] }
  sendToLeader(draft, id, { kind: "REVALIDATE", client, session })
}

/** A leader prepares the requests of its own clients. Other servers send them to their leader. */
function forward(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  client: ProcessName,
  asked: LeaderRequest,
): void {
  if (peerOf(draft, id).state === "leading") prepareRequest(draft, ensemble, id, id, client, asked)
  else sendToLeader(draft, id, { kind: "REQUEST", client, asked })
}

/** The client may have disconnected before the leader's response arrives. */
export function handleRevalidationResponse(
  draft: ZooKeeperDraft,
  id: number,
  {
    client,
    session,
    isValid,
  }: { readonly client: ProcessName; readonly session: SessionId; readonly isValid: boolean },
): void {
  const peer = peerOf(draft, id)
  const waiting = fromDraft(peer.revalidations[client])
  if (waiting?.session !== session) return
  delete peer.revalidations[client]
  finishRevalidation(draft, id, client, waiting, isValid)
}

function finishRevalidation(
  draft: ZooKeeperDraft,
  id: number,
  client: ProcessName,
  given: Revalidation,
  isValid: boolean,
): void {
  if (isValid) reattachClient(draft, id, client, given)
  else sendExpired(draft, id, client)
}

/**
 * Handles the leader's response to a sync, which follows everything that the leader had committed. The client gets its response
 * once this server has applied all of that. The null stands for the id of a new session, which a sync does not have.
 */
export function handleSyncResponse(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  client: ProcessName,
): void {
  const peer = peerOf(draft, id)
  const last = peer.commitQueue[peer.commitQueue.length - 1]
  if (last === undefined) recordResult(draft, ensemble.behaviour, id, { client, result: { ok: true } }, null)
  else peer.syncs.push({ server: id, client, after: last.zxid })
}

/** A fix that no release has: `sync` commits a transaction (ZOOKEEPER-1675). */
const syncsThroughQuorum = ({ sync }: ZooKeeperBehaviour): boolean => sync === "quorum"
