import type { Address, Tls } from "../dial.ts"
import { addressText } from "../url.ts"
import { modeAt } from "../zookeeper/mode.ts"
import type { Forms, Operation } from "../zookeeper/operations.ts"
import { Session, type Success } from "../zookeeper/session.ts"
import type { History, Outcome } from "./history.ts"

export interface ZooKeeperServer {
  readonly address: Address
  readonly tls?: Tls | undefined
}

export interface Habits {
  readonly forms: Forms
  /** The fields of responses that the history does not get. */
  readonly hidden: readonly string[]
}

export const sessionTimeout = 3000

/** A client that writes every request, every response and every event into a history. It never repeats a request. */
export class ZooKeeperClient {
  readonly #history: History
  readonly #process: string | number
  readonly #habits: Habits
  #session: Session | undefined
  #server: ZooKeeperServer | undefined
  #requests = 0
  #isEnded = false

  constructor(history: History, process: string | number, habits: Habits) {
    this.#habits = habits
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
  async connect(server: ZooKeeperServer): Promise<void> {
    this.#server = server
    if (!this.#isEnded) await this.#connect(server)
    if (this.#isEnded) this.drop()
  }

  async #connect({ address, tls }: ZooKeeperServer): Promise<void> {
    const id = addressText(address)
    if (this.#session !== undefined) {
      const result = await this.#session.connect(address.port, address.host)
      if (result === "expired") this.#session = undefined
      if (result !== undefined) this.#history.event(this.#process, result, { server: id })
      return
    }
    const session = new Session(
      sessionTimeout,
      {
        onWatch: (event) => this.#history.event(this.#process, "watch", { ...event }),
        onDisconnect: () => this.#history.event(this.#process, "disconnected"),
      },
      { ...this.#habits.forms, tls },
    )
    const request = { timeout: sessionTimeout, server: id }
    await this.#history.record<{ readonly session: string }>(this.#process, "connect", request, async () => {
      if ((await session.connect(address.port, address.host)) !== "connected")
        return { type: "info", error: "ConnectionLoss" }
      this.#session = session
      return { type: "ok", session: session.id }
    })
  }

  /** A read without a response failed. A write without one may have happened. */
  run(operation: Operation): Promise<Outcome<Success>> {
    const { f, ...request } = operation
    this.#requests += 1
    const op = this.#requests
    return this.#history.record(this.#process, f, { op, ...request }, async () => {
      const answer = this.#shown((await this.#session?.call(operation)) ?? { error: "ConnectionLoss" })
      if (answer.error === undefined) return { type: "ok", op, ...answer }
      const isRead = ["get", "exists", "children", "sync"].includes(f)
      return { type: answer.error === "ConnectionLoss" && !isRead ? "info" : "fail", op, ...answer }
    })
  }

  /**
   * Whether a sync at this server must show every acknowledged write. A leader answers it like a read, and may not yet have applied a
   * write that a follower has acknowledged (`CommitProcessor.needCommit`). A server closes its connections when its role changes.
   */
  async canSync(): Promise<boolean> {
    const mode = this.#server && (await modeAt(this.#server.address, { timeout: 1000, tls: this.#server.tls }))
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

  #shown<Answer extends { readonly error?: string }>(answer: Answer): Answer {
    return JSON.parse(JSON.stringify(answer, (name, value) => (this.#habits.hidden.includes(name) ? undefined : value)))
  }
}
