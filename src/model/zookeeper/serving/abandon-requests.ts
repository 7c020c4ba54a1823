/**
 * The requests of clients that wait at a server (`peer.requests`), and what becomes of them when the client's
 * connection is lost. Reads are dropped. The other operations stay in the queue and are marked as abandoned.
 */
import { castDraft } from "immer"
import type { ProcessName } from "../../network/state.ts"
import { isRead } from "../data/operations.ts"
import { itemsFromDraft } from "../data/tree.ts"
import type { PendingRequest, ZooKeeperDraft, ZooKeeperView } from "../state.ts"

/**
 * A client's connection is gone. Requests that were already sent to the leader are still carried out, and their results
 * still reach this server, in the same order.
 */
export function abandonRequests(draft: ZooKeeperDraft, id: number, client: ProcessName): void {
  const peer = draft.peers[id]
  if (peer === undefined) return
  if (peer.revalidations[client]) delete peer.revalidations[client]
  const request = peer.requests[client]
  if (request !== undefined) setRequests(draft, id, client, itemsFromDraft(request).flatMap(abandonedPart))
}

function abandonedPart(request: PendingRequest): readonly PendingRequest[] {
  if (request.kind === "session") return [{ kind: "session", isAbandoned: true }]
  const operations = request.operations.slice(request.results.length).filter((operation) => !isRead(operation))
  if (operations.length === 0) return []
  return [{ kind: "operations", operations, results: [], armed: {}, isAbandoned: true }]
}

/** Replaces the pending requests of a client. */
export function setRequests(
  draft: ZooKeeperDraft,
  id: number,
  client: ProcessName,
  request: readonly PendingRequest[],
): void {
  const peer = draft.peers[id]
  if (peer === undefined) return
  if (request.length === 0) delete peer.requests[client]
  else peer.requests[client] = castDraft([...request])
}

/**
 * Whether a server still waits for its leader to open a client's session, or to confirm that it exists (a
 * revalidation).
 */
export function awaitsSession({ peers }: ZooKeeperView, id: number, client: ProcessName): boolean {
  const peer = peers[id]
  if (peer === undefined) return false
  return peer.revalidations[client] !== undefined || endsWithNewSession(peer.requests[client])
}

/** Whether the last pending request of a client opens a session. */
const endsWithNewSession = (request: readonly PendingRequest[] | undefined): boolean => {
  const last = request?.[request.length - 1]
  return last?.kind === "session" && !last.isAbandoned
}
