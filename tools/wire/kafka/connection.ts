import type { ClientSecurity } from "../access.ts"
import { asConnectionError, type ConnectionError } from "../connection-error.ts"
import type { Address } from "../dial.ts"
import type { KafkaChannel } from "./channel.ts"
import { logIn } from "./log-in.ts"
import type { Api, KafkaRequests, KafkaResponses } from "./messages.ts"
import { commonVersions, type NegotiatedChannel, negotiate, type OfferedVersions } from "./negotiation.ts"

/**
 * Kafka's names for a response that does not come. With the first two the request never left. With the others it did, and nobody
 * knows what became of it.
 */
export type NoResponseError = "BROKER_NOT_AVAILABLE" | "UNSUPPORTED_VERSION" | "NETWORK_EXCEPTION" | "REQUEST_TIMED_OUT"

export interface KafkaConnectOptions {
  /** In milliseconds, for each step: connecting, ApiVersions, each request of SASL, and each call that names no other. */
  readonly timeout?: number | undefined
  readonly access?: ClientSecurity | undefined
}

export interface CallOptions {
  /** In milliseconds. With 0, the connection is cut as soon as the request has left. */
  readonly timeout?: number | undefined
  /** The request gets the highest version that both sides know, but none above this. */
  readonly maxVersion?: number | undefined
  /** The request gets exactly this version, even if the broker does not offer it. */
  readonly version?: number | undefined
  /** Gets the number of bytes that follow the last field of the response. */
  readonly onSurplus?: ((count: number) => void) | undefined
}

/** A connection to one broker that hides nothing: it sends each request once, and returns the whole response. */
export class KafkaConnection {
  readonly offered: OfferedVersions
  readonly #channel: KafkaChannel
  readonly #timeout: number
  readonly #openedAt = performance.now()
  #lifetime = Number.POSITIVE_INFINITY
  #usedAt = this.#openedAt
  #mutedUntil = 0
  #lastCall: Promise<unknown> = Promise.resolve()

  private constructor({ channel, offered }: NegotiatedChannel, timeout: number) {
    this.offered = offered
    this.#channel = channel
    this.#timeout = timeout
  }

  /** Connects, reads the versions of the broker, and logs in. Throws `ConnectionError`. */
  static async open(
    address: Address,
    { timeout = 3000, access = {} }: KafkaConnectOptions = {},
  ): Promise<KafkaConnection> {
    const negotiated = await negotiate(address, { timeout, tls: access.tls })
    const connection = new KafkaConnection(negotiated, timeout)
    try {
      if (access.sasl !== undefined) connection.#lifetime = await logIn(negotiated, access.sasl, timeout)
    } catch (error) {
      connection.close()
      throw error
    }
    return connection
  }

  get isOpen(): boolean {
    return this.#channel.socket.isOpen
  }

  /** Why the connection has ended, and so why a call got no response. */
  get failure(): ConnectionError | undefined {
    return this.#channel.socket.failure
  }

  /** The share of the login's lifetime that has passed. From 1 on, a broker closes the connection at the next request (KIP-368). */
  get loginAge(): number {
    return (performance.now() - this.#openedAt) / this.#lifetime
  }

  /** Milliseconds since the last response. */
  get idleTime(): number {
    return performance.now() - this.#usedAt
  }

  /** Milliseconds for which the broker will read no request, because the client has exceeded a quota (KIP-219). */
  get throttleTime(): number {
    return Math.max(0, this.#mutedUntil - performance.now())
  }

  /** Closes once the open requests have their responses. */
  retire(): void {
    void Promise.allSettled([this.#lastCall]).then(() => this.close())
  }

  close(): void {
    this.#channel.socket.close()
  }

  /** The level of a feature of the cluster, such as `transaction.version`. */
  levelOf(feature: string): number {
    return this.offered.finalizedFeatures.find(({ name }) => name === feature)?.maxVersionLevel ?? 0
  }

  /** The highest version that both sides know. */
  versionOf(api: Api, maxVersion = Number.POSITIVE_INFINITY): number | undefined {
    // Without a common version, the range is empty.
    const [first, last] = commonVersions(this.offered, api) ?? [0, -1]
    const version = Math.min(last, maxVersion)
    return version >= first ? version : undefined
  }

  /** Closes the connection if no response comes in time, so that none can come later. */
  async call<A extends Api>(
    api: A,
    request: KafkaRequests[A],
    options: CallOptions = {},
  ): Promise<KafkaResponses[A] | NoResponseError> {
    const version = options.version ?? this.versionOf(api, options.maxVersion)
    if (version === undefined) return "UNSUPPORTED_VERSION"
    if (!this.isOpen) return "BROKER_NOT_AVAILABLE"
    try {
      const asked = this.#channel.ask(api, version, request, options.timeout ?? this.#timeout, options.onSurplus)
      this.#lastCall = asked
      const response = await asked
      this.#usedAt = performance.now()
      this.#mutedUntil = Math.max(this.#mutedUntil, this.#usedAt + throttleTimeIn(response))
      return response
    } catch (error) {
      return asConnectionError(error).kind === "timedOut" ? "REQUEST_TIMED_OUT" : "NETWORK_EXCEPTION"
    }
  }

  /** Sends a request that gets no response, as a write with acks=0. Returns whether it has left. */
  sendOnly<A extends Api>(api: A, request: KafkaRequests[A], options: CallOptions = {}): boolean {
    const version = options.version ?? this.versionOf(api, options.maxVersion)
    if (version === undefined || !this.isOpen) return false
    this.#channel.sendOnly(api, version, request)
    return true
  }
}

export const throttleTimeIn = (response: object): number =>
  "throttleTimeMs" in response ? Number(response.throttleTimeMs) : 0
