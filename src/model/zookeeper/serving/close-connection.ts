import { drop } from "../../network/channels.ts"
import type { ProcessName } from "../../network/state.ts"
import { serverProcess, type ZooKeeperDraft } from "../state.ts"
import { abandonRequests } from "./abandon-requests.ts"

/** A server closes a client's connection. The client's messages on their way are lost. */
export function closeClientConnection(draft: ZooKeeperDraft, id: number, name: ProcessName): void {
  drop(draft.zkChannels, name, serverProcess(id))
  forgetClientConnection(draft, id, name)
}

/**
 * A server forgets a client's connection and its watches. Nobody waits for the client's unfinished requests any more.
 */
export function forgetClientConnection(draft: ZooKeeperDraft, id: number, name: ProcessName): void {
  const connections = draft.servers[id]?.connections
  if (connections?.[name]) delete connections[name]
  abandonRequests(draft, id, name)
}
