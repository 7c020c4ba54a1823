import { castDraft } from "immer"
import { invariant } from "../../../support/errors.ts"
import { send } from "../../network/channels.ts"
import type { ProcessName } from "../../network/state.ts"
import { fromDraft } from "../data/tree.ts"
import type { Zxid } from "../data/zxid.ts"
import type { ZkMessage } from "../messages.ts"
import { type SessionId, serverProcess, type WatchName, type ZooKeeperDraft } from "../state.ts"
import { rearm } from "./watches.ts"

/** Connects a client to a server, with a new session or a continued one. */
export function connectClient(draft: ZooKeeperDraft, id: number, client: ProcessName, session: SessionId): void {
  const server = draft.servers[id]
  invariant(server, `no server ${id}`)
  server.connections[client] = castDraft({ session, dataWatches: [], childWatches: [] })
  send<ZkMessage>(draft.zkChannels, serverProcess(id), client, { kind: "ConnectResponse", session })
}

/** Continues a client's session at a server, and sets its watches again. */
export function reattachClient(
  draft: ZooKeeperDraft,
  id: number,
  client: ProcessName,
  given: { readonly session: SessionId; readonly lastZxidSeen: Zxid; readonly watches: readonly WatchName[] },
): void {
  connectClient(draft, id, client, given.session)
  const tree = draft.servers[id]?.tree
  if (tree) rearm(draft, id, client, fromDraft(tree), given.watches, given.lastZxidSeen)
}

export const sendExpired = (draft: ZooKeeperDraft, id: number, client: ProcessName): void =>
  send<ZkMessage>(draft.zkChannels, serverProcess(id), client, { kind: "Expired" })
