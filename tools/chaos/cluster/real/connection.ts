import { setTimeout as sleep } from "node:timers/promises"
import type { MessageFields, Moment } from "../../../serve/index.ts"
import { DecodeError } from "../../../wire/decode-error.ts"
import type { Api, KafkaResponses } from "../../../wire/kafka/messages.ts"
import { readResponse } from "../../../wire/kafka/messages.ts"
import { readRequest } from "../../../wire/kafka/server-side.ts"
import { FrameDecoder, frameMessage } from "../../../wire/message-socket.ts"
import type { RelayConnection, RelayInterceptor } from "../../../wire/relay.ts"
import type { ObservedRequest } from "../interface.ts"

/** A request on its way through a proxy. */
export interface ProxiedRequest extends ObservedRequest {
  readonly version: number
  /** Requests with the same chunk were read together, and can only be forwarded together. */
  readonly chunk: object
  /** Resolves when the broker has responded, or with undefined if it never will. */
  readonly outcome: Promise<MessageFields | undefined>
}

/** What a connection needs of its proxy. */
export interface ConnectionHost extends Pick<ObservedRequest, "listener" | "broker" | "topicName"> {
  /** Resolves when no fault holds this request or response back. */
  admit(request: ProxiedRequest): Promise<void>
  /** Lets the run read from the brokers what a request has changed or will delete, before watchers see it. */
  prepare(request: ProxiedRequest): Promise<unknown>
  /**
   * Shows a request to the watchers, which may inject a fault. A proxy cannot see the append itself, so `appended` here
   * means that the request is being forwarded to the broker.
   */
  announce(request: ProxiedRequest, moment: Moment): void
  /** Called once for each request. `fate` says why its client got no response. */
  conclude(request: ProxiedRequest, fate?: string): void
  /** Replaces the brokers' addresses with those of the proxy, in place. */
  rewriteAddresses(bytes: Buffer): void
}

/** A request whose response is still due. `id` is its correlation id. */
interface Exchange {
  readonly id: number
  request: ProxiedRequest
  /** What becomes of it if the connection closes now. */
  fate: string
  /** The delays that watchers have added. The message is forwarded once they have resolved. */
  readonly holds: Promise<unknown>[]
  /** Resolves the request's `outcome`. */
  settle(response?: MessageFields): void
}

const correlationIdBytes = 4
/** Produce and Fetch name a new leader's address (KIP-951). */
const apisWithAddresses = ["Metadata", "FindCoordinator", "DescribeCluster", "Produce", "Fetch"]

function takeMessages(frames: FrameDecoder, chunk: Buffer): readonly Buffer[] {
  frames.add(chunk)
  const messages: Buffer[] = []
  for (let message = frames.next(); message; message = frames.next()) messages.push(message)
  return messages
}

/** A message in an API or a version that Quorate does not know passes unseen. */
function unlessUnknown<Message>(decode: () => Message): Message | undefined {
  try {
    return decode()
  } catch (error) {
    if (error instanceof DecodeError) return undefined
    throw error
  }
}

/** The part of a response that follows its records, which must stay as they are. */
function skipRecords(message: Buffer, { api, response }: ProxiedRequest): Buffer {
  if (api !== "Fetch" || response === undefined) return message
  const partitions = (response as KafkaResponses["Fetch"]).responses.flatMap((topic) => topic.partitions)
  const last = partitions.findLast(({ records }) => records?.length)?.records
  return last ? message.subarray(message.lastIndexOf(last) + last.length) : message
}

/** One connection of a client to a real broker. It forwards the original bytes, and shows watchers what they mean. */
export class ProxiedConnection {
  readonly #relayed: RelayConnection
  readonly #host: ConnectionHost
  readonly #frames = { client: new FrameDecoder(), server: new FrameDecoder() }
  readonly #exchanges = new Set<Exchange>()
  #onIdle: (() => void) | undefined

  constructor(relayed: RelayConnection, host: ConnectionHost) {
    this.#relayed = relayed
    this.#host = host
  }

  readonly intercept: RelayInterceptor = async (chunk, sender) => {
    const messages = takeMessages(this.#frames[sender], chunk)
    const passed = await (sender === "client" ? this.#passRequests(messages) : this.#passResponses(messages))
    return Buffer.concat(passed.map((message) => frameMessage(message)))
  }

  get isClosed(): boolean {
    return this.#relayed.hasEnded("server")
  }

  /** Concludes the requests that are still under way. */
  abandon(): void {
    for (const exchange of this.#exchanges) this.#conclude(exchange, exchange.fate)
  }

  async #passRequests(chunk: readonly Buffer[]): Promise<readonly Buffer[]> {
    // A broker reads a request only after it has responded to the one before. Triggers count in that order.
    if (this.#exchanges.size > 0)
      await new Promise((resolve) => {
        this.#onIdle = () => setImmediate(resolve)
      })
    const passed: Buffer[] = []
    for (const message of chunk) {
      const exchange = this.#begin(message, chunk)
      // The client has left. The response to its earlier request would reset the connection, so the broker would never
      // read this one.
      if (exchange && !exchange.request.isOpen() && this.#awaitsResponse(exchange)) {
        this.#conclude(exchange, exchange.fate)
        continue
      }
      passed.push(message)
      if (exchange) await this.#show(exchange, "received")
    }
    this.#announceForwarded()
    return passed
  }

  #awaitsResponse(besides: Exchange): boolean {
    return [...this.#exchanges].some((one) => one !== besides && one.request.body.acks !== 0)
  }

  #announceForwarded(): void {
    if (this.isClosed) this.abandon()
    for (const exchange of this.#exchanges) {
      exchange.fate = "no response"
      this.#host.announce(exchange.request, "appended")
      if (exchange.request.body.acks !== 0) continue
      // No response will come. By then, the relay has forwarded the request.
      this.#conclude(exchange, exchange.fate)
      setImmediate(() => this.#host.announce(exchange.request, "done"))
    }
  }

  async #passResponses(messages: readonly Buffer[]): Promise<readonly Buffer[]> {
    const exchanges = messages.flatMap((message) => this.#takeResponse(message) ?? [])
    for (const exchange of exchanges) await this.#show(exchange, "done")
    for (const exchange of exchanges) this.#conclude(exchange, exchange.request.isOpen() ? undefined : exchange.fate)
    // The host of a client that has left resets the connection, so the broker reads none of its later requests.
    if (this.#relayed.hasEnded("client")) this.#relayed.close()
    return messages
  }

  #takeResponse(message: Buffer): Exchange | undefined {
    const exchange = [...this.#exchanges].find(({ id, request }) => id === message.readInt32BE() && !request.response)
    if (exchange === undefined) {
      this.#host.rewriteAddresses(message)
      return undefined
    }
    const { api, version } = exchange.request
    // The empty callback makes `readResponse` ignore bytes after the last known field, as Kafka's clients do.
    const response = unlessUnknown(() =>
      readResponse(api as Api, version, message.subarray(correlationIdBytes), () => {}),
    )
    exchange.request = { ...exchange.request, response }
    exchange.fate = exchange.request.isOpen() ? "the response is lost" : "the client has disconnected"
    exchange.settle(response)
    if (apisWithAddresses.includes(api)) this.#host.rewriteAddresses(skipRecords(message, exchange.request))
    return exchange
  }

  /**
   * Announces a request or a response, and resolves when it may be forwarded. It calls `admit` twice, because a watcher
   * may inject a fault that holds back this very message.
   */
  async #show({ request, holds }: Exchange, moment: Moment): Promise<void> {
    await this.#host.prepare(request)
    await this.#host.admit(request)
    // A broker still handles the request of a client that has left.
    if (moment === "done" ? !request.isOpen() : this.isClosed) return
    this.#host.announce(request, moment)
    await Promise.all(holds.splice(0))
    await this.#host.admit(request)
  }

  #begin(message: Buffer, chunk: object): Exchange | undefined {
    const received = unlessUnknown(() => readRequest(message))
    if (received === undefined) return undefined
    const { api, version, id, clientId, request: body } = received
    const { listener, broker, topicName } = this.#host
    const holds: Promise<unknown>[] = []
    let settle: Exchange["settle"] = () => {}
    const outcome: ProxiedRequest["outcome"] = new Promise((resolve) => {
      settle = resolve
    })
    const request: ProxiedRequest = {
      api,
      version,
      clientId,
      body,
      listener,
      broker,
      topicName,
      chunk,
      outcome,
      response: undefined,
      isOpen: () => !this.#relayed.hasEnded("client"),
      lose: this.#relayed.close,
      delay: (ms) => holds.push(sleep(ms, undefined, { ref: false })),
      hold: (until) => holds.push(until),
    }
    const exchange = { id, request, fate: "the broker never gets it", holds, settle }
    this.#exchanges.add(exchange)
    return exchange
  }

  #conclude(exchange: Exchange, fate: string | undefined): void {
    exchange.settle()
    if (this.#exchanges.delete(exchange)) this.#host.conclude(exchange.request, fate)
    if (this.#exchanges.size === 0) this.#onIdle?.()
  }
}
