/**
 * The ZooKeeper client library, as brokers and plain clients use it. A caller sends a batch of operations with a
 * `purpose`, any value that it gets back with the response. Responses arrive in the order of the requests.
 */
import { invariant } from "../../../support/errors.ts"
import { peekMessage, receive as receiveMessage, send } from "../../network/channels.ts"
import type { ProcessName } from "../../network/state.ts"
import { isRead, type ZkOperation, type ZkResult } from "../data/operations.ts"
import type { Zxid } from "../data/zxid.ts"
import type { ZkMessage, ZkWatchEvent } from "../messages.ts"
import { serverProcess, type ZooKeeperDraft, type ZooKeeperView } from "../state.ts"
import { recordEvent, recordResponse } from "./client-watches.ts"
import { clientOf, forgetSession } from "./connection.ts"

/**
 * What a client library delivers to its application, one at a time and in order. `renewed` says that the session is a new one.
 * `lost` has the purposes of the requests that will get no response, and `closed` says that the request has closed the session.
 */
export type ZkClientEvent =
  | { readonly kind: "connected"; readonly renewed: boolean }
  | { readonly kind: "expired"; readonly lost: readonly unknown[] }
  | {
      readonly kind: "reply"
      readonly purpose: unknown
      readonly results: readonly ZkResult[]
      readonly zxid: Zxid
      readonly closed: boolean
    }
  | { readonly kind: "watchEvent"; readonly event: ZkWatchEvent }

/** Whether a client believes that it is connected. A request may still be lost. */
export const canRequest = (state: Pick<ZooKeeperView, "zkClients">, name: ProcessName): boolean =>
  state.zkClients[name]?.phase === "connected"

/** Whether a client is connected and waits for nothing. */
export const isIdle = (state: Pick<ZooKeeperView, "zkClients">, name: ProcessName): boolean =>
  canRequest(state, name) && state.zkClients[name]?.pending.length === 0

/**
 * Sends a batch of operations. Each is a transaction with a result of its own, and nothing happens between them. Only
 * reads may follow an operation that sets a watch: the batch has one response, and the watch must not fire before the
 * client knows about it.
 */
export function request(
  draft: ZooKeeperDraft,
  name: ProcessName,
  operations: readonly ZkOperation[],
  purpose: unknown,
): void {
  const client = clientOf(draft, name)
  invariant(client.phase === "connected" && client.server !== null, `${name} sends a request without a connection`)
  const firstWatch = operations.findIndex((operation) => isRead(operation) && operation.watch)
  invariant(firstWatch === -1 || operations.slice(firstWatch).every(isRead), "only reads may follow a watch")
  client.pending.push({ purpose })
  send<ZkMessage>(draft.zkChannels, name, serverProcess(client.server), { kind: "Request", operations })
}

/** Whether a response or an event has arrived. */
export function hasIncoming(state: ZooKeeperView, name: ProcessName): boolean {
  const client = state.zkClients[name]
  if (!client || client.server === null) return false
  return peekMessage(state.zkChannels, state.links, serverProcess(client.server), name) !== undefined
}

/** Receives the next response or event and updates what the client remembers. */
export function receive(draft: ZooKeeperDraft, name: ProcessName): ZkClientEvent {
  const client = clientOf(draft, name)
  invariant(client.server !== null, `${name} is not connected`)
  const message = receiveMessage(draft.zkChannels, serverProcess(client.server), name)
  if (message.kind === "ConnectResponse") {
    const renewed = client.session === null
    client.session = message.session
    client.phase = "connected"
    return { kind: "connected", renewed }
  }
  if (message.kind === "WatchEvent") {
    recordEvent(draft, name, message.event)
    return { kind: "watchEvent", event: message.event }
  }
  if (message.kind === "Response") {
    const pending = client.pending.shift()
    invariant(pending, `${name} received a response without a request`)
    recordResponse(draft, name, message)
    client.lastZxidSeen = message.zxid
    if (message.closed) forgetSession(draft, name, "disconnected")
    return {
      kind: "reply",
      purpose: pending.purpose,
      results: message.results,
      zxid: message.zxid,
      closed: message.closed,
    }
  }
  invariant(message.kind === "Expired", `${name} received a ${message.kind}`)
  return { kind: "expired", lost: forgetSession(draft, name, "expired") }
}
