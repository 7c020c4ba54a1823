import { connect, type Socket } from "node:net"
import { Transform } from "node:stream"
import type { Address } from "./dial.ts"
import { listen, type TcpListener } from "./listen.ts"

export type RelaySide = "client" | "server"

export interface RelayConnection {
  /** Whether this side has stopped sending. TCP does not tell a half-close from the end of a process. */
  hasEnded(side: RelaySide): boolean
  /** Closes both sides, which loses the bytes in flight. */
  close(): void
}

/** Sees each chunk, and returns the bytes to forward. While it waits, later chunks from the same side wait too. */
export type RelayInterceptor = (bytes: Buffer, sender: RelaySide) => Buffer | Promise<Buffer>

export interface RelayOptions {
  /** A function is called for each connection, so the relay can start before its server has a port. */
  readonly target: Address | (() => Address)
  /** By default, a free one. */
  readonly port?: number
  /** Called once for each connection. */
  intercept?(connection: RelayConnection): RelayInterceptor
  /** Gets the errors of the server's side and of interceptors. Each one closes its connection. */
  onError?(error: Error): void
}

export interface TcpRelay extends TcpListener {
  /** Like a network partition: nothing passes until `resume`, not even the end of a connection. New connections are accepted. */
  pause(): void
  resume(): void
}

/** Forwards TCP connections from a loopback port to a server. If one side stops sending, the other side can still respond. */
export async function startRelay({ target, port = 0, intercept, onError = () => {} }: RelayOptions): Promise<TcpRelay> {
  const servers = new Set<Socket>()
  const pending: (() => void)[] = []
  let isPaused = false

  function deliver(action: () => void): void {
    if (isPaused) pending.push(action)
    else action()
  }

  function accept(client: Socket): void {
    const address = typeof target === "function" ? target() : target
    const server = connect({ host: address.host, port: address.port, noDelay: true, allowHalfOpen: true })
    servers.add(server)
    server.on("error", onError).on("close", () => servers.delete(server))
    client.allowHalfOpen = true

    const sockets = { client, server }
    const connection: RelayConnection = {
      hasEnded: (side) => sockets[side].readableEnded || sockets[side].destroyed,
      close() {
        client.destroy()
        server.destroy()
      },
    }
    const interceptor = intercept?.(connection)

    function forward(sender: RelaySide, to: Socket): void {
      const from = sockets[sender]
      const gate = new Transform({
        async transform(bytes: Buffer, _encoding, done) {
          try {
            const forwarded = interceptor ? await interceptor(bytes, sender) : bytes
            deliver(() => done(null, forwarded))
          } catch (error) {
            connection.close()
            onError(error as Error)
          }
        },
        flush: (done) => deliver(done),
      })
      // After a clean close, the other side must still get the bytes in flight.
      from.on("close", (hadError) => {
        if (hadError || !from.readableEnded) deliver(connection.close)
      })
      from.pipe(gate).pipe(to)
    }
    forward("client", server)
    forward("server", client)
  }

  const listener = await listen(accept, { port })
  return {
    address: listener.address,
    pause() {
      isPaused = true
    },
    resume() {
      isPaused = false
      for (const action of pending.splice(0)) action()
    },
    close() {
      for (const server of servers) server.destroy()
      return listener.close()
    },
  }
}
