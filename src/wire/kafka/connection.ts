import { MessageSocket } from "../message-socket.ts"
import { type Answers, type Api, apis, clientId, type Requests, readAnswer, writeRequest } from "./messages.ts"

/**
 * Kafka's names for an answer that does not come. With the first two the request never left. With the others it did, and nobody
 * knows what became of it.
 */
export type Silence = "BROKER_NOT_AVAILABLE" | "UNSUPPORTED_VERSION" | "NETWORK_EXCEPTION" | "REQUEST_TIMED_OUT"

export interface CallOptions {
  /** In milliseconds. With 0, the connection is cut as soon as the request has left. */
  readonly timeout?: number | undefined
  /** The request gets the highest version that both sides know, but none above this. */
  readonly maxVersion?: number | undefined
}

/** A connection to one broker that hides nothing: it sends each request once, and returns the whole answer. */
export class Connection {
  readonly #waiting = new Map<number, (reply: Buffer | Silence) => void>()
  #socket: MessageSocket | undefined
  #offer: Answers["ApiVersions"] | undefined
  #count = 0

  private constructor() {}

  /** Connects, and asks the broker for its versions. Undefined if nobody answers. */
  static async open(host: string, port: number): Promise<Connection | undefined> {
    const connection = new Connection()
    const listener = {
      onMessage: (message: Buffer) => connection.#waiting.get(message.readInt32BE(0))?.(message.subarray(4)),
      onClose: () => {
        for (const answer of connection.#waiting.values()) answer("NETWORK_EXCEPTION")
      },
    }
    connection.#socket = await MessageSocket.open(port, listener, host)
    connection.#offer = await connection.#negotiate()
    if (connection.#offer === undefined) connection.close()
    return connection.isOpen ? connection : undefined
  }

  get isOpen(): boolean {
    return this.#socket?.isOpen === true
  }

  close(): void {
    this.#socket?.close()
  }

  /** The level of a feature of the cluster, such as `transaction.version`. */
  levelOf(feature: string): number {
    return this.#offer?.finalizedFeatures.find(({ name }) => name === feature)?.maxVersionLevel ?? 0
  }

  /** The highest version that both sides know. */
  versionOf(api: Api, maxVersion = Number.POSITIVE_INFINITY): number | undefined {
    const { key, versions } = apis[api]
    const offered = this.#offer?.apiKeys.find(({ apiKey }) => apiKey === key)
    if (offered === undefined) return undefined
    const version = Math.min(versions[1], offered.maxVersion, maxVersion)
    return version >= Math.max(versions[0], offered.minVersion) ? version : undefined
  }

  /** Closes the connection if no answer comes in time, so that none can come later. */
  async call<A extends Api>(api: A, request: Requests[A], options: CallOptions = {}): Promise<Answers[A] | Silence> {
    const version = this.versionOf(api, options.maxVersion)
    return version === undefined ? "UNSUPPORTED_VERSION" : this.#exchange(api, version, request, options.timeout)
  }

  /** Sends a request that gets no answer, as a write with acks=0. Returns whether it has left. */
  sendOnly<A extends Api>(api: A, request: Requests[A]): boolean {
    const version = this.versionOf(api)
    if (version === undefined || !this.isOpen) return false
    this.#send(api, version, request)
    return true
  }

  /** Every broker knows version 0 of this request, but only a later one shows features. */
  async #negotiate(): Promise<Answers["ApiVersions"] | undefined> {
    const request = { clientSoftwareName: clientId, clientSoftwareVersion: "1" }
    for (const version of apis.ApiVersions.versions.toReversed()) {
      const answer = await this.#exchange("ApiVersions", version, request)
      if (typeof answer !== "string" && answer.errorCode === 0) return answer
    }
    return undefined
  }

  async #exchange<A extends Api>(
    api: A,
    version: number,
    request: Requests[A],
    timeout = 3000,
  ): Promise<Answers[A] | Silence> {
    if (!this.isOpen) return "BROKER_NOT_AVAILABLE"
    const id = this.#send(api, version, request)
    const reply = timeout === 0 ? "REQUEST_TIMED_OUT" : await this.#replyTo(id, timeout)
    if (reply === "REQUEST_TIMED_OUT") this.close()
    return typeof reply === "string" ? reply : readAnswer(api, version, reply)
  }

  /** Returns the id of the request. */
  #send<A extends Api>(api: A, version: number, request: Requests[A]): number {
    this.#count += 1
    this.#socket?.send(writeRequest(api, version, this.#count, request))
    return this.#count
  }

  #replyTo(id: number, timeout: number): Promise<Buffer | Silence> {
    return new Promise((resolve) => {
      const settle = (reply: Buffer | Silence): void => {
        clearTimeout(timer)
        this.#waiting.delete(id)
        resolve(reply)
      }
      const timer = setTimeout(settle, timeout, "REQUEST_TIMED_OUT")
      this.#waiting.set(id, settle)
    })
  }
}
