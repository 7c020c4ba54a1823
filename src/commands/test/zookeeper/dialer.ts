import { setTimeout as sleep } from "node:timers/promises"
import type { Address } from "../../../wire/dial.ts"
import { asTrouble, Trouble } from "../../../wire/trouble.ts"
import { Connection, type Listener, newTicket, type Ticket } from "../../../wire/zookeeper/connection.ts"
import { requests } from "../../../wire/zookeeper/requests.ts"
import type { Reach } from "../server.ts"
import { retryBackoff } from "../server.ts"
import { Turns } from "../turns.ts"
import type { SessionKind } from "./terms.ts"

/** Milliseconds. A server may shorten it. */
const sessionTimeout = 30_000

/** A run has up to four connections, and by default ZooKeeper takes 60 from one host (`maxClientCnxns`). */
const mostRuns = 12

export interface Greeted {
  readonly connection: Connection
  readonly ticket: Ticket
}

/** Connects to the addresses of the URL, and to no other. Its methods throw `Trouble`. */
export class Dialer {
  readonly addresses: readonly Address[]
  readonly reach: Reach
  readonly turns = new Turns(mostRuns)
  sessions: SessionKind = "global"
  hasOptimizedWatches = false
  /** A server has closed a connection that asked for a new session. */
  isCrowded = false

  constructor(addresses: readonly Address[], reach: Reach) {
    this.addresses = addresses
    this.reach = reach
  }

  /** Connects, and sends one handshake. */
  async greet(
    server: number,
    ticket = newTicket(sessionTimeout),
    lastZxid = 0,
    listener: Listener = {},
  ): Promise<Greeted | "expired"> {
    const { timeout, access } = this.reach
    const connection = await Connection.open(this.addresses[server] as Address, { timeout, tls: access.tls }, listener)
    const granted = await connection.handshake(ticket, lastZxid)
    return granted === "expired" ? granted : { connection, ticket: granted }
  }

  /** A healthy server closes the connection while it is behind the session, or has too many connections. So this tries again. */
  async insist(...greeting: Parameters<Dialer["greet"]>): Promise<Greeted | "expired"> {
    const end = performance.now() + this.reach.timeout / 2
    for (let pause = retryBackoff.first; ; pause = Math.min(2 * pause, retryBackoff.max)) {
      const greeted = await this.greet(...greeting).catch(asTrouble)
      if (!(greeted instanceof Trouble)) return greeted
      if (greeted.kind !== "closedByServer" || performance.now() > end) throw greeted
      this.isCrowded ||= greeting[1] === undefined
      if (this.isCrowded) this.turns.halve()
      await sleep(pause)
    }
  }

  async newSession(server: number, listener?: Listener): Promise<Greeted> {
    const greeted = await this.insist(server, undefined, 0, listener)
    if (greeted === "expired") throw new Trouble("garbled", "the server reported a new session as expired")
    return greeted
  }
}

/** Closes a session and its connection. Never throws. */
export async function hangUp(connection: Connection): Promise<void> {
  await connection.send(requests.close).catch(asTrouble)
  connection.close()
}
