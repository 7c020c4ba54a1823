import { asConnectionError, ConnectionError } from "../connection-error.ts"
import type { DialOptions } from "../dial.ts"
import {
  newSessionCredentials,
  type SessionCredentials,
  type WireWatchEvent,
  ZooKeeperConnection,
} from "./connection.ts"
import type { OpcodeVariants, ZooKeeperWireOperation } from "./operations.ts"
import { requests, type ZooKeeperWireReply, type ZooKeeperWireRequest } from "./requests.ts"
import { hex, type ZooKeeperWireResult } from "./responses.ts"

interface Listener {
  readonly onWatch: (event: WireWatchEvent) => void
  readonly onDisconnect: () => void
}

type Options = OpcodeVariants & Pick<DialOptions, "tls">

export type SessionCallSuccess = { readonly error?: never; readonly zxid: string; readonly [field: string]: unknown }

type SessionCallResult = SessionCallSuccess | { readonly error: string; readonly zxid?: string; readonly value?: never }

/** The watches of a session. A server forgets them with the connection, so the client knows them too. */
class Watches {
  readonly paths = { data: new Set<string>(), exists: new Set<string>(), children: new Set<string>() }

  add(operation: ZooKeeperWireOperation, response: ZooKeeperWireResult): void {
    if (!("watch" in operation) || operation.watch !== true) return
    if (response.error !== undefined) return
    const kind = operation.f === "children" ? "children" : response.exists === false ? "exists" : "data"
    this.paths[kind].add(operation.path)
  }

  /**
   * A watch fires once. False if none is left: a session that moves may get two events for a node that is gone, one for its
   * value and one for its children, and ZooKeeper's own client shows only the first.
   */
  fire({ event, path }: WireWatchEvent): boolean {
    const { data, exists, children } = this.paths
    const kinds = [
      ...(event === "NodeChildrenChanged" ? [] : [data, exists]),
      ...(event === "NodeChildrenChanged" || event === "NodeDeleted" ? [children] : []),
    ]
    return kinds.filter((paths) => paths.delete(path)).length > 0
  }

  get isEmpty(): boolean {
    return Object.values(this.paths).every(({ size }) => size === 0)
  }
}

/**
 * A session that hides nothing: it repeats no request, chooses no server, and shows the zxid of each response. No npm client
 * does this: `node-zookeeper-client` keeps zxids to itself, has no sync, and sends requests later if it is not connected.
 *
 * Like ZooKeeper's own client, it takes its watches along when it moves to another server.
 */
export class ZooKeeperWireSession {
  readonly #listener: Listener
  readonly #options: Options
  readonly #watches = new Watches()
  #credentials: SessionCredentials
  #connection: ZooKeeperConnection | undefined
  #lastZxid = 0

  constructor(timeout: number, listener: Listener, options: Options = {}) {
    this.#credentials = newSessionCredentials(timeout)
    this.#listener = listener
    this.#options = options
  }

  get id(): string {
    return hex(this.#credentials.id)
  }

  get isConnected(): boolean {
    return this.#connection !== undefined
  }

  /** Opens the session at a server, or moves it there. Undefined if the server does not respond, or knows less than the session. */
  async connect(port: number, host = "127.0.0.1"): Promise<"connected" | "expired" | undefined> {
    this.drop()
    // ZooKeeper's own client also leaves a silent server after two thirds of the session timeout.
    const options = { timeout: (this.#credentials.timeout * 2) / 3, tls: this.#options.tls }
    const connection: ZooKeeperConnection | ConnectionError = await ZooKeeperConnection.open({ host, port }, options, {
      onWatch: (event) => {
        if (this.#watches.fire(event)) this.#listener.onWatch(event)
      },
      onClose: () => {
        if (this.#connection === connection) this.drop()
      },
    }).catch(asConnectionError)
    if (connection instanceof ConnectionError) return undefined
    const granted = await connection.handshake(this.#credentials, this.#lastZxid).catch(asConnectionError)
    if (granted instanceof ConnectionError) return undefined
    if (granted === "expired") return granted
    this.#credentials = granted
    this.#connection = connection
    if (!this.#watches.isEmpty) void this.#send(requests.setWatches(this.#lastZxid, this.#watches.paths))
    return "connected"
  }

  async call(operation: ZooKeeperWireOperation): Promise<SessionCallResult> {
    const reply = await this.#send(requests.operation(operation, this.#options))
    if (reply === undefined) return { error: "ConnectionLoss" }
    const { zxid, errors: _, ...result } = reply
    this.#lastZxid = Math.max(this.#lastZxid, zxid)
    this.#watches.add(operation, result)
    return { ...result, zxid: hex(zxid) } as SessionCallResult
  }

  /** Ends the session. False if nobody confirms it. */
  async close(): Promise<boolean> {
    const reply = await this.#send(requests.close)
    this.#connection?.close()
    this.#connection = undefined
    return reply !== undefined
  }

  /** Leaves the server without a word: the session lives on until it expires. */
  drop(): void {
    if (this.#connection === undefined) return
    this.#connection.close()
    this.#connection = undefined
    this.#listener.onDisconnect()
  }

  async #send(request: ZooKeeperWireRequest): Promise<ZooKeeperWireReply | undefined> {
    const reply = await this.#connection?.send(request).catch(asConnectionError)
    return reply instanceof ConnectionError ? undefined : reply
  }
}
