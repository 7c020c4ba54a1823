import type { Socket } from "node:net"
import { setImmediate as nextTurn } from "node:timers/promises"
import { type Address, type DialOptions, dial, tlsTrouble } from "./dial.ts"
import { Trouble } from "./trouble.ts"

/** A longer message is refused when its length arrives. */
const maxMessageBytes = 32 * 2 ** 20

interface Listener {
  /** If it throws, the connection closes: with that `Trouble`, or else as `garbled`. */
  readonly onMessage: (message: Buffer) => void
  /** Called once. No message follows it. */
  readonly onClose: (trouble: Trouble) => void
}

/** A connection to a server whose messages begin with their length: Kafka's and ZooKeeper's do. It trusts no byte. */
export class MessageSocket {
  readonly #socket: Socket
  readonly #listener: Listener
  #trouble: Trouble | undefined

  private constructor(socket: Socket, listener: Listener) {
    this.#socket = socket
    this.#listener = listener
    void this.#read()
  }

  /** Throws `Trouble`. */
  static async open(address: Address, listener: Listener, options: DialOptions): Promise<MessageSocket> {
    return new MessageSocket(await dial(address, options), listener)
  }

  get isOpen(): boolean {
    return this.#trouble === undefined
  }

  /** Why the connection has ended. */
  get trouble(): Trouble | undefined {
    return this.#trouble
  }

  send(message: Buffer): void {
    if (this.#socket.writable) this.#socket.write(framed(message))
  }

  close(trouble = new Trouble("closedByUs", "the client closed the connection")): void {
    if (!this.isOpen) return
    this.#trouble = trouble
    this.#socket.destroy()
    queueMicrotask(() => this.#listener.onClose(trouble))
  }

  async #read(): Promise<void> {
    try {
      for await (const message of messagesOf(this.#socket)) {
        if (!this.isOpen) return
        this.#deliver(message)
        // The client that waits for this message goes on before it gets the next one.
        await nextTurn()
      }
      this.close(new Trouble("closedByServer", "the server closed the connection"))
    } catch (error) {
      this.close(error instanceof Trouble ? error : brokenBy(error as NodeJS.ErrnoException))
    }
  }

  #deliver(message: Buffer): void {
    try {
      this.#listener.onMessage(message)
    } catch (error) {
      const reason = `the server sent a message that cannot be read: ${(error as Error).message}`
      this.close(error instanceof Trouble ? error : new Trouble("garbled", reason))
    }
  }
}

function brokenBy(error: NodeJS.ErrnoException): Trouble {
  if (error.code?.startsWith("ERR_SSL")) return tlsTrouble(error)
  return new Trouble("closedByServer", "the server closed the connection")
}

/** A message with its length before it. */
export function framed(message: Buffer): Buffer {
  const length = Buffer.alloc(4)
  length.writeInt32BE(message.length)
  return Buffer.concat([length, message])
}

/** Cuts a stream into messages. It joins chunks only when a length or a message is complete, so the time is linear. */
export class Frames {
  #chunks: Buffer[] = []
  #needed = 4
  /** The bytes that no message has taken yet. */
  size = 0
  readonly #limit: number

  constructor(limit = maxMessageBytes) {
    this.#limit = limit
  }

  add(chunk: Buffer): void {
    this.#chunks.push(chunk)
    this.size += chunk.length
  }

  /** The next message, if it is complete. Throws `Trouble`. */
  next(): Buffer | undefined {
    if (this.size < this.#needed) return undefined
    const bytes = (this.#chunks.length === 1 && this.#chunks[0]) || Buffer.concat(this.#chunks)
    const end = endOfMessage(bytes, this.#limit)
    const taken = end <= bytes.length ? end : 0
    this.size -= taken
    this.#chunks = this.size === 0 ? [] : [bytes.subarray(taken)]
    this.#needed = taken > 0 ? 4 : end
    return taken > 0 ? bytes.subarray(4, end) : undefined
  }
}

export async function* messagesOf(socket: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const frames = new Frames()
  for await (const chunk of socket) {
    frames.add(chunk)
    for (let message = frames.next(); message !== undefined; message = frames.next()) yield message
  }
  if (frames.size > 0)
    throw new Trouble("closedByServer", "the server closed the connection in the middle of a message")
}

/** How many bytes the first message needs, as far as it is known yet. */
function endOfMessage(bytes: Buffer, most: number): number {
  if (bytes.length < 4) return 4
  const length = bytes.readInt32BE()
  if (length >= 0 && length <= most) return 4 + length
  const start = bytes.toString("latin1", 0, 4)
  const isTlsAlert = bytes.readUInt16BE() === 0x1503
  if (isTlsAlert) throw new Trouble("denied", "the server speaks TLS. Set security.protocol to SSL or SASL_SSL")
  const text = /^[ -~]{4}$/.test(start) ? ` (as text: ${JSON.stringify(start)})` : ""
  const limit = length < 0 ? "" : `, above the limit of ${most / 2 ** 20} MiB`
  throw new Trouble("badLength", `the server announced a message of ${length} bytes${text}${limit}`)
}
