import type { Address, TlsSettings } from "../dial.ts"
import { formatAddress } from "../url.ts"
import { fetchServerMode } from "../zookeeper/mode.ts"
import type { OpcodeVariants, ZooKeeperWireOperation } from "../zookeeper/operations.ts"
import { type SessionCallSuccess, ZooKeeperWireSession } from "../zookeeper/session.ts"
import type { HistoryRecorder, RecordedOutcome } from "./history.ts"

export interface ZooKeeperEndpoint {
  readonly address: Address
  readonly tls?: TlsSettings | undefined
}

export interface ZooKeeperClientOptions {
  /** Whether to use `create2` and `getChildren2`, which some servers lack. */
  readonly forms: OpcodeVariants
  /** The fields of responses that the history does not get. */
  readonly hidden: readonly string[]
}

export const sessionTimeout = 3000

/** A client that writes every request, every response and every event into a history. It never repeats a request. */
export class ZooKeeperClient {
  readonly #history: HistoryRecorder
  readonly #process: string | number
  readonly #options: ZooKeeperClientOptions
  #session: ZooKeeperWireSession | undefined
  #server: ZooKeeperEndpoint | undefined
  #requests = 0
  #isEnded = false

  constructor(history: HistoryRecorder, process: string | number, options: ZooKeeperClientOptions) {
    this.#options = options
    this.#history = history
    this.#process = process
  }

  get isConnected(): boolean {
    return this.#session?.isConnected === true
  }

  get hasSession(): boolean {
    return this.#session !== undefined
  }

  /** Opens a session, or moves the open one to this server. */
  async connect(server: ZooKeeperEndpoint): Promise<void> {
    this.#server = server
    if (!this.#isEnded) await this.#connect(server)
    // `end` may have been called while the connection was being opened.
    if (this.#isEnded) this.drop()
  }

  async #connect({ address, tls }: ZooKeeperEndpoint): Promise<void> {
    const id = formatAddress(address)
    if (this.#session !== undefined) {
      const result = await this.#session.connect(address.port, address.host)
      // The result is `connected`, `expired`, or undefined if the server did not take the session.
      if (result === "expired") this.#session = undefined
      if (result !== undefined) this.#history.event(this.#process, result, { server: id })
      return
    }
    const session = new ZooKeeperWireSession(
      sessionTimeout,
      {
        onWatch: (event) => this.#history.event(this.#process, "watch", { ...event }),
        onDisconnect: () => this.#history.event(this.#process, "disconnected"),
      },
      { ...this.#options.forms, tls },
    )
    const request = { timeout: sessionTimeout, server: id }
    await this.#history.record<{ readonly session: string }>(this.#process, "connect", request, async () => {
      if ((await session.connect(address.port, address.host)) !== "connected")
        return { type: "info", error: "ConnectionLoss" }
      this.#session = session
      return { type: "ok", session: session.id }
    })
  }

  /**
   * Sends an operation, and records it. Without a response, a read counts as `fail`, and a write as `info`, because it
   * may have happened.
   */
  run(operation: ZooKeeperWireOperation): Promise<RecordedOutcome<SessionCallSuccess>> {
    const { f, ...request } = operation
    this.#requests += 1
    // `op` ties the response to its request in the history, because several can be in flight.
    const op = this.#requests
    return this.#history.record(this.#process, f, { op, ...request }, async () => {
      const response = this.#omitHidden((await this.#session?.call(operation)) ?? { error: "ConnectionLoss" })
      if (response.error === undefined) return { type: "ok", op, ...response }
      const isRead = ["get", "exists", "children", "sync"].includes(f)
      return { type: response.error === "ConnectionLoss" && !isRead ? "info" : "fail", op, ...response }
    })
  }

  /**
   * Whether a sync at this server must show every acknowledged write. A leader answers it like a read, and may not yet have applied a
   * write that a follower has acknowledged (`CommitProcessor.needCommit`). A server closes its connections when its role changes.
   */
  async canSync(): Promise<boolean> {
    const mode = this.#server && (await fetchServerMode(this.#server.address, { timeout: 1000, tls: this.#server.tls }))
    return mode === "follower" || mode === "standalone"
  }

  /** Loses the connection. The session lives on until it expires. */
  drop(): void {
    this.#session?.drop()
  }

  /** Loses the connection for good. */
  end(): void {
    this.#isEnded = true
    this.drop()
  }

  async close(): Promise<void> {
    const session = this.#session
    if (session === undefined) return
    this.#session = undefined
    await this.#history.record(this.#process, "close", {}, async () => ({
      type: (await session.close()) ? "ok" : "info",
    }))
  }

  #omitHidden<Response extends { readonly error?: string }>(response: Response): Response {
    return JSON.parse(
      JSON.stringify(response, (name, value) => (this.#options.hidden.includes(name) ? undefined : value)),
    )
  }
}
