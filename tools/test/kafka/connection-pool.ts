import { setTimeout as sleep } from "node:timers/promises"
import type { KafkaConnection } from "../../wire/kafka/connection.ts"
import { BlockedError, MissingResponseError, TestStoppedError } from "../server.ts"
import type { TestedBrokers } from "./brokers.ts"
import { below } from "./constraints/settings.ts"

/** A run waits for quotas for at most so many timeouts. */
const maxThrottleTimeouts = 12

/** The connections of one run. They obey throttling, and are replaced before a broker would close them. */
export class ConnectionPool {
  /** Milliseconds that quotas have cost so far. */
  waited = 0
  readonly #brokers: TestedBrokers
  readonly #isOver: () => boolean
  readonly #start = performance.now()
  readonly #current = new Map<string, KafkaConnection>()
  readonly #all: KafkaConnection[] = []

  constructor(brokers: TestedBrokers, isOver: () => boolean) {
    this.#brokers = brokers
    this.#isOver = isOver
  }

  /** A connection on which the broker will read the next request. */
  async to(broker: number, channel: string): Promise<KafkaConnection> {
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

  /**
   * Set if any request of the test was throttled during this run. A quota holds for all connections of a user, and old
   * versions and writes with acks=0 do not announce its delay.
   */
  get throttling(): BlockedError | undefined {
    return this.#brokers.throttledUntil > this.#start ? new BlockedError("a quota delayed the response") : undefined
  }

  /** Why a request got no response. `sent` names it. */
  explainNoResponse(connection: KafkaConnection, sent: string): BlockedError | MissingResponseError {
    const { kind, message = "no response" } = connection.failure ?? {}
    let exemption: BlockedError | undefined
    if (kind === "timedOut") exemption = this.throttling
    else if (kind === "closedByServer") exemption = this.#closing(connection)
    return exemption ?? new MissingResponseError(`${sent}: ${message}`)
  }

  close(): void {
    for (const connection of this.#all) connection.close()
  }

  /**
   * The setting that explains why a broker closed a connection, if any. `loginAge` is the share of the SASL session's
   * lifetime that has passed, and `idleTime` the milliseconds since the last response.
   */
  #closing({ loginAge, idleTime }: KafkaConnection): BlockedError | undefined {
    if (loginAge >= 1)
      return new BlockedError("the SASL session expired while the request was in flight (connections.max.reauth.ms)")
    const { settings } = this.#brokers.constraints
    // A hidden setting would be blamed for every closed connection, so it is not blamed for one that was idle only briefly.
    if (settings.areHidden && idleTime < 500) return undefined
    return settings.blame(
      "connections.max.idle.ms",
      below(idleTime + 100),
      "closes a connection that waits for its response",
    )
  }

  /** Waits for the throttle time that the broker has announced, because it reads no request before then (KIP-219). */
  async #obey(connection: KafkaConnection): Promise<void> {
    if (this.waited + connection.throttleTime > maxThrottleTimeouts * this.#brokers.timeout)
      throw new BlockedError(`a quota throttles the client for more than ${maxThrottleTimeouts} times --timeout`)
    this.waited += connection.throttleTime
    while (connection.throttleTime > 0) {
      if (this.#isOver()) throw new TestStoppedError()
      await sleep(Math.min(50, connection.throttleTime))
    }
  }
}
