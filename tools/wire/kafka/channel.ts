import { ConnectionError, formatAsSeconds } from "../connection-error.ts"
import type { Address, DialOptions } from "../dial.ts"
import { MessageSocket } from "../message-socket.ts"
import { type Api, type KafkaRequests, type KafkaResponses, readResponse, writeRequest } from "./messages.ts"

/** A request that has left. */
interface InFlightRequest {
  /** A bare SASL token has none. */
  readonly id?: number
  readonly name: string
  /** Missing if no response may come. */
  readonly receive?: (bytes: Buffer) => void
  readonly fail?: (failure: ConnectionError) => void
}

/** Matches the responses of one socket with their requests. It closes the socket at the first message that does not fit. */
export class KafkaChannel {
  readonly socket: MessageSocket
  readonly #sent: InFlightRequest[]
  #count = 0

  private constructor(socket: MessageSocket, sent: InFlightRequest[]) {
    this.socket = socket
    this.#sent = sent
  }

  /** Throws `ConnectionError`. */
  static async open(address: Address, options: DialOptions): Promise<KafkaChannel> {
    const sent: InFlightRequest[] = []
    const listener = {
      onMessage: (message: Buffer) => receive(sent, message),
      onClose: (failure: ConnectionError) => {
        for (const { fail } of sent.splice(0)) fail?.(failure)
      },
    }
    return new KafkaChannel(await MessageSocket.open(address, listener, options), sent)
  }

  /** Throws `ConnectionError`. With a timeout of 0, the connection is cut as soon as the request has left. */
  ask<A extends Api>(
    api: A,
    version: number,
    request: KafkaRequests[A],
    timeout: number,
    onSurplus: (count: number) => void = () => {},
  ): Promise<KafkaResponses[A]> {
    const id = ++this.#count
    const read = (bytes: Buffer): KafkaResponses[A] => readResponse(api, version, bytes, onSurplus)
    return this.#exchange({ id, name: `${api} v${version}` }, writeRequest(api, version, id, request), read, timeout)
  }

  /** After SaslHandshake v0, the tokens of both sides have no header. */
  askBare(token: Buffer, timeout: number): Promise<Buffer> {
    return this.#exchange({ name: "a SASL token" }, token, (bytes) => bytes, timeout)
  }

  sendOnly<A extends Api>(api: A, version: number, request: KafkaRequests[A]): void {
    const id = ++this.#count
    this.socket.send(writeRequest(api, version, id, request))
    this.#sent.push({ id, name: `${api} v${version}` })
  }

  #exchange<Response>(
    sent: InFlightRequest,
    message: Buffer,
    read: (bytes: Buffer) => Response,
    timeout: number,
  ): Promise<Response> {
    const { socket } = this
    if (socket.failure !== undefined) return Promise.reject(socket.failure)
    const giveUp = (): void =>
      socket.close(new ConnectionError("timedOut", `no response within ${formatAsSeconds(timeout)}`))
    const timer = setTimeout(giveUp, timeout)
    return new Promise<Response>((resolve, fail) => {
      this.#sent.push({ ...sent, receive: (bytes) => resolve(read(bytes)), fail })
      socket.send(message)
      if (timeout === 0) giveUp()
    }).finally(() => clearTimeout(timer))
  }
}

/** A broker responds in the order of the requests. */
function receive(sent: InFlightRequest[], message: Buffer): void {
  const isBare = sent[0] !== undefined && sent[0].id === undefined
  if (!isBare && message.length < 4)
    throw new ConnectionError("garbled", "the server sent a response without a correlation id")
  const id = isBare ? undefined : message.readInt32BE()
  const request = sent.find((one) => one.id === id)
  if (request === undefined)
    throw new ConnectionError(
      "unasked",
      `the server sent a response with the correlation id ${id}, which matches no in-flight request`,
    )
  if (request.receive === undefined)
    throw new ConnectionError("answeredSendOnly", `the server responded to a ${request.name} that must get no response`)
  const next = sent.find((one) => one.receive !== undefined) ?? request
  if (next !== request)
    throw new ConnectionError("outOfOrder", `the server responded to ${request.name} before the earlier ${next.name}`)
  request.receive(isBare ? message : message.subarray(4))
  // This also removes the earlier requests that expect no response, because none can come for them now.
  sent.splice(0, sent.indexOf(request) + 1)
}
