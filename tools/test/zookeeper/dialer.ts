import { setTimeout as sleep } from "node:timers/promises"
import { asConnectionError, ConnectionError } from "../../wire/connection-error.ts"
import type { Address } from "../../wire/dial.ts"
import {
  newSessionCredentials,
  type SessionCredentials,
  ZooKeeperConnection,
  type ZooKeeperConnectionListener,
} from "../../wire/zookeeper/connection.ts"
import { requests } from "../../wire/zookeeper/requests.ts"
import { RunLimiter } from "../run-limiter.ts"
import type { TestConnectOptions } from "../server.ts"
import { retryBackoff } from "../server.ts"
import type { SessionKind } from "./constraints.ts"

/** Milliseconds. A server may shorten it. */
const sessionTimeout = 30_000

/** A run has up to four connections, and by default ZooKeeper takes 60 from one host (`maxClientCnxns`). */
const maxRuns = 12

export interface SessionConnection {
  readonly connection: ZooKeeperConnection
  readonly handshake: SessionCredentials
}

/** Connects to the addresses of the URL, and to no other. Its methods throw `ConnectionError`. */
export class EnsembleDialer {
  readonly addresses: readonly Address[]
  readonly connectOptions: TestConnectOptions
  readonly limiter = new RunLimiter(maxRuns)
  sessions: SessionKind = "global"
  /** The servers use `WatchManagerOptimized`, which has no persistent watches. */
  hasOptimizedWatches = false
  /** A server has closed a connection that asked for a new session. */
  isConnectionLimited = false

  constructor(addresses: readonly Address[], connectOptions: TestConnectOptions) {
    this.addresses = addresses
    this.connectOptions = connectOptions
  }

  /** Connects to the server with this index in `addresses`, and sends one handshake. By default, it asks for a new session. */
  async handshake(
    server: number,
    handshake = newSessionCredentials(sessionTimeout),
    lastZxid = 0,
    listener: ZooKeeperConnectionListener = {},
  ): Promise<SessionConnection | "expired"> {
    const { timeout, access } = this.connectOptions
    const connection = await ZooKeeperConnection.open(
      this.addresses[server] as Address,
      { timeout, tls: access.tls },
      listener,
    )
    const granted = await connection.handshake(handshake, lastZxid)
    return granted === "expired" ? granted : { connection, handshake: granted }
  }

  /**
   * A healthy server closes the connection while it is behind the session, or has too many connections. So this tries
   * again.
   */
  async handshakeWithRetry(
    ...greeting: Parameters<EnsembleDialer["handshake"]>
  ): Promise<SessionConnection | "expired"> {
    const end = performance.now() + this.connectOptions.timeout / 2
    for (let pause = retryBackoff.first; ; pause = Math.min(2 * pause, retryBackoff.max)) {
      const connected = await this.handshake(...greeting).catch(asConnectionError)
      if (!(connected instanceof ConnectionError)) return connected
      if (connected.kind !== "closedByServer" || performance.now() > end) throw connected
      // Without credentials, the handshake asked for a new session. No server can be behind that, so the cause must be a limit.
      this.isConnectionLimited ||= greeting[1] === undefined
      if (this.isConnectionLimited) this.limiter.halve()
      await sleep(pause)
    }
  }

  async newSession(server: number, listener?: ZooKeeperConnectionListener): Promise<SessionConnection> {
    const connected = await this.handshakeWithRetry(server, undefined, 0, listener)
    if (connected === "expired") throw new ConnectionError("garbled", "the server reported a new session as expired")
    return connected
  }
}

/** Closes a session and its connection. Never throws. */
export async function closeSession(connection: ZooKeeperConnection): Promise<void> {
  await connection.send(requests.close).catch(asConnectionError)
  connection.close()
}
