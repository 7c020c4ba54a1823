import { connect, type Socket } from "node:net"
import { type Listener, listen } from "../../src/wire/listen.ts"

/** Stands before a controller on the loopback interface, so that a run can cut one server off from it. */
export class Relay {
  /** Each open connection, with the server that opened it. */
  readonly #callers = new Map<Socket, number>()
  readonly #cutOff = new Set<number>()
  #listener: Listener | undefined
  #target = 0

  static async open(): Promise<Relay> {
    const relay = new Relay()
    relay.#listener = await listen((caller) => relay.#join(caller))
    return relay
  }

  /** Returns the port that leads to the given one from now on. */
  to(port: number): number {
    this.#target = port
    return this.#listener?.address.port ?? 0
  }

  /** Closes the connections of a server, and all that it opens later. */
  cut(server: number): void {
    this.#cutOff.add(server)
    for (const [caller, sender] of this.#callers) if (sender === server) caller.destroy()
  }

  close(): void {
    this.#listener?.close()
  }

  #join(caller: Socket): void {
    const controller = connect(this.#target, "127.0.0.1")
    const close = (): void => {
      this.#callers.delete(caller)
      caller.destroy()
      controller.destroy()
    }
    for (const end of [caller, controller]) end.on("error", close).on("close", close)
    let head = Buffer.alloc(0)
    const identify = (chunk: Buffer): void => {
      head = Buffer.concat([head, chunk])
      const sender = senderOf(head)
      if (sender === undefined) return
      caller.off("data", identify)
      this.#callers.set(caller, sender)
      if (this.#cutOff.has(sender)) close()
      else {
        controller.write(head)
        caller.pipe(controller).pipe(caller)
      }
    }
    caller.on("data", identify)
  }
}

/** Where the client id begins in a request. The two bytes before it are its length. */
const clientIdAt = 14

/** The client id of a server ends with its node id. Undefined if it has not arrived in full. */
function senderOf(head: Buffer): number | undefined {
  const end = head.length < clientIdAt ? Number.POSITIVE_INFINITY : clientIdAt + head.readInt16BE(clientIdAt - 2)
  return head.length < end ? undefined : Number(/\d+$/.exec(head.toString("utf8", clientIdAt, end)))
}
