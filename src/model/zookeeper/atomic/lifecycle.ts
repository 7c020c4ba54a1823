import { castDraft } from "immer"
import { invariant } from "../../../support/errors.ts"
import { emptyTree, fromDraft } from "../data/tree.ts"
import { lastLogged, serverOf, treeOnDisk } from "../servers.ts"
import { closeClientConnection } from "../serving/close-connection.ts"
import type { ZooKeeperDraft } from "../state.ts"
import { compact } from "./compact.ts"

/**
 * A server stops serving and looks for a leader. It disconnects its clients and applies its whole log, committed or not
 * (rule zookeeper.follower-loses-leader).
 */
export function startLooking(draft: ZooKeeperDraft, id: number): void {
  const server = serverOf(draft, id)
  for (const name of Object.keys(draft.zkClients)) closeClientConnection(draft, id, name)
  server.role = "looking"
  server.leader = null
  server.tree = castDraft(treeOnDisk({ snapshot: fromDraft(server.snapshot), log: fromDraft(server.log) }))
  server.lastProcessed = lastLogged(server)
}

/**
 * The process dies, and only its disk survives. It may have been the last serving server that had not applied some
 * transaction, so `compact` can now move that transaction from all logs into the snapshots.
 */
export function crash(draft: ZooKeeperDraft, id: number): void {
  startLooking(draft, id)
  const server = serverOf(draft, id)
  server.up = false
  server.tree = castDraft(emptyTree())
  server.lastProcessed = 0
  compact(draft)
}

export function start(draft: ZooKeeperDraft, id: number): void {
  const server = serverOf(draft, id)
  server.up = true
  startLooking(draft, id)
  invariant(server.lastProcessed === lastLogged(server), "a start replays the whole log")
}
