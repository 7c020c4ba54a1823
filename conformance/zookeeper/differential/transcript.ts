import { connect } from "node:net"
import { text } from "node:stream/consumers"
import { asConnectionError, ConnectionError } from "../../../tools/wire/connection-error.ts"
import type { Address } from "../../../tools/wire/dial.ts"
import {
  newSessionCredentials,
  type SessionCredentials,
  ZooKeeperConnection,
} from "../../../tools/wire/zookeeper/connection.ts"
import type { ZooKeeperWireOperation } from "../../../tools/wire/zookeeper/operations.ts"
import { requests, type ZooKeeperWireReply, type ZooKeeperWireRequest } from "../../../tools/wire/zookeeper/requests.ts"

/** A request that our client has no operation for. */
export type RawRequest = ZooKeeperWireRequest & { readonly label: string }

export interface TranscriptClient {
  readonly handshake: SessionCredentials
  readonly connection: ZooKeeperConnection
  /** Sends one request after the other, and returns the last response. */
  send(...steps: readonly (ZooKeeperWireOperation | RawRequest)[]): Promise<ZooKeeperWireReply | undefined>
}

/** Longer than any script runs. */
const recentMs = 600_000

/** What one server tells its clients, as lines that are equal for servers that behave alike. */
export class ZooKeeperTranscript {
  readonly lines: string[] = []
  readonly #address: Address
  readonly #connections: ZooKeeperConnection[] = []
  /** Zxids and session ids, in the order of their first appearance. */
  readonly #ids = new Set(["0x0"])

  constructor(address: Address) {
    this.#address = address
  }

  async open(handshake = newSessionCredentials(30_000), lastZxid = 0): Promise<TranscriptClient> {
    const events: string[] = []
    const connection = await ZooKeeperConnection.open(
      this.#address,
      { timeout: 20_000 },
      { onWatch: ({ event, path }) => events.push(`${event} ${path}`) },
    )
    this.#connections.push(connection)
    const outcome = await connection.handshake(handshake, lastZxid).catch((error) => asConnectionError(error).message)
    const isRefused = typeof outcome === "string"
    this.note(`connect for ${handshake.timeout} ms`, isRefused ? outcome : outcome.timeout)
    const send: TranscriptClient["send"] = async (...steps) => {
      let last: ZooKeeperWireReply | undefined
      for (const step of steps) {
        const request = "f" in step ? requests.operation(step, { create2: true, getChildren2: true }) : step
        const reply = await connection.send(request).catch(asConnectionError)
        last = reply instanceof ConnectionError ? undefined : reply
        const label = "f" in step ? JSON.stringify(step).slice(0, 200) : step.label
        this.note(label, [...events.splice(0), reply instanceof ConnectionError ? reply.message : reply])
      }
      return last
    }
    return { handshake: isRefused ? handshake : outcome, connection, send }
  }

  /** The response to a four-letter word. */
  ask(word: string): Promise<string> {
    const socket = connect(this.#address)
    socket.write(word)
    return text(socket)
  }

  note(label: string, seen: unknown): void {
    this.lines.push(`${label} → ${JSON.stringify(seen, (key, value) => this.#comparable(key, value))}`)
  }

  close(): void {
    for (const connection of this.#connections) connection.close()
  }

  #comparable(key: string, value: unknown): unknown {
    if (key === "zxid") return undefined
    if (/zxid|Owner/.test(key)) {
      this.#ids.add(String(value))
      return [...this.#ids].indexOf(String(value))
    }
    if (/^[cm]time/.test(key)) return Math.abs(Date.now() - Number(value)) < recentMs ? "recent" : value
    return value
  }
}
