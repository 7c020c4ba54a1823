import { once } from "node:events"
import { type AddressInfo, createServer, type Socket } from "node:net"
import type { Address } from "./dial.ts"

export interface TcpListener {
  readonly address: Address
  /** Closes the port and all its connections. */
  close(): Promise<void>
}

/** Accepts connections, by default on a free port of the loopback interface. A connection that breaks only ends itself. */
export async function listen(
  serve: (socket: Socket) => void,
  { host = "127.0.0.1", port = 0 }: Partial<Address> = {},
): Promise<TcpListener> {
  const sockets = new Set<Socket>()
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket)
    serve(socket.on("error", () => {}).on("close", () => sockets.delete(socket)))
  })
  await once(server.listen(port, host), "listening")
  return {
    address: { host, port: (server.address() as AddressInfo).port },
    async close() {
      const closed = [...sockets].map((socket) => new Promise((resolve) => socket.destroy().once("close", resolve)))
      await Promise.all([...closed, new Promise((resolve) => server.close(resolve))])
    },
  }
}
