/**
 * The queue of each client's unfinished requests at a ZooKeeper server, which keeps the responses in the order of the
 * requests. A request is a batch of operations, and collects their results one by one. A read runs as soon as all
 * operations before it have a result. A write gets its result when this server applies its transaction. A request whose
 * connection has closed (`isAbandoned`) keeps its place, but gets no response.
 */
import { invariant } from "../../../support/errors.ts"
import type { ProcessName } from "../../network/state.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { isRead, type ZkOperation, type ZkResult } from "../data/operations.ts"
import { itemsFromDraft } from "../data/tree.ts"
import { serverOf } from "../servers.ts"
import { setRequests } from "../serving/abandon-requests.ts"
import { closeClientConnection } from "../serving/close-connection.ts"
import { read, sendResponse, shownZxid } from "../serving/reads.ts"
import { connectClient } from "../serving/sessions.ts"
import type { PendingRequest, SessionId, ZooKeeperDraft } from "../state.ts"
import { peerOf } from "./peers.ts"

/** Adds a request after the client's earlier ones (`CommitProcessor.processRequest`). */
export function addRequest(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  client: ProcessName,
  request: PendingRequest,
): void {
  setRequests(draft, id, client, [...requestsOf(draft, id, client), request])
  serveOldest(draft, behaviour, id, client)
}

/** Whether the client's oldest pending request came over its current connection. */
export const isClientWaiting = (draft: ZooKeeperDraft, id: number, client: ProcessName): boolean =>
  requestsOf(draft, id, client)[0]?.isAbandoned === false

/**
 * The leader has finished the next part of a client's oldest request: an operation, or opening the session. `session` is the id
 * of the opened session, and is not used for an operation.
 */
export function recordResult(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  { client, result }: { readonly client: ProcessName; readonly result: ZkResult },
  session: SessionId | null,
): void {
  const [first, ...rest] = requestsOf(draft, id, client)
  invariant(first, `server ${id} has a result for ${client}, which has no pending request`)
  if (first.kind === "operations") {
    setRequests(draft, id, client, [{ ...first, results: [...first.results, result] }, ...rest])
  } else {
    setRequests(draft, id, client, rest)
    if (!first.isAbandoned && session !== null) connectClient(draft, id, client, session)
  }
  serveOldest(draft, behaviour, id, client)
}

/**
 * Runs the client's operations that need no leader, as far as their order allows, and sends finished responses. A read
 * sees the writes that the same client sent before it. Reads of other clients do not wait for it (rule
 * zookeeper.session-order).
 */
function serveOldest(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number, client: ProcessName): void {
  while (true) {
    const [first, ...rest] = requestsOf(draft, id, client)
    if (first?.kind !== "operations") return
    const done = withLocalResults(draft, behaviour, id, client, first)
    if (done.results.length < done.operations.length) {
      if (done !== first) setRequests(draft, id, client, [done, ...rest])
      return
    }
    setRequests(draft, id, client, rest)
    if (!done.isAbandoned) respond(draft, behaviour, id, client, done)
  }
}

type Operations = Extract<PendingRequest, { kind: "operations" }>

function withLocalResults(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  client: ProcessName,
  request: Operations,
): Operations {
  const results = [...request.results]
  const armed = { ...request.armed }
  for (const operation of request.operations.slice(results.length)) {
    if (!isServedLocally(draft, behaviour, id, operation)) break
    results.push(isRead(operation) ? read(draft, id, client, operation, armed) : { ok: true })
  }
  return results.length === request.results.length ? request : { ...request, results, armed }
}

/** Whether a server runs an operation without its leader: a read, or a sync if it leads itself. */
export const isServedLocally = (
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  operation: ZkOperation,
): boolean =>
  isRead(operation) ||
  (operation.op === "sync" && behaviour.sync === "leaderAlone" && peerOf(draft, id).state === "leading")

function respond(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  client: ProcessName,
  { operations, results, armed }: Operations,
): void {
  const closed = operations.some(({ op }, index) => op === "closeSession" && results[index]?.ok === true)
  const zxid = shownZxid(draft, serverOf(draft, id), behaviour)
  sendResponse(draft, behaviour, id, client, { kind: "Response", results, zxid, armed, closed })
  if (operations.some(({ op }) => op === "sync")) recordIfStale(draft, id, client)
  if (closed) closeClientConnection(draft, id, client)
}

/**
 * Records for properties that a sync was answered by a server that lacked a transaction committed before the request.
 */
function recordIfStale(draft: ZooKeeperDraft, id: number, client: ProcessName): void {
  const { syncs, staleSyncs } = draft.history.quorum
  const committed = syncs[client] ?? 0
  delete syncs[client]
  if (serverOf(draft, id).lastProcessed < committed) staleSyncs.push({ server: id, client, zxid: committed })
}

const requestsOf = (draft: ZooKeeperDraft, id: number, client: ProcessName): PendingRequest[] =>
  itemsFromDraft(peerOf(draft, id).requests[client] ?? [])
