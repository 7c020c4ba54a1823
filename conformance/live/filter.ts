import type { Socket } from "node:net"
import { ConnectionError } from "../../tools/wire/connection-error.ts"
import type { Address } from "../../tools/wire/dial.ts"
import type { MessageStruct } from "../../tools/wire/kafka/codec.ts"
import { KafkaConnection } from "../../tools/wire/kafka/connection.ts"
import { struct } from "../../tools/wire/kafka/fields.ts"
import { type Api, apis, namedVersions } from "../../tools/wire/kafka/messages.ts"
import { type ReceivedRequest, readRequest, writeResponse } from "../../tools/wire/kafka/server-side.ts"
import { listen, type TcpListener } from "../../tools/wire/listen.ts"
import { readMessages } from "../../tools/wire/message-socket.ts"
import type { FilterHook, FilterHooks, InterceptedRequest } from "./server-mutant.ts"

const timeout = 60_000

/** Only these have versions with both the name and the id of a topic, and Kafka refuses a request that gives both. */
const namesOrIds: readonly Api[] = ["Metadata", "DeleteTopics"]

/** A server on loopback that stands in for one real broker, and lets hooks change what passes. */
export class BrokerFilter {
  /** Errors that hooks have thrown. */
  readonly errors: unknown[] = []
  readonly #broker: Address
  readonly #hooks: FilterHooks
  readonly #connections = new Set<KafkaConnection>()
  readonly #topicNames = new Map<unknown, unknown>()
  #listener: TcpListener | undefined

  private constructor(broker: Address, hooks: FilterHooks) {
    this.#broker = broker
    this.#hooks = hooks
  }

  static async start(broker: Address, hooks: FilterHooks): Promise<BrokerFilter> {
    const filter = new BrokerFilter(broker, hooks)
    filter.#listener = await listen((socket) => void filter.#serve(socket))
    return filter
  }

  get url(): string {
    return `kafka://127.0.0.1:${this.#port}`
  }

  close(): void {
    this.#listener?.close()
    for (const connection of this.#connections) connection.close()
  }

  get #port(): number {
    return this.#listener?.address.port ?? 0
  }

  /** Like a broker, it handles the requests of a connection one after the other. */
  async #serve(socket: Socket): Promise<void> {
    let broker: KafkaConnection | undefined
    try {
      broker = await KafkaConnection.open(this.#broker, { timeout })
      this.#connections.add(broker)
      for await (const message of readMessages(socket)) await this.#handle(readRequest(message), socket, broker)
    } catch (error) {
      if (!(error instanceof ConnectionError) && error !== socket.errored && !isPrematureClose(error))
        this.errors.push(error)
    } finally {
      broker?.close()
      socket.destroy()
    }
  }

  async #handle(received: ReceivedRequest, socket: Socket, broker: KafkaConnection): Promise<void> {
    const { api, version, request } = received
    if (!namesOrIds.includes(api)) this.#complete(request)
    const passing = {
      version,
      request,
      socket,
      forward: () => this.#send(broker, api, request, version),
      ask: (other: Api, given: MessageStruct) =>
        this.#send(broker, other, given, broker.versionOf(other, namedVersions[other])),
      bytesOf: (response: MessageStruct) => writeResponse(received, response),
    }
    const hadNoAcks = request.acks === 0
    const hook = this.#hooks[api] as FilterHook<Api> | undefined
    const reply = await (hook === undefined ? passing.forward() : hook(passing as unknown as InterceptedRequest<Api>))
    if (reply === "close") socket.destroy()
    else if (Buffer.isBuffer(reply)) socket.write(reply)
    else if (reply !== "silence" && !(hadNoAcks && request.acks === 0))
      socket.write(passing.bytesOf(reply as MessageStruct))
  }

  async #send(
    broker: KafkaConnection,
    api: Api,
    request: MessageStruct,
    version: number | undefined,
  ): Promise<MessageStruct> {
    if (request.acks === 0 && broker.sendOnly(api, request, { version })) return struct(apis[api].response).fallback
    const response = await broker.call(api, request, { version })
    if (typeof response === "string") throw broker.failure ?? new Error(`${api}: ${response}`)
    this.#complete(response)
    return response
  }

  /** Puts the filter's address in place of the broker's, and gives each topic that has only an id its name. */
  #complete(value: unknown): void {
    if (typeof value !== "object" || value === null || Buffer.isBuffer(value)) return
    const fields = value as { [name: string]: unknown }
    if (fields.port === this.#broker.port) fields.port = this.#port
    if (typeof fields.topicId === "string" && /[^0-]/.test(fields.topicId)) {
      const key = "topic" in fields ? "topic" : "name"
      if (fields[key]) this.#topicNames.set(fields.topicId, fields[key])
      else if (fields[key] === "") fields[key] = this.#topicNames.get(fields.topicId) ?? ""
    }
    for (const inner of Object.values(fields)) this.#complete(inner)
  }
}

const isPrematureClose = (error: unknown): boolean =>
  (error as NodeJS.ErrnoException).code === "ERR_STREAM_PREMATURE_CLOSE"
