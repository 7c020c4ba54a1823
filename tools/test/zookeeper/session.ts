import { setTimeout as sleep } from "node:timers/promises"
import { without } from "../../strict/zookeeper/events.ts"
import type { StrictZooKeeperOperations } from "../../strict/zookeeper/operations.ts"
import { asConnectionError, ConnectionError } from "../../wire/connection-error.ts"
import type { SessionCredentials, ZooKeeperConnectionListener } from "../../wire/zookeeper/connection.ts"
import { requests, type ZooKeeperWireReply, type ZooKeeperWireRequest } from "../../wire/zookeeper/requests.ts"
import { createUpgradeRequest } from "./constraints.ts"
import { closeSession, type EnsembleDialer, type SessionConnection } from "./dialer.ts"
import { toModelPath } from "./translate.ts"

/** A strange server can send events without end. */
const maxEvents = 500

/** The share of the time limit for which a session waits for a server that has already answered. */
const afterAnswer = 1 / 20

/** One session of a run, and all events that it has received. Its methods throw `ConnectionError`. */
export class TestSession {
  /** The last zxid that it saw on its previous connection. */
  zxidAtCut = 0
  readonly #dialer: EnsembleDialer
  readonly #root: string
  readonly #listener: ZooKeeperConnectionListener
  #greeted: SessionConnection | undefined
  #server = 0
  #isClosed = false
  #cutAt = Number.POSITIVE_INFINITY
  #lastZxid = 0
  #events: string[] = []
  #eventsBeforeAnswer = 0

  constructor(dialer: EnsembleDialer, root: string) {
    this.#dialer = dialer
    this.#root = root
    this.#listener = {
      onWatch: ({ event, path }) => {
        // The event None is about the connection.
        if (event !== "None" && this.#events.length < maxEvents)
          this.#events.push(`${event} ${toModelPath(root, path).slice(0, 100)}`)
      },
    }
  }

  get handshake(): SessionCredentials | undefined {
    return this.#greeted?.handshake
  }

  async open(server: number): Promise<void> {
    this.#server = server
    this.#greeted = await this.#dialer.newSession(server, this.#listener)
    if (this.#dialer.sessions === "upgradable") await this.send(createUpgradeRequest(this.#root))
  }

  /**
   * Whether the session was disconnected for so long that the server may have ended it. Its last ping was up to a sixth
   * of the timeout before the cut, so two thirds of the timeout leave a margin.
   */
  get mayHaveExpired(): boolean {
    return !this.#isClosed && performance.now() - this.#cutAt > (2 * (this.handshake?.timeout ?? 0)) / 3
  }

  async send(request: ZooKeeperWireRequest): Promise<ZooKeeperWireReply> {
    const reply = await (this.#greeted as SessionConnection).connection.send(request)
    this.#lastZxid = Math.max(this.#lastZxid, reply.zxid)
    this.#eventsBeforeAnswer = this.#events.length
    return reply
  }

  /**
   * ZooKeeper's leader answers a sync like a read, perhaps before it has applied a write that a follower has confirmed.
   * The zxid of its response shows that, and then the sync is sent again.
   */
  async sync(lastWrite: number): Promise<ZooKeeperWireReply> {
    const isLate = this.#deadline()
    for (;;) {
      const reply = await this.send(requests.operation({ f: "sync", path: this.#root }))
      if (reply.zxid <= 0 || reply.zxid >= lastWrite || isLate()) return reply
      await sleep(5)
    }
  }

  /**
   * Waits briefly for the `awaited` watch events, and returns all events so far. They are then forgotten, unless `keep`
   * is set. `late` has the awaited events that arrived only after the session's last response.
   */
  async events({
    awaited,
    keep,
  }: StrictZooKeeperOperations["events"]["request"]): Promise<StrictZooKeeperOperations["events"]["answer"]> {
    // `without(a, b)` removes one occurrence of each event of `b` from `a`.
    const notYet = without(awaited, this.#events.slice(0, this.#eventsBeforeAnswer))
    const isLate = this.#deadline()
    while (without(awaited, this.#events).length > 0 && !isLate()) await sleep(5)
    const events = [...this.#events]
    if (!keep) {
      this.#events = []
      this.#eventsBeforeAnswer = 0
    }
    return { events, late: without(notYet, without(awaited, events)) }
  }

  /** Drops the connection and leaves the session open, so that it can be resumed. */
  cut(): void {
    this.#greeted?.connection.close()
    this.#cutAt = performance.now()
    this.zxidAtCut = this.#lastZxid
  }

  async resume(server: number): Promise<SessionConnection | "expired"> {
    const connected = await this.#dialer.handshakeWithRetry(server, this.handshake, this.#lastZxid, this.#listener)
    if (connected !== "expired") {
      this.#server = server
      this.#greeted = connected
      this.#cutAt = Number.POSITIVE_INFINITY
    }
    return connected
  }

  async close(): Promise<ZooKeeperWireReply> {
    this.#isClosed = true
    return this.send(requests.close).finally(() => this.cut())
  }

  /** Closes the session if it is still open, also after a cut. Never throws. */
  async end(): Promise<void> {
    if (this.#greeted === undefined || this.#isClosed) return
    const { connection, handshake } = this.#greeted
    const last = connection.isOpen
      ? this.#greeted
      : await this.#dialer.handshake(this.#server, handshake).catch(asConnectionError)
    if (last !== "expired" && !(last instanceof ConnectionError)) await closeSession(last.connection)
  }

  #deadline(): () => boolean {
    const end = performance.now() + this.#dialer.connectOptions.timeout * afterAnswer
    return () => performance.now() > end
  }
}
