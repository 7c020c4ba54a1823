import { peekMessage } from "../../network/channels.ts"
import type { ProcessName } from "../../network/state.ts"
import { isRead } from "../data/operations.ts"
import type { ZkMessage } from "../messages.ts"
import { isServing } from "../servers.ts"
import { serverProcess, type ZooKeeperView } from "../state.ts"

/** The next message from a client to a server, if the server serves clients. */
export function nextMessage(state: ZooKeeperView, server: number, client: ProcessName): ZkMessage | undefined {
  if (!isServing(state.servers[server])) return undefined
  return peekMessage(state.zkChannels, state.links, client, serverProcess(server))
}

/** Whether a message contains only reads, which need no leader. */
export function isReadOnly(message: ZkMessage): boolean {
  if (message.kind !== "Request") return false
  for (const operation of message.operations) if (!isRead(operation)) return false
  return true
}
