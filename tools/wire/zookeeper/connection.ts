import { ConnectionError, formatAsSeconds } from "../connection-error.ts"
import type { Address, DialOptions } from "../dial.ts"
import { MessageSocket } from "../message-socket.ts"
import { JuteReader, JuteWriter } from "./jute.ts"
import { ids, requests, type ZooKeeperWireReply, type ZooKeeperWireRequest } from "./requests.ts"

/** Several pings fit into a session timeout, so that a late one does no harm. The minimum prevents a flood. */
const pingIntervalMs = (sessionMs: number): number => Math.max(50, sessionMs / 6)

/** The fields that a ConnectRequest and its ConnectResponse share. A client sends them again to resume its session. */
export interface SessionCredentials {
  /** 0 for a new session. */
  readonly id: bigint
  readonly password: Buffer
  /** The milliseconds of silence after which the session expires. */
  readonly timeout: number
}

export const newSessionCredentials = (timeout: number): SessionCredentials => ({
  id: 0n,
  password: Buffer.alloc(16),
  timeout,
})

export interface WireWatchEvent {
  readonly event: string
  readonly path: string
}

export interface ZooKeeperConnectionListener {
  readonly onWatch?: (event: WireWatchEvent) => void
  readonly onClose?: () => void
}

/** The types of watch events, indexed by their numbers on the wire. */
export const eventNames = ["None", "NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged"]

/** A request that has no response yet. The handshake has no id. */
interface InFlightRequest {
  readonly id?: number
  readonly receive: (from: JuteReader) => void
  readonly fail: (failure: ConnectionError) => void
}

/**
 * One connection to one server. It hands on every event, and closes at the first response that is late or does not fit.
 * Its methods throw `ConnectionError`.
 */
export class ZooKeeperConnection {
  readonly #socket: MessageSocket
  readonly #sent: InFlightRequest[]
  readonly #timeLimit: number
  #count = 0
  #pings: NodeJS.Timeout | undefined

  private constructor(socket: MessageSocket, sent: InFlightRequest[], timeLimit: number) {
    this.#socket = socket
    this.#sent = sent
    this.#timeLimit = timeLimit
  }

  /** The timeout of `options` limits the connecting, and then the wait for each response. */
  static async open(
    address: Address,
    options: DialOptions,
    listener: ZooKeeperConnectionListener = {},
  ): Promise<ZooKeeperConnection> {
    const sent: InFlightRequest[] = []
    const onMessage = (message: Buffer): void => receive(sent, new JuteReader(message), listener)
    const onClose = (failure: ConnectionError): void => {
      clearInterval(connection.#pings)
      for (const { fail } of sent.splice(0)) fail(failure)
      listener.onClose?.()
    }
    const socket = await MessageSocket.open(address, { onMessage, onClose }, options)
    const connection = new ZooKeeperConnection(socket, sent, options.timeout)
    return connection
  }

  get isOpen(): boolean {
    return this.#socket.isOpen
  }

  /** Opens or resumes a session, and keeps it alive. A server that has not reached `lastZxid` closes the connection. */
  async handshake(
    { id, password, timeout }: SessionCredentials,
    lastZxid = 0,
  ): Promise<SessionCredentials | "expired"> {
    // A ConnectRequest begins with the protocol version, 0, and ends with the flag that allows a read-only server.
    const request = new JuteWriter().int(0).long(lastZxid).int(timeout).bigint(id).buffer(password).bool(false)
    const granted = await this.#exchange({}, request.done(), readConnectResponse)
    if (granted.timeout <= 0) {
      this.close()
      return "expired"
    }
    // A ping that fails closes the connection, and the next request reports that.
    const ping = (): void => {
      this.send(requests.ping).catch(() => {})
    }
    if (this.isOpen) this.#pings = setInterval(ping, pingIntervalMs(granted.timeout))
    return granted
  }

  send({ id = ++this.#count, type, body, read }: ZooKeeperWireRequest): Promise<ZooKeeperWireReply> {
    const message = new JuteWriter().int(id).int(type).bytes(body).done()
    return this.#exchange({ id }, message, (from) => ({ zxid: from.long(), ...read(from.int(), from) }))
  }

  close(): void {
    this.#socket.close()
  }

  #exchange<Response>(
    sent: Pick<InFlightRequest, "id">,
    message: Buffer,
    read: (from: JuteReader) => Response,
  ): Promise<Response> {
    const socket = this.#socket
    if (socket.failure !== undefined) return Promise.reject(socket.failure)
    const giveUp = (): void =>
      socket.close(new ConnectionError("timedOut", `no response within ${formatAsSeconds(this.#timeLimit)}`))
    const timer = setTimeout(giveUp, this.#timeLimit)
    return new Promise<Response>((resolve, fail) => {
      this.#sent.push({ ...sent, receive: (from) => resolve(read(from)), fail })
      socket.send(message)
    }).finally(() => clearTimeout(timer))
  }
}

/** Responses come in the order of the requests. Those with a fixed id, which is negative, may come at any time. */
function receive(sent: InFlightRequest[], from: JuteReader, { onWatch }: ZooKeeperConnectionListener): void {
  const isHandshake = sent[0] !== undefined && sent[0].id === undefined
  const id = isHandshake ? undefined : from.int()
  if (id === ids.event) {
    onWatch?.(readEvent(from))
    return
  }
  const request = sent.find((one) => one.id === id)
  if (request === undefined)
    throw new ConnectionError(
      "unasked",
      `the server sent a response with the xid ${id}, which matches no in-flight request`,
    )
  if (sent.some(({ id: other = 0 }) => other > 0 && other < (id ?? 0)))
    throw new ConnectionError("outOfOrder", "the server responded to a request before an earlier one")
  request.receive(from)
  sent.splice(sent.indexOf(request), 1)
}

export function readConnectResponse(from: JuteReader): SessionCredentials {
  const protocol = from.int()
  if (protocol !== 0) throw new ConnectionError("garbled", "the server does not speak ZooKeeper's protocol")
  return { timeout: from.int(), id: from.bigint(), password: Buffer.from(from.buffer() ?? []) }
}

function readEvent(from: JuteReader): WireWatchEvent {
  from.bytes(12) // a zxid and an error
  const type = from.int()
  from.int() // the state of the connection
  return { event: eventNames[type] ?? `Event${type}`, path: from.text() }
}
