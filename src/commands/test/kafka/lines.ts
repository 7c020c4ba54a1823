import { setTimeout as sleep } from "node:timers/promises"
import type { Connection } from "../../../wire/kafka/connection.ts"
import { Hindered, NoAnswer, Stopped } from "../server.ts"
import type { Brokers } from "./brokers.ts"
import { below } from "./terms/settings.ts"

/** A run waits for quotas for at most so many timeouts. */
const mostWaiting = 12

/** The connections of one run. They obey throttling, and are replaced before a broker would close them. */
export class Lines {
  /** Milliseconds that quotas have cost so far. */
  waited = 0
  readonly #brokers: Brokers
  readonly #isOver: () => boolean
  readonly #start = performance.now()
  readonly #current = new Map<string, Connection>()
  readonly #all: Connection[] = []

  constructor(brokers: Brokers, isOver: () => boolean) {
    this.#brokers = brokers
    this.#isOver = isOver
  }

  /** A connection on which the broker will read the next request. */
  async to(broker: number, channel: string): Promise<Connection> {
    const key = `${broker} ${channel}`
    const known = this.#current.get(key)
    if (known !== undefined) await this.#obey(known)
    if (known !== undefined && this.#brokers.isFresh(known)) return known
    known?.retire()
    const connection = await this.#brokers.connect(broker, this.#isOver)
    this.#current.set(key, connection)
    this.#all.push(connection)
    return connection
  }

  /** A quota holds for all connections of a user, and old versions and writes with acks=0 do not announce its delay. */
  get throttling(): Hindered | undefined {
    return this.#brokers.throttledUntil > this.#start ? new Hindered("a quota delayed the response") : undefined
  }

  /** Why a request got no response. `sent` names it. */
  silence(connection: Connection, sent: string): Hindered | NoAnswer {
    const { kind, message = "no response" } = connection.trouble ?? {}
    let excuse: Hindered | undefined
    if (kind === "timedOut") excuse = this.throttling
    else if (kind === "closedByServer") excuse = this.#closing(connection)
    return excuse ?? new NoAnswer(`${sent}: ${message}`)
  }

  close(): void {
    for (const connection of this.#all) connection.close()
  }

  #closing({ loginAge, idleTime }: Connection): Hindered | undefined {
    if (loginAge >= 1)
      return new Hindered("the SASL session expired while the request was in flight (connections.max.reauth.ms)")
    const { settings } = this.#brokers.terms
    if (settings.areHidden && idleTime < 500) return undefined
    return settings.blame(
      "connections.max.idle.ms",
      below(idleTime + 100),
      "closes a connection that waits for its response",
    )
  }

  async #obey(connection: Connection): Promise<void> {
    if (this.waited + connection.throttleTime > mostWaiting * this.#brokers.timeout)
      throw new Hindered(`a quota throttles the client for more than ${mostWaiting} times --timeout`)
    this.waited += connection.throttleTime
    while (connection.throttleTime > 0) {
      if (this.#isOver()) throw new Stopped()
      await sleep(Math.min(50, connection.throttleTime))
    }
  }
}
