import type { Moment, ZooKeeperRequest } from "../../../serve/index.ts"
import type { TimerClock } from "../../../wire/clock.ts"
import { FrameDecoder, frameMessage } from "../../../wire/message-socket.ts"
import type { RelayConnection, RelaySide } from "../../../wire/relay.ts"
import { readConnectResponse } from "../../../wire/zookeeper/connection.ts"
import { JuteReader } from "../../../wire/zookeeper/jute.ts"
import { hex, readError } from "../../../wire/zookeeper/responses.ts"
import { describeCall, readCall } from "../../../wire/zookeeper/server-requests.ts"
import type { SessionConnection } from "./sessions.ts"

/** Gets what passes through the proxies. */
export interface TrafficObserver {
  readonly clock: TimerClock
  announce(request: ZooKeeperRequest, moment: Moment): void
  attach(connection: SessionConnection): void
}

type RequestName = Pick<ZooKeeperRequest, "api" | "path">
type Route = Pick<ZooKeeperRequest, "listener" | "server">

const handshake: RequestName = { api: "connect", path: undefined }

/** One connection of an instance to a real server. Its messages can be lost or delayed, and are never changed. */
export class ProxiedConnection {
  readonly #relayed: RelayConnection
  readonly #route: Route
  readonly #observer: TrafficObserver
  readonly #frames = { client: new FrameDecoder(), server: new FrameDecoder() }
  readonly #hasGreeted = { client: false, server: false }
  readonly #inFlight: (RequestName & { readonly id: number })[] = []
  #session: string | undefined
  #isFourLetterWord: boolean | undefined
  #isClosed = false

  constructor(relayed: RelayConnection, route: Route, observer: TrafficObserver) {
    this.#relayed = relayed
    this.#route = route
    this.#observer = observer
  }

  get isOpen(): boolean {
    return !this.#relayed.hasEnded("client") && !this.#relayed.hasEnded("server")
  }

  close(): void {
    this.#isClosed = true
    this.#relayed.close()
  }

  /** Returns the complete messages. */
  async intercept(bytes: Buffer, sender: RelaySide): Promise<Buffer> {
    // A command such as `srvr` begins with a letter, and passes unseen. Any other connection begins with the length of
    // a message.
    this.#isFourLetterWord ??= /[a-z]/.test(bytes.toString("latin1", 0, 1))
    if (this.#isFourLetterWord) return bytes
    const frames = this.#frames[sender]
    const forwarded: Buffer[] = []
    frames.add(bytes)
    for (let message = frames.next(); message && !this.#isClosed; message = frames.next()) {
      await (sender === "client" ? this.#seeRequest(message) : this.#seeResponse(new JuteReader(message)))
      this.#hasGreeted[sender] = true
      forwarded.push(frameMessage(message))
    }
    return Buffer.concat(forwarded)
  }

  #seeRequest(message: Buffer): Promise<void> {
    if (!this.#hasGreeted.client) return this.#announce(handshake)
    const { id, type, call } = readCall(message)
    const request = { id, ...describeCall(type, call) }
    this.#inFlight.push(request)
    return this.#announce(request)
  }

  async #seeResponse(from: JuteReader): Promise<void> {
    if (!this.#hasGreeted.server) return this.#seeSession(from)
    const id = from.int()
    const request = this.#inFlight.find((one) => one.id === id)
    // A watch event has no request.
    if (request === undefined) return
    this.#inFlight.splice(this.#inFlight.indexOf(request), 1)
    await this.#announce(request, { error: readError(from, request.api === "multi") })
  }

  #seeSession(from: JuteReader): Promise<void> {
    const { id, timeout } = readConnectResponse(from)
    if (timeout <= 0) return this.#announce(handshake, { error: "SessionExpired" })
    this.#session = hex(id)
    this.#observer.attach({ ...this.#route, session: this.#session, timeoutMs: timeout, isOpen: () => this.isOpen })
    return this.#announce(handshake, {})
  }

  async #announce({ api, path }: RequestName, response?: ZooKeeperRequest["response"]): Promise<void> {
    const delays: Promise<void>[] = []
    const request: ZooKeeperRequest = {
      ...this.#route,
      api,
      path,
      response,
      session: this.#session,
      lose: () => this.close(),
      delay: (ms) => delays.push(this.#observer.clock.sleep(ms)),
    }
    this.#observer.announce(request, response ? "done" : "received")
    await Promise.all(delays)
  }
}
