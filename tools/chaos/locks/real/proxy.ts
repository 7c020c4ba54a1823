import type { Undo } from "../../../serve/index.ts"
import type { Address } from "../../../wire/dial.ts"
import { type RelayConnection, type RelayInterceptor, startRelay, type TcpRelay } from "../../../wire/relay.ts"
import { ProxiedConnection, type TrafficObserver } from "./connection.ts"

/** The network between one instance and the real servers. */
export class InstanceProxy {
  readonly #instance: string
  readonly #observer: TrafficObserver
  readonly #relays: TcpRelay[] = []
  readonly #waiting: (() => void)[] = []
  #connections: readonly ProxiedConnection[] = []
  /** Silences can overlap. */
  #silenceCount = 0

  constructor(instance: string, observer: TrafficObserver) {
    this.#instance = instance
    this.#observer = observer
  }

  /** Returns the address that stands for each server. */
  async open(servers: readonly Address[]): Promise<readonly Address[]> {
    for (const [index, target] of servers.entries())
      this.#relays.push(await startRelay({ target, intercept: (relayed) => this.#accept(relayed, index + 1) }))
    return this.#relays.map(({ address }) => address)
  }

  silence(): Undo {
    this.#silenceCount += 1
    for (const relay of this.#relays) relay.pause()
    return () => {
      this.#silenceCount -= 1
      if (this.#silenceCount > 0) return
      for (const relay of this.#relays) relay.resume()
      for (const wake of this.#waiting.splice(0)) wake()
    }
  }

  disconnect(): void {
    for (const connection of this.#connections) connection.close()
  }

  async close(): Promise<void> {
    await Promise.all(this.#relays.splice(0).map((relay) => relay.close()))
  }

  #accept(relayed: RelayConnection, server: number): RelayInterceptor {
    const connection = new ProxiedConnection(relayed, { listener: this.#instance, server }, this.#observer)
    this.#connections = [...this.#connections.filter(({ isOpen }) => isOpen), connection]
    return async (bytes, sender) => {
      if (sender === "client" && this.#silenceCount > 0) {
        await new Promise<void>((resolve) => this.#waiting.push(resolve))
        // A handshake that the client has given up would take the session from its next connection.
        if (relayed.hasEnded("client")) connection.close()
      }
      return connection.intercept(bytes, sender)
    }
  }
}
