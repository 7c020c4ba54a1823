// Serves one client connection of a ZooKeeper server: the handshake, its requests in order, and its watch events.

import type { Socket } from "node:net"
import { setImmediate as nextTurn } from "node:timers/promises"
import { channelTo, removeServedClient, type ServedZkClient } from "../../../src/model/zookeeper/served/state.ts"
import { FrameDecoder, frameMessage } from "../../wire/message-socket.ts"
import { newSessionCredentials } from "../../wire/zookeeper/connection.ts"
import { hex } from "../../wire/zookeeper/responses.ts"
import { describeCall, readCall, readConnectRequest } from "../../wire/zookeeper/server-requests.ts"
import {
  writeConnectResponse,
  writeEvent,
  writeResponse,
  type ZooKeeperServerResponse,
} from "../../wire/zookeeper/server-responses.ts"
import type { Moment } from "../faults/types.ts"
import type { RequestReader } from "../intake.ts"
import { AuthIdentity } from "./acls.ts"
import type { EnsembleHost } from "./ensemble.ts"
import { replyToWord } from "./four-letter-words.ts"
import { respondTo } from "./handlers.ts"
import { ClientSocketLink } from "./link.ts"
import type { ZooKeeperRequest } from "./types.ts"
import { formatZxid, toWire } from "./zxids.ts"

const backlogMax = 128 * 2 ** 20

/** After so many milliseconds of work for one client, the others get their turn. */
const sliceMs = 20

/** The errors after which a server closes the connection. */
const fatalErrors: readonly unknown[] = ["SessionExpired", "AuthFailed"]

interface Request extends Pick<ZooKeeperRequest, "api" | "path"> {
  /** Without a result, the server closes the connection. */
  run(): readonly [response: ZooKeeperServerResponse, message: Buffer] | undefined
}

let opened = 0

/** One connection of a client to a server. */
export class EnsembleConnection implements ServedZkClient, RequestReader {
  readonly name = `client${++opened}`
  readonly ensemble: EnsembleHost
  readonly listener: string
  readonly server: number
  readonly socket: Socket
  readonly frames: FrameDecoder
  readonly identity = new AuthIdentity()
  readonly #link: ClientSocketLink
  /** The session that it has, or has asked to resume. */
  #session: string | undefined
  /** Whether the handshake has succeeded. */
  #isAttached = false
  /** Resolves when the latest request has been served. */
  #exchange: Promise<void> | undefined
  #workedMs = 0

  constructor(ensemble: EnsembleHost, listener: string, server: number, socket: Socket) {
    this.ensemble = ensemble
    this.listener = listener
    this.server = server
    this.socket = socket
    this.frames = new FrameDecoder(ensemble.settings["jute.maxbuffer"])
    this.#link = new ClientSocketLink(socket, () => [...ensemble.silenced].some((client) => this.isOf(client)))
  }

  open(): void {
    const { ensemble, socket, server } = this
    const peers = [...ensemble.connections].filter(
      (one) => one.server === server && one.socket.remoteAddress === socket.remoteAddress,
    )
    ensemble.connections.add(this)
    const forget = (): void => {
      ensemble.connections.delete(this)
      this.close()
    }
    // A delayed request arrives even if its client has given up.
    socket.on("close", () => Promise.resolve(this.#exchange).then(forget, forget))
    socket.on("readable", () => this.#readFirstWord())
    if (peers.length >= (ensemble.settings.maxClientCnxns || Number.POSITIVE_INFINITY))
      this.refuse("its address has reached maxClientCnxns")
    else this.deliver()
  }

  /** A client is a session or a listener. `undefined` stands for all. */
  isOf(client: string | undefined): boolean {
    return client === undefined || client === this.listener || client === this.#session
  }

  close(): void {
    removeServedClient(this.ensemble.driver.state, this)
    this.#link.close()
  }

  refuse(reason: string): void {
    this.ensemble.warn(`Server ${this.server} closed a connection: ${reason}.`)
    this.socket.destroy()
  }

  /**
   * Called after each change of the ensemble. Sends the watch events that the model has queued for this client, and
   * closes the socket if the model has dropped the connection, or its server is down.
   */
  deliver(): void {
    const { driver } = this.ensemble
    for (const message of driver.state.zkChannels[channelTo(this)]?.splice(0) ?? [])
      if (message.kind === "WatchEvent") this.#send(writeEvent(message.event.type, message.event.path))
    if (this.#link.backlog > backlogMax) this.refuse("its client has left more than 128 MiB unread")
    else if (this.#isAttached ? driver.connectionOf(this) : driver.server(this.server).up) this.#link.flush()
    else this.close()
  }

  async handle(message: Buffer): Promise<void> {
    if (this.#link.isClosed) return
    const request = this.#isAttached ? this.#callIn(message) : this.#handshakeIn(message)
    // During the fault `silence`, the request waits here.
    await this.#link.arrival()
    if (this.#link.isClosed || this.socket.destroyed) return
    this.#exchange = this.#serve(request)
    await this.#exchange
    if (this.#workedMs < sliceMs) return
    this.#workedMs = 0
    await nextTurn()
  }

  /** The first four bytes are a command such as `ruok`, or the length of a handshake. */
  #readFirstWord(): void {
    const first: Buffer | null = this.socket.read(4)
    if (first === null) return
    this.socket.removeAllListeners("readable")
    const word = first.toString("latin1")
    if (/^[a-z]{4}$/.test(word)) {
      this.#link.send(Buffer.from(replyToWord(word, this)))
      this.close()
    } else {
      this.socket.unshift(first)
      this.ensemble.intake.read(this)
    }
    setImmediate(() => this.socket.resume())
  }

  async #serve(request: Request): Promise<void> {
    this.#count("received")
    await this.#announce(request, "received")
    const start = performance.now()
    const result = this.#link.isClosed ? undefined : request.run()
    this.ensemble.deliver()
    this.#workedMs += performance.now() - start
    if (result === undefined) return this.close()
    const [response, message] = result
    // The response is queued now, so that later watch events stay behind it. It leaves only after the watchers have had
    // their chance to delay or lose it.
    await this.#link.holding(() => {
      this.#send(message)
      return this.#announce(request, "done", { error: response.error, path: response.path })
    })
    if (request.api === "closeSession" || fatalErrors.includes(response.error)) this.close()
  }

  async #announce({ api, path }: Request, moment: Moment, response?: ZooKeeperRequest["response"]): Promise<void> {
    const { server, listener, ensemble } = this
    const delays: Promise<void>[] = []
    const faults = {
      lose: () => this.close(),
      delay: (ms: number) => {
        delays.push(ensemble.clock.sleep(ms))
      },
    }
    ensemble.watchers.announce({ api, path, server, listener, session: this.#session, response, ...faults }, moment)
    await Promise.all(delays)
  }

  #handshakeIn(message: Buffer): Request {
    const asked = readConnectRequest(message)
    if (asked.id !== 0n) this.#session = hex(asked.id)
    const run: Request["run"] = () => {
      const lease = this.ensemble.sessions.open(this, asked)
      if (lease === undefined) return undefined
      if (lease === "expired")
        return [{ error: "SessionExpired" }, writeConnectResponse(asked, newSessionCredentials(0))]
      this.#isAttached = true
      this.#session = formatZxid(lease.id)
      return [{}, writeConnectResponse(asked, { ...lease, id: BigInt(this.#session) })]
    }
    return { api: "connect", path: undefined, run }
  }

  #callIn(message: Buffer): Request {
    const { id, type, call } = readCall(message)
    const { driver, sessions } = this.ensemble
    const run: Request["run"] = () => {
      const known = driver.connectionOf(this)
      if (known === undefined) return undefined
      sessions.touch(known.session)
      const response = call ? respondTo(call, { from: this, known }) : { error: "Unimplemented" }
      // `FinalRequestProcessor` never sends this error, so the client sees ConnectionLoss.
      if (response.error === "SessionMoved") return undefined
      if (response.error === "Unimplemented")
        this.ensemble.warn(
          `A request with opcode ${type} got Unimplemented. docs/reference/serve-zookeeper.md lists what is served.`,
        )
      return [response, writeResponse(id, toWire(driver.server(this.server).lastProcessed), call, response)]
    }
    return { ...describeCall(type, call), run }
  }

  #send(message: Buffer): void {
    this.#count("sent")
    this.#link.send(frameMessage(message))
  }

  #count(way: "received" | "sent"): void {
    const packets = this.ensemble.packets.get(this.server)
    if (packets) packets[way] += 1
  }
}
