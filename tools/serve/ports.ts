// Handles the client connections of all brokers: it decodes each request, passes it to its handler, and writes the
// response.

import type { Socket } from "node:net"
import { TLSSocket } from "node:tls"
import type { BrokerId } from "../../src/model/broker/ids.ts"
import { DecodeError } from "../wire/decode-error.ts"
import type { Api } from "../wire/kafka/messages.ts"
import { readRequest, writeResponse } from "../wire/kafka/server-side.ts"
import { FrameDecoder, frameMessage } from "../wire/message-socket.ts"
import type { BrokerRequestContext, ServedApi } from "./api.ts"
import { offeredApis } from "./apis/index.ts"
import { BrokerExchange, type WatchedRequest } from "./exchange.ts"
import { RequestWatchers } from "./faults/watchers.ts"
import { RequestIntake } from "./intake.ts"
import { SaslLogin } from "./login.ts"
import type { ListenerSecurity } from "./security.ts"
import type { ClusterServer } from "./server.ts"

/** A listener, as its connections need it. */
interface Endpoint extends ListenerSecurity, Pick<BrokerRequestContext, "addresses"> {
  readonly name: string
}

interface ClientConnection extends Pick<BrokerRequestContext, "addresses" | "broker" | "clientHost" | "isOpen"> {
  readonly socket: Socket
  readonly listener: string
  readonly frames: FrameDecoder
  /** Until the client has authenticated. */
  login: SaslLogin | undefined
  lose(): void
}

/** The connections to the ports of all listeners. */
export class BrokerPorts {
  readonly offered: ReadonlyMap<Api, ServedApi>
  readonly watchers: RequestWatchers<WatchedRequest>
  readonly #server: ClusterServer
  readonly #connections = new Set<ClientConnection>()
  readonly #intake: RequestIntake

  constructor(server: ClusterServer) {
    this.#server = server
    this.offered = offeredApis(server.plan)
    this.watchers = new RequestWatchers(server)
    this.#intake = new RequestIntake(server, "32 MiB")
  }

  /** Ends the connections to brokers that have stopped, or that clients cannot reach. */
  dropUnreachable(): void {
    for (const { broker, lose } of this.#connections) if (!this.#server.driver.isReachable(broker)) lose()
  }

  /** A broker that is down resets each connection at once. */
  accept({ name, addresses, tls, mechanisms }: Endpoint, broker: BrokerId, plain: Socket): void {
    const isFull =
      [...this.#connections].filter((one) => one.broker === broker).length >= this.#server.number("max.connections")
    if (isFull) this.#server.warn(`Broker ${broker} has reached max.connections, and closes new connections.`)
    if (isFull || !this.#server.driver.isReachable(broker)) {
      plain.resetAndDestroy()
      return
    }
    const socket = tls ? new TLSSocket(plain, { isServer: true, secureContext: tls }) : plain
    this.#read({
      socket,
      broker,
      addresses,
      listener: name,
      clientHost: `/${plain.remoteAddress}`,
      frames: new FrameDecoder(),
      login: mechanisms && new SaslLogin(mechanisms),
      isOpen: () => !socket.destroyed,
      lose: () => socket.destroy(),
    })
  }

  #read(connection: ClientConnection): void {
    const { socket, frames } = connection
    this.#connections.add(connection)
    socket.on("error", ({ code }: NodeJS.ErrnoException) => {
      if (code?.startsWith("ERR_SSL"))
        this.#refuse(connection, `TLS failed with ${code}. Check the client's security.protocol and CA`)
    })
    socket.on("close", () => this.#connections.delete(connection))
    this.#intake.read({
      socket,
      frames,
      handle: (message) =>
        connection.login ? this.#logIn(connection, connection.login, message) : this.#respond(connection, message),
      refuse: (reason) => this.#refuse(connection, reason),
    })
  }

  #refuse({ broker, socket }: ClientConnection, reason: string, how: "destroy" | "destroySoon" = "destroy"): void {
    this.#server.warn(`Broker ${broker} closed a connection: ${reason}.`)
    socket[how]()
  }

  async #logIn(connection: ClientConnection, login: SaslLogin, message: Buffer): Promise<void> {
    if (login.failure) return
    if (login.isBare) {
      const token = login.reply(message)
      if (token) connection.socket.write(frameMessage(token))
    } else await this.#respond(connection, message)
    if (login.isDone) connection.login = undefined
    if (login.failure) this.#refuse(connection, login.failure, "destroySoon")
  }

  async #respond(connection: ClientConnection, message: Buffer): Promise<void> {
    const { socket, broker, addresses, clientHost, isOpen, frames, login } = connection
    const received = readRequest(message)
    const { api, version, clientId } = received
    const served = this.offered.get(api)
    if (served === undefined) throw new DecodeError(`${api} is not served`)
    // The handler of ApiVersions rejects a wrong version itself, with a response that lists the right ones.
    if (api !== "ApiVersions" && (version < served.versions[0] || version > served.versions[1]))
      throw new DecodeError(`${api} is not served in version ${version}`)
    const context: BrokerRequestContext = {
      server: this.#server,
      addresses,
      broker,
      version,
      clientId,
      clientHost,
      isOpen,
    }
    const handle = login?.handlerOf(api, served.handle) ?? served.handle
    const response = await new BrokerExchange(received, context, connection, this.watchers).run(handle)
    if (response === "close") socket.destroy()
    if (!socket.writable || typeof response === "string") return
    // While more requests wait, their responses are collected into one write. That is not done with watchers, because a
    // fault at a later request could close the socket and lose the earlier responses.
    if (frames.size > 0 && this.watchers.size === 0) {
      socket.cork()
      process.nextTick(() => socket.uncork())
    }
    socket.write(writeResponse(received, response))
  }
}
