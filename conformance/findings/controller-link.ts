import { type RelayConnection, type RelayInterceptor, startRelay } from "../../tools/wire/relay.ts"

/** A relay in front of a controller, so that a run can partition one server from it. */
export interface ControllerLink {
  /** Sets the controller's port, and returns the port of the relay. */
  forwardTo(port: number): number
  /** Closes the connections of a server, and all that it opens later. */
  cut(server: number): void
  close(): Promise<void>
}

export async function openControllerLink(): Promise<ControllerLink> {
  const senders = new Map<RelayConnection, number>()
  const partitioned = new Set<number>()
  let controllerPort = 0

  function intercept(connection: RelayConnection): RelayInterceptor {
    let head = Buffer.alloc(0)
    return (bytes, side) => {
      if (side === "server" || senders.has(connection)) return bytes
      head = Buffer.concat([head, bytes])
      const sender = readSender(head)
      if (sender === undefined) return bytes
      senders.set(connection, sender)
      if (partitioned.has(sender)) connection.close()
      return bytes
    }
  }

  const relay = await startRelay({ target: () => ({ host: "127.0.0.1", port: controllerPort }), intercept })
  return {
    forwardTo(port) {
      controllerPort = port
      return relay.address.port
    },
    cut(server) {
      partitioned.add(server)
      for (const [connection, sender] of senders) if (sender === server) connection.close()
    },
    close: relay.close,
  }
}

/** Where the client id begins in a request. The two bytes before it are its length. */
const clientIdAt = 14

/** The client id of a server ends with its node id. Undefined if it has not arrived in full. */
function readSender(head: Buffer): number | undefined {
  if (head.length < clientIdAt) return undefined
  const end = clientIdAt + head.readInt16BE(clientIdAt - 2)
  return head.length < end ? undefined : Number(/\d+$/.exec(head.toString("utf8", clientIdAt, end)))
}
