import { invariant } from "../../../support/errors.ts"
import type { ProcessName } from "../../network/state.ts"
import type { Rules } from "../../rules.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { leaderFor } from "../leaders.ts"
import type { ZkMessage } from "../messages.ts"
import { acceptsClientsAhead } from "../servers.ts"
import { connectClient, reattachClient, sendExpired } from "../serving/sessions.ts"
import type { ZooKeeperDraft } from "../state.ts"
import { commit } from "./broadcast.ts"
import { nextZxid } from "./next-zxid.ts"

type ConnectRequest = Extract<ZkMessage, { kind: "ConnectRequest" }>

/**
 * Opens a session, which is a write, or lets a client continue a session that the leader still knows. A client that has
 * seen a later zxid than the server gets no response (rule zookeeper.monotonic-client).
 */
export function serveConnect(
  draft: ZooKeeperDraft,
  behaviour: ZooKeeperBehaviour,
  id: number,
  client: ProcessName,
  { session, lastZxidSeen, watches }: ConnectRequest,
  rules?: Rules,
): void {
  const server = draft.servers[id]
  const leaderId = leaderFor(draft, id)
  const leader = leaderId === null ? undefined : draft.servers[leaderId]
  invariant(server && leader && leaderId !== null, `server ${id} has no leader`)
  if (server.lastProcessed < lastZxidSeen && !acceptsClientsAhead(behaviour)) return
  if (session === null) {
    const zxid = nextZxid(leader)
    // The id of a session is the zxid of the transaction that opens it.
    const txn = { zxid, changes: {}, session: { id: zxid, opened: { client } } }
    if (!commit(draft, behaviour, id, leaderId, txn, null, rules)) return
    connectClient(draft, id, client, zxid)
  } else if (leader.tree.sessions[session] === undefined) sendExpired(draft, id, client)
  else reattachClient(draft, id, client, { session, lastZxidSeen, watches })
}
