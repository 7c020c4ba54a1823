import { once } from "node:events"
import { type AddressInfo, createServer, type Socket } from "node:net"
import type { Address } from "./dial.ts"

export interface Listener {
  readonly address: Address
  /** Closes the port and all its connections. */
  close(): void
}

/** Accepts connections on a free port of the loopback interface. A connection that breaks only ends itself. */
export async function listen(serve: (socket: Socket) => void): Promise<Listener> {
  const sockets = new Set<Socket>()
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket)
    serve(socket.on("error", () => {}).on("close", () => sockets.delete(socket)))
  })
  await once(server.listen(0, "127.0.0.1"), "listening")
  return {
    address: { host: "127.0.0.1", port: (server.address() as AddressInfo).port },
    close() {
      server.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}
