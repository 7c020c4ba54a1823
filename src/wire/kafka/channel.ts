import type { Address, DialOptions } from "../dial.ts"
import { MessageSocket } from "../message-socket.ts"
import { inSeconds, Trouble } from "../trouble.ts"
import { type Answers, type Api, type Requests, readAnswer, writeRequest } from "./messages.ts"

/** A request that has left. */
interface Sent {
  /** A bare SASL token has none. */
  readonly id?: number
  readonly name: string
  /** Missing if no response may come. */
  readonly receive?: (bytes: Buffer) => void
  readonly fail?: (trouble: Trouble) => void
}

/** Matches the responses of one socket with their requests. It closes the socket at the first message that does not fit. */
export class Channel {
  readonly socket: MessageSocket
  readonly #sent: Sent[]
  #count = 0

  private constructor(socket: MessageSocket, sent: Sent[]) {
    this.socket = socket
    this.#sent = sent
  }

  /** Throws `Trouble`. */
  static async open(address: Address, options: DialOptions): Promise<Channel> {
    const sent: Sent[] = []
    const listener = {
      onMessage: (message: Buffer) => receive(sent, message),
      onClose: (trouble: Trouble) => {
        for (const { fail } of sent.splice(0)) fail?.(trouble)
      },
    }
    return new Channel(await MessageSocket.open(address, listener, options), sent)
  }

  /** Throws `Trouble`. With a timeout of 0, the connection is cut as soon as the request has left. */
  ask<A extends Api>(
    api: A,
    version: number,
    request: Requests[A],
    timeout: number,
    onSurplus: (count: number) => void = () => {},
  ): Promise<Answers[A]> {
    const id = ++this.#count
    const read = (bytes: Buffer): Answers[A] => readAnswer(api, version, bytes, onSurplus)
    return this.#exchange({ id, name: `${api} v${version}` }, writeRequest(api, version, id, request), read, timeout)
  }

  /** After SaslHandshake v0, the tokens of both sides have no header. */
  askBare(token: Buffer, timeout: number): Promise<Buffer> {
    return this.#exchange({ name: "a SASL token" }, token, (bytes) => bytes, timeout)
  }

  sendOnly<A extends Api>(api: A, version: number, request: Requests[A]): void {
    const id = ++this.#count
    this.socket.send(writeRequest(api, version, id, request))
    this.#sent.push({ id, name: `${api} v${version}` })
  }

  #exchange<Answer>(sent: Sent, message: Buffer, read: (bytes: Buffer) => Answer, timeout: number): Promise<Answer> {
    const { socket } = this
    if (socket.trouble !== undefined) return Promise.reject(socket.trouble)
    const giveUp = (): void => socket.close(new Trouble("timedOut", `no response within ${inSeconds(timeout)}`))
    const timer = setTimeout(giveUp, timeout)
    return new Promise<Answer>((resolve, fail) => {
      this.#sent.push({ ...sent, receive: (bytes) => resolve(read(bytes)), fail })
      socket.send(message)
      if (timeout === 0) giveUp()
    }).finally(() => clearTimeout(timer))
  }
}

/** A broker responds in the order of the requests. */
function receive(sent: Sent[], message: Buffer): void {
  const isBare = sent[0] !== undefined && sent[0].id === undefined
  if (!isBare && message.length < 4) throw new Trouble("garbled", "the server sent a response without a correlation id")
  const id = isBare ? undefined : message.readInt32BE()
  const request = sent.find((one) => one.id === id)
  if (request === undefined)
    throw new Trouble(
      "unasked",
      `the server sent a response with the correlation id ${id}, which matches no in-flight request`,
    )
  if (request.receive === undefined)
    throw new Trouble("answeredSendOnly", `the server responded to a ${request.name} that must get no response`)
  const next = sent.find((one) => one.receive !== undefined) ?? request
  if (next !== request)
    throw new Trouble("outOfOrder", `the server responded to ${request.name} before the earlier ${next.name}`)
  request.receive(isBare ? message : message.subarray(4))
  sent.splice(0, sent.indexOf(request) + 1)
}
