import { castDraft } from "immer"
import { send } from "../../network/channels.ts"
import type { ProcessName } from "../../network/state.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { applyTxn, fromDraft } from "../data/tree.ts"
import type { ZkMessage } from "../messages.ts"
import { serverOf } from "../servers.ts"
import { serverProcess, type ZkTxn, type ZooKeeperDraft } from "../state.ts"
import { closeClientConnection } from "./close-connection.ts"
import { fireWatches } from "./watches.ts"

/**
 * A server applies a transaction, which fires watches first. If it ends a session, the client of that session is disconnected
 * with an Expired message. The client that made the request gets a response instead.
 */
export function applyToServer(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  txn: ZkTxn,
  requester: ProcessName | null = null,
): void {
  const server = serverOf(draft, id)
  const before = fromDraft(server.tree)
  server.tree = castDraft(applyTxn(before, txn))
  server.lastProcessed = txn.zxid
  fireWatches(draft, behaviour, id, before, txn)
  if (txn.session === null || txn.session.opened !== null) return
  for (const name of Object.keys(server.connections).sort()) {
    if (name === requester || server.connections[name]?.session !== txn.session.id) continue
    send<ZkMessage>(draft.zkChannels, serverProcess(id), name, { kind: "Expired" })
    closeClientConnection(draft, id, name)
  }
}
