import type { Socket } from "node:net"
import { TLSSocket } from "node:tls"
import type { BrokerId } from "../model/broker/ids.ts"
import { Garbled } from "../wire/garbled.ts"
import type { Api } from "../wire/kafka/messages.ts"
import { readRequest, writeAnswer } from "../wire/kafka/server-side.ts"
import { Frames, framed } from "../wire/message-socket.ts"
import type { Arrived, ServedApi } from "./api.ts"
import { offeredApis } from "./apis/index.ts"
import { type Caught, Exchange } from "./exchange.ts"
import { Watchers } from "./faults/watchers.ts"
import { Intake } from "./intake.ts"
import { Login } from "./login.ts"
import type { Security } from "./security.ts"
import type { Server } from "./server.ts"

/** A listener, as its connections need it. */
interface Endpoint extends Security, Pick<Arrived, "addresses"> {
  readonly name: string
}

interface Line extends Pick<Arrived, "addresses" | "broker" | "clientHost" | "isOpen"> {
  readonly socket: Socket
  readonly listener: string
  readonly frames: Frames
  /** Until the client has authenticated. */
  login: Login | undefined
  lose(): void
}

/** The connections to the ports of all listeners. */
export class Ports {
  readonly offered: ReadonlyMap<Api, ServedApi>
  readonly watchers: Watchers<Caught>
  readonly #server: Server
  readonly #lines = new Set<Line>()
  readonly #intake: Intake

  constructor(server: Server) {
    this.#server = server
    this.offered = offeredApis(server.plan)
    this.watchers = new Watchers(server)
    this.#intake = new Intake(server, "32 MiB")
  }

  /** Ends the connections to brokers that have stopped, or that clients cannot reach. */
  dropUnreachable(): void {
    for (const { broker, lose } of this.#lines) if (!this.#server.driver.isReachable(broker)) lose()
  }

  /** A broker that is down resets each connection at once. */
  accept({ name, addresses, tls, mechanisms }: Endpoint, broker: BrokerId, plain: Socket): void {
    const isFull =
      [...this.#lines].filter((one) => one.broker === broker).length >= this.#server.number("max.connections")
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
      frames: new Frames(),
      login: mechanisms && new Login(mechanisms),
      isOpen: () => !socket.destroyed,
      lose: () => socket.destroy(),
    })
  }

  #read(line: Line): void {
    const { socket, frames } = line
    this.#lines.add(line)
    socket.on("error", ({ code }: NodeJS.ErrnoException) => {
      if (code?.startsWith("ERR_SSL"))
        this.#refuse(line, `TLS failed with ${code}. Check the client's security.protocol and CA`)
    })
    socket.on("close", () => this.#lines.delete(line))
    this.#intake.read({
      socket,
      frames,
      handle: (message) => (line.login ? this.#logIn(line, line.login, message) : this.#respond(line, message)),
      refuse: (reason) => this.#refuse(line, reason),
    })
  }

  #refuse({ broker, socket }: Line, reason: string, how: "destroy" | "destroySoon" = "destroy"): void {
    this.#server.warn(`Broker ${broker} closed a connection: ${reason}.`)
    socket[how]()
  }

  async #logIn(line: Line, login: Login, message: Buffer): Promise<void> {
    if (login.failure) return
    if (login.isBare) {
      const token = login.reply(message)
      if (token) line.socket.write(framed(token))
    } else await this.#respond(line, message)
    if (login.isDone) line.login = undefined
    if (login.failure) this.#refuse(line, login.failure, "destroySoon")
  }

  async #respond(line: Line, message: Buffer): Promise<void> {
    const { socket, broker, addresses, clientHost, isOpen, frames, login } = line
    const received = readRequest(message)
    const { api, version, clientId } = received
    const served = this.offered.get(api)
    if (served === undefined) throw new Garbled(`${api} is not served`)
    if (api !== "ApiVersions" && (version < served.versions[0] || version > served.versions[1]))
      throw new Garbled(`${api} is not served in version ${version}`)
    const at: Arrived = { server: this.#server, addresses, broker, version, clientId, clientHost, isOpen }
    const handle = login?.handlerOf(api, served.handle) ?? served.handle
    const answer = await new Exchange(received, at, line, this.watchers).run(handle)
    if (answer === "close") socket.destroy()
    if (!socket.writable || typeof answer === "string") return
    // Responses that are ready together leave in one write. A fault at a later request must not take the earlier ones back.
    if (frames.size > 0 && this.watchers.size === 0) {
      socket.cork()
      process.nextTick(() => socket.uncork())
    }
    socket.write(writeAnswer(received, answer))
  }
}
