import { connect, type Socket } from "node:net"
import { setImmediate as nextTurn } from "node:timers/promises"

interface Listener {
  readonly onMessage: (message: Buffer) => void
  readonly onClose: () => void
}

/** A connection to a server whose messages begin with their length: Kafka's and ZooKeeper's do. */
export class MessageSocket {
  readonly #socket: Socket

  private constructor(socket: Socket) {
    this.#socket = socket
  }

  /** Undefined if nobody answers. */
  static open(port: number, listener: Listener, host = "127.0.0.1"): Promise<MessageSocket | undefined> {
    return new Promise((resolve) => {
      const socket = connect({ port, host, noDelay: true, timeout: 1000 })
      const giveUp = () => {
        socket.destroy()
        resolve(undefined)
      }
      socket.once("timeout", giveUp)
      socket.once("error", giveUp)
      socket.once("connect", () => {
        socket.off("timeout", giveUp)
        socket.setTimeout(0)
        resolve(new MessageSocket(socket))
        void read(socket, listener)
      })
    })
  }

  get isOpen(): boolean {
    return this.#socket.writable
  }

  send(message: Buffer): void {
    const length = Buffer.alloc(4)
    length.writeInt32BE(message.length)
    this.#socket.write(Buffer.concat([length, message]))
  }

  close(): void {
    this.#socket.destroy()
  }
}

async function read(socket: Socket, { onMessage, onClose }: Listener): Promise<void> {
  let received = Buffer.alloc(0)
  try {
    for await (const bytes of socket) {
      received = Buffer.concat([received, bytes])
      while (received.length >= 4 && received.length >= 4 + received.readInt32BE(0)) {
        const end = 4 + received.readInt32BE(0)
        onMessage(received.subarray(4, end))
        received = received.subarray(end)
        // The client that waits for this message goes on before it gets the next one.
        await nextTurn()
      }
    }
  } catch {
    // A connection that breaks is a closed one.
  }
  onClose()
}
