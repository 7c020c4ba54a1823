import { MessageSocket } from "../message-socket.ts"
import { JuteReader, JuteWriter } from "./jute.ts"
import { hex, type Operation, readAnswer, typeOf, writeOperation } from "./operations.ts"

/** Requests and messages of the connection itself, by the id in their header. */
const ids = { notification: -1, ping: -2, setWatches: -8 }
const types = { ping: 11, setWatches: 101, closeSession: -11 }

export interface WatchEvent {
  readonly event: string
  readonly path: string
}

interface Listener {
  readonly onWatch: (event: WatchEvent) => void
  readonly onDisconnect: () => void
}

const eventNames = ["None", "NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged"]

export type Success = { readonly error?: never; readonly zxid: string; readonly [field: string]: unknown }

type Answer = Success | { readonly error: string; readonly zxid?: string; readonly value?: never }

/** The watches of a session. A server forgets them with the connection, so the client knows them too. */
class Watches {
  readonly #paths = { data: new Set<string>(), exists: new Set<string>(), children: new Set<string>() }

  add(operation: Operation, answer: Answer): void {
    if (!("watch" in operation) || operation.watch !== true) return
    if (answer.error !== undefined) return
    const kind = operation.f === "children" ? "children" : answer.exists === false ? "exists" : "data"
    this.#paths[kind].add(operation.path)
  }

  /**
   * A watch fires once. False if none is left: a session that moves may get two events for a node that is gone, one for its
   * value and one for its children, and ZooKeeper's own client shows only the first.
   */
  fire({ event, path }: WatchEvent): boolean {
    const { data, exists, children } = this.#paths
    const kinds = [
      ...(event === "NodeChildrenChanged" ? [] : [data, exists]),
      ...(event === "NodeChildrenChanged" || event === "NodeDeleted" ? [children] : []),
    ]
    return kinds.filter((paths) => paths.delete(path)).length > 0
  }

  write(lastZxid: number): Buffer {
    const { data, exists, children } = this.#paths
    return new JuteWriter()
      .long(lastZxid)
      .texts([...data])
      .texts([...exists])
      .texts([...children])
      .done()
  }
}

/** A connection, and the requests on it that have no answer yet. Answers come in the order of the requests. */
interface Link {
  readonly socket: MessageSocket
  readonly waiting: ((message: Buffer | undefined) => void)[]
}

/**
 * A session that hides nothing: it repeats no request, chooses no server, and shows the zxid of each answer. No npm client
 * does this: `node-zookeeper-client` keeps zxids to itself, has no sync, and sends requests later if it is not connected.
 *
 * Like ZooKeeper's own client, it takes its watches along when it moves to another server.
 */
export class Session {
  readonly #listener: Listener
  readonly #watches = new Watches()
  #timeout: number
  #link: Link | undefined
  #id: Buffer = Buffer.alloc(8)
  #password: Buffer = Buffer.alloc(16)
  #lastZxid = 0
  #requests = 0
  #heardAt = 0

  constructor(timeout: number, listener: Listener) {
    this.#timeout = timeout
    this.#listener = listener
  }

  get id(): string {
    return hex(this.#id.readBigUInt64BE())
  }

  get isConnected(): boolean {
    return this.#link !== undefined
  }

  /** Opens the session at a server, or moves it there. Undefined if the server does not answer, or knows less than the session. */
  async connect(port: number): Promise<"connected" | "expired" | undefined> {
    this.drop()
    const waiting: Link["waiting"] = []
    const socket = await MessageSocket.open(
      { host: "127.0.0.1", port },
      {
        onMessage: (message) => this.#receive(message, waiting),
        onClose: () => {
          for (const answer of waiting.splice(0)) answer(undefined)
          if (this.#link?.waiting === waiting) this.drop()
        },
      },
      { timeout: 1000 },
    ).catch(() => undefined)
    if (socket === undefined) return undefined
    const patience = setTimeout(() => socket.close(), this.#timeout / 2)
    const request = new JuteWriter()
      .int(0)
      .long(this.#lastZxid)
      .int(this.#timeout)
      .bytes(this.#id)
      .buffer(this.#password)
    const message = await exchange({ socket, waiting }, request.bool(false).done())
    clearTimeout(patience)
    if (message === undefined) return undefined

    const from = new JuteReader(message)
    from.int() // version of the protocol
    const timeout = from.int()
    if (timeout <= 0) {
      socket.close()
      return "expired"
    }
    this.#timeout = timeout
    this.#id = Buffer.from(from.bytes(8))
    this.#password = Buffer.from(from.buffer())
    this.#link = { socket, waiting }
    this.#keepAlive(socket)
    socket.send(
      new JuteWriter().int(ids.setWatches).int(types.setWatches).bytes(this.#watches.write(this.#lastZxid)).done(),
    )
    return "connected"
  }

  async call(operation: Operation): Promise<Answer> {
    const message = await this.#request(typeOf(operation), writeOperation(operation))
    if (message === undefined) return { error: "ConnectionLoss" }
    const from = new JuteReader(message)
    from.int() // number of the request
    const zxid = from.long()
    this.#lastZxid = Math.max(this.#lastZxid, zxid)
    const code = from.int()
    const answer = { ...readAnswer(operation, code, from), zxid: hex(zxid) } as Answer
    this.#watches.add(operation, answer)
    return answer
  }

  /** Ends the session. False if nobody confirms it. */
  async close(): Promise<boolean> {
    const answer = await this.#request(types.closeSession, Buffer.alloc(0))
    const link = this.#link
    this.#link = undefined
    link?.socket.close()
    return answer !== undefined
  }

  /** Leaves the server without a word: the session lives on until it expires. */
  drop(): void {
    if (this.#link === undefined) return
    this.#link.socket.close()
    this.#link = undefined
    this.#listener.onDisconnect()
  }

  #request(type: number, body: Buffer): Promise<Buffer | undefined> {
    this.#requests += 1
    const message = new JuteWriter().int(this.#requests).int(type).bytes(body).done()
    return this.#link === undefined ? Promise.resolve(undefined) : exchange(this.#link, message)
  }

  #receive(message: Buffer, waiting: Link["waiting"]): void {
    this.#heardAt = performance.now()
    const id = message.readInt32BE(0)
    if (id === ids.notification) {
      const event = readEvent(message)
      if (this.#watches.fire(event)) this.#listener.onWatch(event)
    } else if (id !== ids.ping && id !== ids.setWatches) waiting.shift()?.(message)
  }

  /** Pings the server, and leaves it if it is silent for too long. */
  #keepAlive(socket: MessageSocket): void {
    const timer = setInterval(() => {
      if (performance.now() - this.#heardAt > (this.#timeout * 2) / 3) socket.close()
      if (socket.isOpen) socket.send(new JuteWriter().int(ids.ping).int(types.ping).done())
      else clearInterval(timer)
    }, this.#timeout / 6)
  }
}

function exchange({ socket, waiting }: Link, message: Buffer): Promise<Buffer | undefined> {
  return new Promise((resolve) => {
    waiting.push(resolve)
    socket.send(message)
  })
}

function readEvent(message: Buffer): WatchEvent {
  const headerLength = 16
  const from = new JuteReader(message.subarray(headerLength))
  const event = eventNames[from.int()] ?? "None"
  from.int() // state of the connection
  return { event, path: from.text() }
}
