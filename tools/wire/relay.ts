/**
 * A TCP proxy on the loopback interface, for putting faults between a client and a server. It can pause all connections
 * or a single one, close a connection, and pass each chunk through an interceptor that may delay or change it. A pause
 * loses no bytes: they are forwarded in order when it ends.
 */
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
  /** Like `TcpRelay.pause`, for this connection only. */
  pause(): void
  resume(): void
}

/** Sees each chunk, and returns the bytes to forward. While it waits, later chunks from the same side wait too. */
export type RelayInterceptor = (bytes: Buffer, sender: RelaySide) => Buffer | Promise<Buffer>

export interface RelayOptions {
  /** A function is called for each connection, so the relay can start before its server has a port. */
  readonly target: Address | (() => Address)
  /** By default, a free one. */
  readonly port?: number
  /** For how long to dial again if the server refuses a connection. By default, the client's side closes at once. */
  readonly retryMs?: number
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

/** Short beside any timeout of a server. */
const retryPauseMs = 50

/** Runs actions at once, or in order after a pause. */
class PausableQueue {
  readonly #pending: (() => void)[] = []
  #isPaused = false

  run(action: () => void): void {
    if (this.#isPaused) this.#pending.push(action)
    else action()
  }

  pause(): void {
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    for (const action of this.#pending.splice(0)) action()
  }
}

/** Forwards TCP connections from a loopback port to a server. If one side stops sending, the other side can still respond. */
export async function startRelay({
  target,
  port = 0,
  retryMs = 0,
  intercept,
  onError = () => {},
}: RelayOptions): Promise<TcpRelay> {
  const servers = new Set<Socket>()
  const relayQueue = new PausableQueue()

  function accept(client: Socket, retries = retryMs / retryPauseMs): void {
    if (client.destroyed) return
    const address = typeof target === "function" ? target() : target
    const server = connect({ host: address.host, port: address.port, noDelay: true, allowHalfOpen: true })
    servers.add(server)
    server.on("error", onError).on("close", () => servers.delete(server))
    client.allowHalfOpen = true
    if (retries <= 0) {
      join(client, server)
      return
    }
    const retry = () => setTimeout(accept, retryPauseMs, client, retries - 1)
    server.once("error", retry).once("connect", () => {
      server.off("error", retry)
      if (client.destroyed) server.destroy()
      else join(client, server)
    })
  }

  function join(client: Socket, server: Socket): void {
    const queue = new PausableQueue()
    // An action waits while its connection is paused, and then while the whole relay is.
    const deliver = (action: () => void) => queue.run(() => relayQueue.run(action))
    const sockets = { client, server }
    const connection: RelayConnection = {
      hasEnded: (side) => sockets[side].readableEnded || sockets[side].destroyed,
      close() {
        client.destroy()
        server.destroy()
      },
      pause: () => queue.pause(),
      resume: () => queue.resume(),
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
    pause: () => relayQueue.pause(),
    resume: () => relayQueue.resume(),
    close() {
      for (const server of servers) server.destroy()
      return listener.close()
    },
  }
}
