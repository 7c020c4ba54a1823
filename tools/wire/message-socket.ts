/**
 * Kafka and ZooKeeper both send each message with its length, in four bytes, before it. This file has that framing, and
 * a client's connection that delivers whole messages to a listener.
 */
import type { Socket } from "node:net"
import { setImmediate as nextTurn } from "node:timers/promises"
import { ConnectionError } from "./connection-error.ts"
import { type Address, type DialOptions, dial, toTlsError } from "./dial.ts"

/** A longer message is refused when its length arrives. */
const maxMessageBytes = 32 * 2 ** 20

interface Listener {
  /** If it throws, the connection closes: with that `ConnectionError`, or else as `garbled`. */
  readonly onMessage: (message: Buffer) => void
  /** Called once. No message follows it. */
  readonly onClose: (failure: ConnectionError) => void
}

/**
 * A connection to a server that sends framed messages. A wrong length or an unreadable message closes it with an error.
 */
export class MessageSocket {
  readonly #socket: Socket
  readonly #listener: Listener
  #failure: ConnectionError | undefined

  private constructor(socket: Socket, listener: Listener) {
    this.#socket = socket
    this.#listener = listener
    void this.#read()
  }

  /** Throws `ConnectionError`. */
  static async open(address: Address, listener: Listener, options: DialOptions): Promise<MessageSocket> {
    return new MessageSocket(await dial(address, options), listener)
  }

  get isOpen(): boolean {
    return this.#failure === undefined
  }

  /** Why the connection has ended. */
  get failure(): ConnectionError | undefined {
    return this.#failure
  }

  send(message: Buffer): void {
    if (this.#socket.writable) this.#socket.write(frameMessage(message))
  }

  close(failure = new ConnectionError("closedByUs", "the client closed the connection")): void {
    if (!this.isOpen) return
    this.#failure = failure
    this.#socket.destroy()
    queueMicrotask(() => this.#listener.onClose(failure))
  }

  async #read(): Promise<void> {
    try {
      for await (const message of readMessages(this.#socket)) {
        if (!this.isOpen) return
        this.#deliver(message)
        // The client that waits for this message goes on before it gets the next one.
        await nextTurn()
      }
      this.close(new ConnectionError("closedByServer", "the server closed the connection"))
    } catch (error) {
      this.close(error instanceof ConnectionError ? error : toConnectionError(error as NodeJS.ErrnoException))
    }
  }

  #deliver(message: Buffer): void {
    try {
      this.#listener.onMessage(message)
    } catch (error) {
      const reason = `the server sent a message that cannot be read: ${(error as Error).message}`
      this.close(error instanceof ConnectionError ? error : new ConnectionError("garbled", reason))
    }
  }
}

function toConnectionError(error: NodeJS.ErrnoException): ConnectionError {
  if (error.code?.startsWith("ERR_SSL")) return toTlsError(error)
  return new ConnectionError("closedByServer", "the server closed the connection")
}

/** A message with its length before it. */
export function frameMessage(message: Buffer): Buffer {
  const length = Buffer.alloc(4)
  length.writeInt32BE(message.length)
  return Buffer.concat([length, message])
}

/** Cuts a stream into messages. It joins chunks only when a length or a message is complete, so the time is linear. */
export class FrameDecoder {
  #chunks: Buffer[] = []
  /** The bytes of the first chunk that earlier messages have taken. */
  #start = 0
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

  /** The next message, if it is complete. Throws `ConnectionError`. */
  next(): Buffer | undefined {
    if (this.size < this.#needed) return undefined
    if (this.#chunks.length > 1) this.#join()
    const bytes = this.#chunks[0] as Buffer
    const start = this.#start
    this.#needed = sizeOfMessage(bytes, start, this.#limit)
    if (this.size < this.#needed) return undefined
    const end = start + this.#needed
    this.size -= this.#needed
    this.#needed = 4
    this.#start = this.size === 0 ? 0 : end
    if (this.size === 0) this.#chunks.pop()
    return bytes.subarray(start + 4, end)
  }

  #join(): void {
    this.#chunks = [Buffer.concat(this.#chunks.map((chunk, at) => (at === 0 ? chunk.subarray(this.#start) : chunk)))]
    this.#start = 0
  }
}

export async function* readMessages(socket: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const frames = new FrameDecoder()
  for await (const chunk of socket) {
    frames.add(chunk)
    for (let message = frames.next(); message !== undefined; message = frames.next()) yield message
  }
  if (frames.size > 0)
    throw new ConnectionError("closedByServer", "the server closed the connection in the middle of a message")
}

/** The bytes of the message at a position, with its length. */
function sizeOfMessage(bytes: Buffer, at: number, most: number): number {
  const length = bytes.readInt32BE(at)
  if (length >= 0 && length <= most) return 4 + length
  const start = bytes.toString("latin1", at, at + 4)
  // A TLS record that carries an alert begins with these two bytes.
  const isTlsAlert = bytes.readUInt16BE(at) === 0x1503
  if (isTlsAlert) throw new ConnectionError("denied", "the server speaks TLS. Set security.protocol to SSL or SASL_SSL")
  const text = /^[ -~]{4}$/.test(start) ? ` (as text: ${JSON.stringify(start)})` : ""
  const limit = length < 0 ? "" : `, above the limit of ${most / 2 ** 20} MiB`
  throw new ConnectionError("badLength", `the server announced a message of ${length} bytes${text}${limit}`)
}
